<script setup lang="ts">
import { Container, Hand, Shuffle } from '@lucide/vue'
import { computed } from 'vue'
import { chapterAt } from '../../shared/bridge/past.ts'
import { useComponents } from '../../shared/stores/components.ts'
import { useLab } from '../../shared/stores/lab.ts'
import { useLesson } from '../../shared/stores/lessons.ts'
import { componentTitles } from './model.ts'
import { openDashboard } from './open-dashboard.ts'
import ProcessMark from './ProcessMark.vue'
import { useHold } from './use-hold.ts'

/** A kubelet, a kube-proxy or a runtime. It opens its dashboard, and the mark in its corner opens the inspector. */
const props = defineProps<{ name: string; machine: string; down: boolean; narrow: boolean }>()
const components = useComponents()
const lab = useLab()
const lesson = useLesson()
/** A survey may be older than a chapter. */
const instance = computed(() =>
  components.assembly?.byHand && chapterAt.value === undefined
    ? components.ofProcess(`${props.name}@${props.machine}`)?.instance
    : undefined,
)
const hold = useHold(props)
const isStarting = computed(() => props.down && (lab.isStarting || lesson.isStarting))
const problem = computed(() => {
  if (props.down) return isStarting.value ? undefined : 'not running'
  return instance.value?.state === 'running' ? undefined : instance.value?.summary
})
</script>

<template>
  <div class="process" :class="{ down: problem, held: hold, starting: isStarting }">
    <button
      class="agent"
      data-map-item
      tabindex="-1"
      :aria-label="`Open the ${name} dashboard for ${machine}`"
      :title="hold ?? (problem ? `${name}: ${problem}` : `Open the ${name} dashboard`)"
      @click="openDashboard(name, machine)"
    >
      <Hand v-if="hold && narrow" :size="14" />
      <component :is="name === 'kube-proxy' ? Shuffle : Container" v-else-if="narrow" :size="14" />
      <template v-else>{{ componentTitles[name] ?? name }}</template>
    </button>
    <ProcessMark
      class="corner"
      :class="{ quiet: !problem && !hold && !instance }"
      :name="name"
      :title="name"
      :machine="machine"
      :mark="problem ? 'failed' : isStarting ? 'pending' : 'running'"
      :state="problem ?? hold"
      :is-held="!!hold && !problem"
    />
  </div>
</template>

<style scoped>
.process {
  position: absolute;
  z-index: 2;
}
.agent {
  display: grid;
  place-items: center;
  width: 100%;
  height: 100%;
  border: 1px solid var(--hairline-strong);
  border-radius: 13px;
  background: var(--depth-hover);
  white-space: nowrap;
  cursor: pointer;
}
.agent:hover {
  border-color: var(--accent);
}
.starting .agent,
.down .agent {
  border-style: dashed;
  background: var(--depth-0);
  color: var(--text-second);
}
.down .agent {
  border-color: var(--danger);
}
.held .agent {
  border-color: var(--held);
  background: var(--held-quiet);
}
.corner {
  position: absolute;
  top: -9px;
  right: -6px;
}
.process:not(:hover, :focus-within) .quiet:not(.chosen) {
  opacity: 0;
}
</style>
