<script setup lang="ts">
import { ChevronLeft, ChevronRight, Pause, Play, X } from '@lucide/vue'
import { computed, ref, watch } from 'vue'
import type { ApiObject } from '../../shared/api/object.ts'
import { useCluster } from '../../shared/stores/cluster.ts'
import { useDiagnosisVisibility } from '../../shared/stores/diagnosis-visibility.ts'
import HiddenNotice from '../../objects/diagnosis/HiddenNotice.vue'
import { useLab } from '../../shared/stores/lab.ts'
import { useNavigation } from '../../shared/stores/navigation.ts'
import { useSettings } from '../../shared/stores/settings.ts'
import BranchBeforeButton from '../../experiments/branch/BranchBeforeButton.vue'
import { useLatest } from '../../shared/bridge/stream.ts'
import MapCanvas from '../canvas/MapCanvas.vue'
import MapFrame from '../canvas/MapFrame.vue'
import SidePanel from '../canvas/SidePanel.vue'
import EmptyState from '../../shared/design/EmptyState.vue'
import { durationText } from '../../shared/format/time.ts'
import type { TraceGroup } from '../../shared/stores/group-traces.ts'
import { openTraceOf } from '../../shared/stores/open-trace.ts'
import { usePlayer } from './player.ts'
import { podsAtStep } from './replay-pods.ts'
import SequenceDiagram from './SequenceDiagram.vue'
import StepDetail from './StepDetail.vue'
import StepList from './StepList.vue'
import { useExplain } from '../../shared/stores/explain.ts'

/** Plays the command that sent the request `rootId`. */
const props = defineProps<{ rootId: number }>()
const cluster = useCluster()
const lab = useLab()
const navigation = useNavigation()
const store = useExplain()
const diagnosis = useDiagnosisVisibility()

const command = computed<TraceGroup | undefined>(
  (previous) =>
    store.commands.find(({ shown, secondary }) =>
      [...shown, ...secondary].some(({ root }) => root.id === props.rootId),
    ) ?? previous,
)
const { value: explanation } = useLatest(
  'observe.explanation',
  () => command.value && { rootIds: command.value.shown.map(({ root }) => root.id) },
)
const steps = computed(() => explanation.value?.steps ?? [])
const player = usePlayer(() => steps.value, !useSettings().reducedMotion)
const picture = ref('Map')
/** In a narrow view the panel covers the map, so it opens on request. */
const panelOpen = ref(false)
const pods = computed(() => podsAtStep(cluster.pods, steps.value, player.index))
const changed = computed(() => new Set(steps.value[player.index]?.deltas.map(({ after }) => after as ApiObject)))
// Trace IDs are specific to a lab, so a lab switch returns to the map.
watch(
  () => lab.state?.name,
  (_, before) => before !== undefined && navigation.go('map'),
)

function keydown(event: KeyboardEvent): void {
  const target = event.target as HTMLElement
  if (event.defaultPrevented || event.altKey || target.matches('select')) return
  const wanted = { ArrowRight: player.index + 1, ArrowLeft: player.index - 1, Home: 0, End: steps.value.length - 1 }[
    event.key
  ]
  // Space presses a focused button instead of pausing the cluster.
  if (event.key === ' ' && target.matches('button')) return event.stopPropagation()
  if (wanted !== undefined) player.go(wanted)
  else if (event.key === ' ') player.toggle()
  else if (event.key === 'Escape') navigation.go('map')
  else return
  event.preventDefault()
}
</script>

<template>
  <MapFrame @keydown="keydown">
    <template v-if="player.step" #bar>
      <button class="button" title="Back (←)" :aria-disabled="player.index === 0" @click="player.go(player.index - 1)">
        <ChevronLeft :size="14" />Back
      </button>
      <button class="button primary play" title="Play or stop (Space)" @click="player.toggle()">
        <component :is="player.playing ? Pause : Play" :size="13" />{{ player.playing ? 'Stop' : 'Play' }}
      </button>
      <button
        class="button"
        title="Next (→)"
        :aria-disabled="player.index === steps.length - 1"
        @click="player.go(player.index + 1)"
      >
        Next<ChevronRight :size="14" />
      </button>
      <span class="position second"
        >Step {{ player.index + 1 }} of {{ steps.length
        }}<span v-if="player.step.offsetMs" class="third"> · after {{ durationText(player.step.offsetMs) }}</span></span
      >
      <button
        v-for="name in ['Map', 'Sequence']"
        :key="name"
        class="button"
        :aria-pressed="picture === name"
        @click="picture = name"
      >
        {{ name }}
      </button>
      <button class="button" @click="openTraceOf(player.step.spanId)">Full trace</button>
      <button class="button narrow" :aria-pressed="panelOpen" @click="panelOpen = !panelOpen">Details</button>
      <button class="icon-button narrow" aria-label="Close" title="Close (Esc)" @click="navigation.go('map')">
        <X :size="15" />
      </button>
    </template>
    <div v-if="player.step" class="stage">
      <div class="caption selectable" :class="{ failed: player.step.failed }" role="status" aria-label="Current step">
        <p>{{ player.step.sentence }}</p>
        <template v-if="player.step.nearestRule">
          <p v-if="diagnosis.visible" class="nearest"><b>Nearest rule:</b> {{ player.step.nearestRule }}</p>
          <HiddenNotice v-else />
        </template>
      </div>
      <MapCanvas v-if="picture === 'Map'" :pods="pods" :highlighted="changed" :step="player.step" />
      <SequenceDiagram v-else :steps="steps" :index="player.index" @go="player.go" />
    </div>
    <EmptyState v-else-if="command" title="Reading the trace" busy />
    <EmptyState v-else title="No trace of this command"
      >The lab keeps its newest traces until it restarts. Run the command again.</EmptyState
    >
    <template #side>
      <SidePanel :class="{ collapsed: !panelOpen && player.step }" label="Explanation" :command="command?.title">
        <p v-if="explanation?.partial" class="partial">
          This trace exceeds the recording limit. Steps may be missing and counts low.
        </p>
        <BranchBeforeButton v-if="command" class="branch" :command="command" />
        <StepList :steps="steps" :index="player.index" @go="player.go" />
        <StepDetail v-if="player.step" :key="player.step.key" :step="player.step" />
      </SidePanel>
    </template>
  </MapFrame>
</template>

<style scoped>
.button.branch {
  align-self: start;
  margin: var(--space-2) var(--space-3);
}
.stage {
  display: grid;
  grid-template: auto minmax(0, 1fr) / minmax(0, 1fr);
}
.caption {
  display: grid;
  align-content: center;
  gap: 2px;
  min-height: 50px;
  padding: 4px 16px;
  box-shadow: inset 3px 0 var(--accent);
  background: var(--depth-chosen);
  font-size: clamp(15px, 1vw, 19px);
  line-height: 1.35;
  overflow-wrap: anywhere;
}
.nearest {
  font-size: var(--size-3);
}
.caption.failed {
  box-shadow: inset 3px 0 var(--danger);
  background: var(--danger-quiet);
}
.play {
  width: 68px;
}
.position {
  flex: 1;
  padding-left: 6px;
  font-size: var(--size-2);
  white-space: nowrap;
}
[aria-disabled='true'] {
  color: var(--text-third);
}
[aria-pressed='true'] {
  border-color: var(--accent);
  color: var(--accent-text);
}
.partial {
  padding: 6px 14px 0;
  color: var(--warning);
  font-size: var(--size-2);
}
.narrow {
  display: none;
}
@container (max-width: 1065px) {
  .narrow {
    display: inline-flex;
    justify-content: center;
  }
  .frame .side {
    position: absolute;
    z-index: 5;
    inset: 88px 0 0 auto;
  }
  .frame .collapsed {
    width: 0;
    border: 0;
  }
  .frame .collapsed > :deep(*) {
    display: none;
  }
}
</style>
