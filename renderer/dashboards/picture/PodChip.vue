<script setup lang="ts">
import { computed } from 'vue'
import type { HealthMark } from '../../../main/api/kinds/kind.ts'
import { isSystemPod } from '../../shared/api/system-names.ts'
import StateMark from '../../shared/design/StateMark.vue'
import { workloadColour, workloadOfPod } from '../../shared/design/workload-colour.ts'
import { useNavigation } from '../../shared/stores/navigation.ts'
import ShortName from './ShortName.vue'
import { vDraws } from '../../shared/design/v-draws.ts'

/** A pod, in its workload's colour. A click opens it in the inspector, unless the picture handles `choose`. */
const props = defineProps<{
  /** `namespace/name`. */
  pod: string
  mark?: HealthMark | undefined
  lit?: boolean
  onChoose?: () => void
}>()
const navigation = useNavigation()
const reference = computed(() => {
  const [namespace = '', name = ''] = props.pod.split('/')
  return { group: '', kind: 'Pod', namespace, name }
})
const colour = computed(() => {
  const { namespace, name } = reference.value
  return isSystemPod(props.pod) ? 'var(--text-third)' : workloadColour(namespace, workloadOfPod(name))
})
</script>

<template>
  <button
    v-draws="reference"
    class="pod-chip"
    :class="{ lit }"
    :style="{ '--colour': colour }"
    :title="`Pod ${pod}${mark ? `, ${mark}` : ''}`"
    :aria-current="lit || undefined"
    @click="onChoose ? onChoose() : navigation.selectObject(reference)"
  >
    <StateMark v-if="mark" :mark="mark" :size="10" />
    <ShortName :name="reference.name" :namespace="reference.namespace" />
    <slot />
  </button>
</template>

<style scoped>
.pod-chip {
  display: inline-flex;
  align-items: center;
  gap: 5px;
  min-width: 0;
  max-width: 100%;
  min-height: 24px;
  padding: 0 9px 0 7px;
  border: 1px solid color-mix(in srgb, var(--colour) 55%, var(--depth-1));
  border-radius: 12px;
  background: color-mix(in srgb, var(--colour) 12%, var(--depth-2));
  color: var(--text);
  white-space: nowrap;
}
.pod-chip:hover {
  border-color: var(--colour);
}
.pod-chip.lit {
  border-color: var(--accent);
  box-shadow: 0 0 0 1px var(--accent);
}
</style>
