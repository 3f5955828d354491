<script setup lang="ts">
import { Unplug } from '@lucide/vue'
import { computed } from 'vue'
import { unmarked } from '../../../main/text/marked-text.ts'
import { useNavigation } from '../../shared/stores/navigation.ts'
import { labelPlace, type DrawnWire } from './drawn-wires.ts'
import { paths } from './paths.ts'

/** Says on a wire why it fails, and opens the details. */
const props = defineProps<{ wire: DrawnWire }>()
const navigation = useNavigation()
const link = computed(() => props.wire.failing!)
const at = computed(() => labelPlace(props.wire))
</script>

<template>
  <button
    class="failure"
    :class="{ tight: at.room < 120 }"
    :style="{ left: `${at.x}px`, top: `${at.y}px` }"
    data-map-item
    tabindex="-1"
    :aria-label="`${link.failure!.reason}: ${paths[link.path].title}, ${link.machine}`"
    :title="unmarked(link.failure!.cause)"
    @click="navigation.go('map', 'path', link.path)"
  >
    <Unplug v-if="at.room < 60 || at.room >= 120" :size="11" aria-hidden="true" />
    <template v-if="at.room >= 60">{{ link.failure!.reason }}</template>
  </button>
</template>

<style scoped>
.failure {
  position: absolute;
  z-index: 3;
  display: flex;
  align-items: center;
  gap: 4px;
  width: max-content;
  padding: 2px 7px;
  border: 1px solid var(--danger);
  border-radius: 9px;
  background: var(--danger-quiet);
  color: var(--danger);
  font-weight: 600;
  line-height: 15px;
  text-align: center;
  translate: -50% -50%;
  cursor: pointer;
}
.tight {
  width: min-content;
  padding-inline: 4px;
}
.failure:hover {
  background: var(--depth-2);
}
</style>
