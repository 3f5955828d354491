<script setup lang="ts">
import { Check, X } from '@lucide/vue'
import { computed } from 'vue'
import type { PodLane, PodStage, PodStageName } from '../../../preload/contract/topics/pod-lanes.ts'
import StateMark from '../../shared/design/StateMark.vue'
import PodChip from '../picture/PodChip.vue'
import { actions, type Work } from './kubelet-figures.ts'
import { outcomes, stageText, stageTitles } from './lane-story.ts'
import WorkCount from './WorkCount.vue'
import WorkCounts from './WorkCounts.vue'

/** A pod's track through the stages. `step` is that of a replay. */
const props = defineProps<{
  lane: PodLane
  lit: boolean
  muted: boolean
  step?: number | undefined
  /** The last minute's counts, which stand in columns or else under the track. */
  work: Work | undefined
  hasColumns: boolean
  /** The stages have no room for their labels. */
  isTight: boolean
}>()
defineEmits<{ choose: [stage?: PodStageName] }>()
const stages = computed(() =>
  props.lane.stages.map((stage, index): PodStage =>
    index >= (props.step ?? Infinity) ? { ...stage, state: 'waiting', label: '' } : stage,
  ),
)
</script>

<template>
  <div
    class="lane"
    :class="[lane.outcome, { lit, muted, tight: isTight }]"
    role="group"
    :aria-label="`Pod ${lane.name}`"
  >
    <span class="pod"><PodChip :pod="`${lane.namespace}/${lane.name}`" :lit="lit" @choose="$emit('choose')" /></span>
    <button
      v-for="(stage, index) in stages"
      :key="stage.name"
      class="stage"
      :class="[`is-${stage.state}`, { arriving: index + 1 === step }]"
      :disabled="stage.state === 'waiting'"
      :tabindex="lit ? 0 : -1"
      :aria-label="`${stageTitles[stage.name][1]}: ${stage.label || 'not reached'}`"
      :title="stageText(stage)"
      @click="$emit('choose', stage.name)"
    >
      <span class="station">
        <X v-if="stage.state === 'failed'" :size="11" :stroke-width="3" />
        <StateMark v-else-if="stage.state === 'active'" mark="pending" :size="11" />
        <Check v-else-if="stage.state === 'done'" :size="11" :stroke-width="3" />
        <span v-if="lit || stage.state === 'failed' || stage.state === 'active'" class="text">{{ stage.label }}</span>
      </span>
    </button>
    <span class="outcome" :class="{ later: step !== undefined && step <= stages.length }">
      <StateMark :mark="outcomes[lane.outcome][0]" :size="10" />
      <span class="clip">{{ lane.termination?.reason ?? outcomes[lane.outcome][1] }}</span>
      <span v-if="lane.restarts" class="second" :title="`Restarts: ${lane.restarts}`">↻{{ lane.restarts }}</span>
    </span>
    <template v-if="work && hasColumns">
      <span v-for="action in actions" :key="action" class="cell">
        <WorkCount v-if="work[action].count > 0" :work="work" :action="action" :of="lane.name" :has-noun="false" />
      </span>
    </template>
    <WorkCounts v-else-if="work" class="under" :work="work" :of="lane.name" />
  </div>
</template>

<style scoped>
.lane {
  display: grid;
  grid-column: 1 / -1;
  grid-template-columns: subgrid;
  align-items: center;
  --track: var(--text-third);
}
.muted {
  color: var(--text-third);
  --track: var(--hairline-strong);
}
.lane.lit {
  color: var(--text);
  --track: var(--accent);
}
.pod {
  display: flex;
  align-items: center;
  min-width: 0;
}
.removed .pod-chip {
  border-style: dashed;
  background: none;
}
.stage {
  display: flex;
  align-items: center;
  justify-content: center;
  min-width: 0;
  height: 24px;
}
.pod::after,
.stage::before,
.stage::after {
  flex: 1;
  border-top: 2px solid var(--track);
  content: '';
}
.stage.is-waiting::before,
.stage:is(.is-waiting, .is-failed, .is-active)::after {
  border-top: 2px dotted var(--hairline-strong);
}
.station {
  position: relative;
  display: flex;
  flex: none;
  align-items: center;
  gap: 3px;
  min-width: 10px;
  min-height: 10px;
  border: 1.5px solid var(--track);
  border-radius: 11px;
  background: var(--track);
  line-height: 18px;
  white-space: nowrap;
}
.stage:hover > .station {
  outline: 2px solid var(--accent-quiet);
}
.is-waiting .station {
  border-color: var(--hairline-strong);
  background: var(--depth-1);
}
.is-skipped .station {
  background: var(--depth-1);
  color: var(--text-third);
}
.lit :is(.is-done, .is-skipped) .station,
:is(.is-failed, .is-active) .station {
  padding: 0 7px;
}
.lit .is-done .station {
  background: var(--depth-chosen);
}
.is-done > .station {
  padding: 1px;
  background: var(--depth-1);
}
.lit .is-done svg {
  color: var(--accent-text);
}
.is-active .station {
  z-index: 1;
  border-color: var(--state-pending);
  background: var(--depth-2);
  color: var(--text);
}
.is-failed .station {
  z-index: 1;
  border-color: var(--danger);
  background: var(--danger-quiet);
  color: var(--danger);
  font-weight: 600;
}
.arriving .station {
  outline: 4px solid var(--accent-quiet);
  animation: arrive calc(var(--motion) * 4) ease-out;
}
@keyframes arrive {
  from {
    translate: -60px;
    opacity: 0;
  }
}
.outcome {
  display: flex;
  align-items: center;
  gap: 5px;
  min-width: 0;
  padding-left: 5px;
}
.lit .outcome {
  font-weight: 600;
}
.cell {
  justify-self: end;
  padding-left: var(--space-2);
}
.under {
  grid-column: 1 / -1;
  justify-self: end;
}
.tight {
  /* The label is wider than its column, so its icon marks the stage. */
  .stage:is(.is-failed, .is-active) {
    justify-content: start;
  }
  .stage:is(.is-failed, .is-active)::before {
    flex: 0 0 calc(50% - 14px);
  }
  /* A late failure's label extends to the left, clear of the status. */
  .stage:nth-last-of-type(-n + 2):is(.is-failed, .is-active) {
    flex-direction: row-reverse;
    justify-content: flex-start;
  }
  .stage:nth-last-of-type(-n + 2):is(.is-failed, .is-active)::before {
    border-top: 2px dotted var(--hairline-strong);
  }
  .stage:nth-last-of-type(-n + 2) > .station {
    flex-direction: row-reverse;
  }
  :is(.is-done, .is-skipped) .text {
    display: none;
  }
  &.lit :is(.is-done, .is-skipped) .station {
    padding: 2px;
  }
}
</style>
