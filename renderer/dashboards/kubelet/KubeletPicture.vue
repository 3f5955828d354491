<script setup lang="ts">
import { computed } from 'vue'
import { keyOf } from '../../../main/api/machinery/object.ts'
import { code, prose } from '../../../main/text/marked-text.ts'
import { targetId } from '../../../preload/contract/debugger.ts'
import { kubeletWork } from '../../../preload/contract/topics/node-work.ts'
import type { PodLane, PodStageName } from '../../../preload/contract/topics/pod-lanes.ts'
import { isAvailable } from '../../shared/bridge/availability.ts'
import { useCluster } from '../../shared/stores/cluster.ts'
import { useDebugger } from '../../shared/stores/debugger.ts'
import { useNavigation } from '../../shared/stores/navigation.ts'
import { useRecords, type Part } from '../../shared/stores/part.ts'
import { usePictureParts } from '../../shared/stores/picture-parts.ts'
import { usePlayer } from '../../shared/stores/player.ts'
import { useSubject } from '../../shared/stores/subject.ts'
import { useTopic } from '../../shared/stores/topic.ts'
import { useWork } from '../../shared/stores/work.ts'
import CauseNote from '../node/CauseNote.vue'
import { coreReference, plainStory, type Story } from '../node/story.ts'
import StoryCard from '../node/StoryCard.vue'
import { useChoice } from '../node/use-choice.ts'
import type { WorkRequest } from '../node/use-work-request.ts'
import { useTally } from '../now/use-tally.ts'
import { tense } from '../picture/tense.ts'
import { usePlayback, type Playback } from '../picture/use-playback.ts'
import { fitting } from '../picture/use-size.ts'
import {
  isSystemLane,
  laneKey,
  laneStory,
  nodeText,
  relayStory,
  stageText,
  stageTitles,
  standingLane,
  stateText,
} from './lane-story.ts'
import NodeNow from './NodeNow.vue'
import NodeVitals from './NodeVitals.vue'
import OtherLanes from './OtherLanes.vue'
import PodLanes from './PodLanes.vue'
import { endpointsOf, shutdownOf, shutdownStory, type Endpoints } from './shutdown-story.ts'
import ShutdownView from './ShutdownView.vue'
import { useLanes } from './use-lanes.ts'

const props = defineProps<{ part: Part<'pod-lane'>; request: WorkRequest; machine: string; down: boolean }>()
const cluster = useCluster()
const navigation = useNavigation()
const subject = useSubject()
const parts = usePictureParts()
const player = usePlayer()
const work = useWork()
const debug = useDebugger()
const target = computed(() => targetId('kubelet', props.machine))
const { value: heartbeat } = useTopic(() => `kubelet@${props.machine}`, 'heartbeat')
/** A stage that the user pressed, in any lane. */
const pressedUid = useChoice(() => props.part.position)
const pressedStage = useChoice(() => props.part.position)
const lanes = useLanes(
  props.part,
  props.request,
  () => props.machine,
  () => pressedStage.value && pressedUid.value,
)
const pressed = computed(() =>
  lanes.shown?.uid === pressedUid.value
    ? lanes.shown?.stages.find(({ name }) => name === pressedStage.value)
    : undefined,
)
const replayed = computed(() => lanes.shown ?? (lanes.record ? undefined : standingLane(lanes.all)))
const chosen = computed(() => (playback.step === undefined ? lanes.shown : replayed.value))
const shutdown = computed(() =>
  lanes.shown && lanes.record && !pressed.value && !lanes.relay ? shutdownOf(lanes.shown) : undefined,
)
const others = computed(() => lanes.all.filter((lane) => lane !== chosen.value))
/** Work lights its pods, and the present all of the user's. */
const isLit = (lane: PodLane): boolean =>
  lane === chosen.value || (lanes.record ? lanes.worked.has(lane.uid) : !isSystemLane(lane))

const stoppedPod = computed(() => shutdown.value && lanes.shown && laneKey(lanes.shown))
const writes = useRecords(() =>
  stoppedPod.value
    ? { kinds: ['request' as const], subject: { type: 'object', key: `Pod/${stoppedPod.value}` }, limit: 40 }
    : undefined,
)
const endpoints = computed((): Endpoints => {
  if (!lanes.shown || writes.isLoading) return { state: 'loading' }
  return endpointsOf(lanes.shown, writes.records, writes.partial)
})

const unseen = computed(() => {
  if (
    !isAvailable('observe.topic') ||
    (lanes.record && work.isEarlier) ||
    (!props.down && heartbeat.value?.apiProblem === undefined && !debug.delayOf(target.value))
  )
    return []
  const seen = new Set(lanes.all.map(laneKey))
  return (cluster.podsByNode.get(props.machine) ?? [])
    .filter(({ status }) => !(status as { startTime?: string } | undefined)?.startTime)
    .map(keyOf)
    .filter((key) => !seen.has(key))
})
function standingStory(): Story {
  const is = props.down ? 'was' : tense('is', 'was')
  const whole = replayed.value && laneStory(replayed.value, props.machine)
  if (whole && lanes.shown) return { ...whole, text: stateText(lanes.shown, is) }
  const isUnknown = lanes.isIncomplete && lanes.all.length === 0
  const text = isUnknown ? 'The history has no record of this node’s pods.' : nodeText(lanes.all, is)
  return { mark: 'unknown', text, steps: whole?.steps ?? [] }
}

const story = computed((): Story => {
  const { shown: lane, record, relay } = lanes
  if (lanes.isLoading) return plainStory('Loading…')
  if (lane && pressed.value) {
    const text = prose`${stageTitles[pressed.value.name][1]}, for ${code(lane.name)}: ${stageText(pressed.value)}`
    return { ...laneStory(lane, props.machine), text, cause: undefined }
  }
  // The lanes do not tell a step that is about the node itself.
  const step = player.step?.component === 'kubelet' ? player.step : undefined
  if (step && !step.focus.objects.some((key) => key.startsWith('Pod/'))) return plainStory(step.sentence)
  if (relay) return relayStory(relay)
  if (!lane || !record) return standingStory()
  if (shutdown.value) return shutdownStory(lane, shutdown.value, endpoints.value)
  return laneStory(lane, props.machine, subject.line[0]?.startedAt)
})
const playback: Playback = usePlayback(
  () => `${replayed.value?.uid} ${shutdown.value?.seenAt}`,
  () => story.value.steps,
)

/** A beginner's lesson leaves the figures out. */
const tally = useTally(kubeletWork, () =>
  lanes.record || lanes.isLoading || parts.shown !== undefined
    ? undefined
    : { place: props.machine, trendOf: { action: ['probe'] } },
)

function choose(lane: PodLane, stage?: PodStageName): void {
  playback.stop()
  pressedStage.value = lane.uid === pressedUid.value && stage === pressedStage.value ? undefined : stage
  pressedUid.value = lane.uid
  if (stage) return
  const reference = coreReference('Pod', laneKey(lane))
  if (lane === lanes.shown || !lanes.record) navigation.selectObject(reference)
  else subject.followObject(reference)
}

/** In px. The lanes stay beneath a shutdown where there is room for two of them. */
const footHeight = computed(() => (story.value.cause ? 112 : 64))
const shutdownHeight = computed(() => (shutdown.value ? 86 + 28 * Math.max(1, shutdown.value.containers.length) : 0))
const nowHeight = (height: number): number => (tally.value && height - footHeight.value > 340 ? 128 : 0)
const hasLanes = (height: number): boolean => !shutdown.value || height - footHeight.value - shutdownHeight.value > 110
</script>

<template>
  <StoryCard
    :is-last-known="down"
    v-slot="{ width, height }"
    label="How the kubelet starts and stops its pods"
    :story="{ ...story, cause: undefined }"
    :record="lanes.record"
    :is-loading="lanes.isLoading"
    :playback="playback"
    :target="target"
  >
    <div class="kubelet" :style="{ height: `${height - 17}px` }">
      <ShutdownView
        v-if="chosen && shutdown"
        :data-part="hasLanes(height) ? 'shutdown' : 'lanes'"
        :lane="chosen"
        :shutdown="shutdown"
        :endpoints="endpoints"
        :playback="playback"
        :rooms="fitting(height - footHeight - 86, 28)"
      >
        <OtherLanes
          v-if="!hasLanes(height)"
          :lanes="others"
          :text="`${others.length} more on this node`"
          @choose="choose"
        />
      </ShutdownView>
      <PodLanes
        v-if="hasLanes(height)"
        :machine="machine"
        :lanes="shutdown ? others : lanes.all"
        :unseen="unseen"
        :chosen="chosen"
        :is-lit="isLit"
        :lists-system="!lanes.record"
        :step="playback.step"
        :heartbeat="heartbeat"
        :width="width"
        :tally="tally"
        :height="height - footHeight - shutdownHeight - nowHeight(height)"
        @choose="choose"
      />
      <CauseNote
        v-if="story.cause"
        :text="story.cause"
        :pod="replayed && laneKey(replayed)"
        :earlier-reason="
          work.isEarlier ? (replayed?.stages.find(({ state }) => state === 'failed')?.label ?? '') : undefined
        "
      />
      <NodeNow v-if="tally && nowHeight(height)" :machine="machine" :tally="tally" />
      <p v-if="!isAvailable('observe.topic')" class="third past">
        {{ lanes.isIncomplete ? 'The history no longer has some of this node’s pods. ' : '' }}The node’s memory and
        heartbeat are shown only for the present.
      </p>
      <NodeVitals
        v-else
        :machine="machine"
        :heartbeat="heartbeat"
        :down="down"
        :says-now="lanes.record !== undefined && work.isEarlier"
      />
    </div>
  </StoryCard>
</template>

<style scoped>
.kubelet {
  display: flex;
  flex-direction: column;
  gap: 4px;
  min-height: 144px;
}
.kubelet > .shutdown {
  flex: 1 0 auto;
}
.kubelet > .lanes {
  flex: 1 1 0;
}
.past {
  padding-top: 5px;
  border-top: 1px solid var(--hairline);
}
</style>
