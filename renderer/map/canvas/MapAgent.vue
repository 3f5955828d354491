<script setup lang="ts">
import { Hand } from '@lucide/vue'
import { computed } from 'vue'
import StateMark from '../../shared/design/StateMark.vue'
import { useComponents } from '../../shared/stores/components.ts'
import { componentTitles } from './model.ts'
import ProcessCard from './ProcessCard.vue'
import { useHold } from './use-hold.ts'

/** The card of a kubelet, a kube-proxy or a runtime. One that the user has set up by hand also shows its health. */
const props = defineProps<{ name: string; machine: string; down: boolean }>()
const components = useComponents()
const instance = computed(() =>
  components.assembly?.byHand ? components.ofProcess(`${props.name}@${props.machine}`)?.instance : undefined,
)
const hold = useHold(props)
const problem = computed(() =>
  props.down ? 'not running' : instance.value?.state === 'running' ? undefined : instance.value?.summary,
)
</script>

<template>
  <ProcessCard :name="name" :label="name" :machine="machine" :problem="problem" :hold="hold">
    <span class="agent clip" :class="{ down, built: instance || hold }"
      ><Hand v-if="hold && !problem" :size="11" color="var(--held)" aria-hidden="true" /><StateMark
        v-else-if="instance"
        class="health"
        :mark="problem ? 'failed' : 'running'"
        :size="9"
      />{{ componentTitles[name] ?? name }}</span
    >
  </ProcessCard>
</template>

<style scoped>
.agent {
  margin: auto 0;
  padding: 0 3px;
  color: var(--text-second);
  font-size: var(--size-1);
  text-align: center;
}
.agent.down {
  text-decoration: line-through;
}
.built {
  display: flex;
  align-items: center;
  justify-content: center;
  gap: 5px;
  color: var(--text);
  font-weight: 600;
}
@container (max-width: 76px) {
  .health {
    display: none;
  }
}
</style>
