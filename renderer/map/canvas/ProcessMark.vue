<script setup lang="ts">
import { Hand } from '@lucide/vue'
import { computed } from 'vue'
import type { HealthMark } from '../../../main/api/kinds/kind.ts'
import StateMark from '../../shared/design/StateMark.vue'
import { useNavigation } from '../../shared/stores/navigation.ts'

/** The state of one process on one machine. It opens the process in the inspector. */
const props = defineProps<{
  name: string
  title: string
  machine: string
  mark: HealthMark
  state?: string | undefined
  isHeld?: boolean
}>()
const navigation = useNavigation()
const id = computed(() => `${props.name}@${props.machine}`)
const label = computed(() => `${props.title} on ${props.machine}${props.state ? `, ${props.state}` : ''}`)
const chosen = computed(() => navigation.selection?.type === 'process' && navigation.selection.processId === id.value)
</script>

<template>
  <button
    :class="{ chosen }"
    data-map-item
    tabindex="-1"
    :aria-label="label"
    :title="label"
    @click="navigation.selectProcess(id)"
  >
    <Hand v-if="isHeld" :size="12" color="var(--held)" />
    <StateMark v-else :mark="mark" :size="10" />
  </button>
</template>

<style scoped>
button {
  display: grid;
  flex: none;
  place-items: center;
  width: 17px;
  height: 17px;
  border-radius: 50%;
  background: var(--depth-1);
  cursor: pointer;
}
button:hover,
.chosen {
  box-shadow: 0 0 0 1.5px var(--accent);
}
</style>
