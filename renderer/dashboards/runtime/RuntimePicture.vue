<script setup lang="ts">
import { computed } from 'vue'
import type { CallRecord, CriView } from '../../../preload/contract/topics/node.ts'
import { isAvailable } from '../../shared/bridge/availability.ts'
import MoreItems from '../../shared/design/MoreItems.vue'
import { code, prose } from '../../../main/text/marked-text.ts'
import { counted } from '../../../main/text/number.ts'
import { durationText } from '../../../main/text/time.ts'
import type { Part } from '../../shared/stores/part.ts'
import { useWork } from '../../shared/stores/work.ts'
import ComponentTile from '../node/ComponentTile.vue'
import { plainStory, type Story } from '../node/story.ts'
import StoryCard from '../node/StoryCard.vue'
import { useChoice } from '../node/use-choice.ts'
import { usePlayback } from '../picture/use-playback.ts'
import { fitting } from '../picture/use-size.ts'
import type { Wire } from '../picture/wire.ts'
import ImageStack from './ImageStack.vue'
import OtherSandboxes from './OtherSandboxes.vue'
import RuntimeNow from './RuntimeNow.vue'
import { callLabel, callsOf, callText, imageName, runtimeStory, sandboxText, shortImage } from './runtime-story.ts'
import SandboxBox from './SandboxBox.vue'
import { useSandbox } from './use-sandbox.ts'

/** `view` is the runtime's present state. There is none in the past. */
const props = defineProps<{
  part: Part<'cri-call'>
  view: CriView | undefined
  isLoading: boolean
  machine: string
  down: boolean
  /** A lesson's page describes the picture of one pod. */
  isTaught: boolean
}>()
defineEmits<{ image: [id: string | undefined] }>()
/** A pod that the user chose, as `namespace/name`. */
const chosen = defineModel<string | undefined>()
const work = useWork()
const drawn = useSandbox(
  props.part,
  () => props.machine,
  () => props.view,
  chosen,
)
const pod = computed(() => drawn.pod)
const isUnknown = computed(() => drawn.isLoading || (!drawn.record && props.isLoading))
/** The present is of all the node's containers, unless one pod is the subject. */
const offersNode = computed(
  () => props.view !== undefined && !props.down && !props.isTaught && !drawn.record && !drawn.isFollowing,
)
const isEarlierWork = computed(() => drawn.record !== undefined && work.isEarlier)
/** What the kubelet can ask for. They stand where there is no call to draw. */
const usualCalls = ['Set up a sandbox', 'Pull an image', 'Start a container', 'Stop a container']

const calls = computed(() => (pod.value ? callsOf(pod.value) : []))
const lastCall = computed(() => calls.value.at(-1))
const keyOf = ({ method, time, about }: CallRecord): string => `${method} ${time} ${about}`
const callChoice = useChoice(() => `${pod.value?.pod} ${props.part.position}`)
const chosenCall = computed(() => calls.value.find((call) => keyOf(call) === callChoice.value))
const story = computed((): Story => {
  if (isUnknown.value) return plainStory('Loading…')
  if (!pod.value)
    return plainStory(
      props.view ? 'This node has no sandboxes, so no pod runs on it.' : 'No sandbox of this node is recorded.',
    )
  const whole = drawn.record ? runtimeStory(pod.value) : plainStory(sandboxText(pod.value, !props.view || props.down))
  const call = chosenCall.value
  if (!call) return whole
  const took = call.pending ? 'had begun' : `took ${durationText(call.durationMs)}`
  if (call.error) return { ...whole, text: prose`${code(call.method)} failed.`, cause: callText(call, pod.value) }
  return { ...whole, text: prose`${code(call.method)} ${took}. ${callText(call, pod.value)}`, cause: undefined }
})
const playback = usePlayback(
  () => pod.value?.pod,
  () => story.value.steps,
)
const current = computed(() => (playback.step === undefined ? chosenCall.value : calls.value[playback.step]))
/** Calls that had another cause than the last one. */
const isEarlier = ({ traceId }: CallRecord): boolean => traceId !== lastCall.value?.traceId
const images = computed(() => pod.value?.images ?? [])
const pull = computed(() =>
  calls.value.slice(-1).find(({ method, error, pending }) => method === 'PullImage' && (error || pending)),
)
const wires = computed(() =>
  (pod.value?.containers.length ? images.value : []).map(({ id }): Wire => ({
    from: id,
    to: 'sandbox',
    tone: 'accent',
    travelling: current.value?.method === 'CreateContainer',
  })),
)

const stripHeight = (height: number): number => (height > 205 ? 32 : 0)
const imageRooms = (height: number): number => fitting(height - 64 - stripHeight(height) - (pull.value ? 50 : 0), 50)
const networkProblem = computed(() => props.view?.networkProblem)
/** The last calls that fit, or those up to the replay's. */
function shownCalls(height: number): readonly CallRecord[] {
  const rooms = fitting(
    Math.min(height, 400) - 44 - stripHeight(height) - (props.down || networkProblem.value ? 24 : 0),
    24,
  )
  return calls.value.slice(0, Math.max(rooms, (playback.step ?? Infinity) + 1)).slice(-rooms)
}
const hiddenCalls = (height: number): string[] =>
  calls.value
    .filter((call) => !shownCalls(height).includes(call))
    .map((call) => `${calls.value.indexOf(call) + 1} ${callLabel(call)} (${call.method})`)
</script>

<template>
  <RuntimeNow
    v-if="offersNode && !isUnknown && chosen === undefined"
    :machine="machine"
    :view="view"
    @choose="chosen = $event"
    @image="$emit('image', $event)"
  />
  <StoryCard
    v-else
    label="What a pod is made of"
    :story="story"
    :cause-pod="chosenCall || isEarlierWork ? undefined : pod?.pod"
    :record="drawn.record"
    :is-loading="isUnknown"
    :is-last-known="down"
    :playback="playback"
    :wires="wires"
  >
    <template v-if="offersNode && chosen !== undefined" #tools
      ><button class="button" @click="chosen = undefined">All containers</button></template
    >
    <template #default="{ width, height }">
      <div class="runtime">
        <div class="caller" data-part="calls">
          <div class="source">
            <span v-if="lastCall && lastCall.client !== 'kubelet'" class="tile">{{ lastCall.client }}</span>
            <ComponentTile v-else component="kubelet" name="kubelet" down-only :machine="machine" />
            <span class="heading">{{ calls.length > 0 ? 'asks' : 'can ask' }} <small>(CRI)</small></span>
            <MoreItems
              :count="hiddenCalls(height).length"
              label="Other calls"
              :text="`+${hiddenCalls(height).length}`"
              :items="hiddenCalls(height)"
            />
          </div>
          <div class="calls" role="group" aria-label="CRI calls">
            <button
              v-for="call in shownCalls(height)"
              :key="keyOf(call)"
              class="call"
              :class="{
                earlier: isEarlier(call),
                failed: call.error,
                current: call === current,
                later: !playback.reached(calls.indexOf(call)),
              }"
              :aria-pressed="call === chosenCall"
              @click="callChoice = call === chosenCall ? undefined : keyOf(call)"
            >
              <span class="third">{{ calls.indexOf(call) + 1 }}</span>
              <b class="clip">{{ callLabel(call) }}</b>
              <span class="third details-line about"
                ><span>{{ call.method }}</span></span
              >
              <span v-if="call.error" class="error">failed</span>
            </button>
            <span v-if="down" class="call failed error">No call is answered now</span>
            <span v-else-if="networkProblem" class="call failed error" :title="networkProblem"
              >No new IPs: CNI not ready</span
            >
            <template v-else-if="calls.length === 0">
              <span v-for="text in usualCalls" :key="text" class="call usual third">{{ text }}</span>
            </template>
          </div>
        </div>
        <SandboxBox
          v-if="pod?.pod"
          data-anchor="sandbox"
          :name="pod.pod"
          :pod="pod"
          :step="playback.step"
          :width="width * 0.53"
          :height="height - 16 - stripHeight(height)"
        />
        <span v-else class="tile missing" data-anchor="sandbox">No sandbox</span>
        <div class="images" data-part="images">
          <span class="heading">Images</span>
          <div class="stacks">
            <ImageStack
              v-for="image in images.slice(0, imageRooms(height))"
              :key="image.id"
              :image="image"
              :data-anchor="image.id"
              @click="$emit('image', image.id)"
            />
            <MoreItems
              :count="images.length - imageRooms(height)"
              label="Other images"
              :items="images.slice(imageRooms(height)).map(imageName)"
            />
            <span v-if="pull" class="tile pull" :class="pull.error ? 'broken' : 'missing'"
              >{{ pull.error ? 'Could not pull' : 'Pulling' }} {{ shortImage(pull.about) }}</span
            >
          </div>
          <button v-if="view" class="second all" @click="$emit('image', undefined)">
            {{ counted(view.images.length, 'image') }} on this node{{ isEarlierWork ? ' now' : '' }}
          </button>
        </div>
        <OtherSandboxes
          v-if="view && stripHeight(height) && !isEarlierWork"
          class="strip"
          :view="view"
          :chosen="pod?.pod"
          :rooms="fitting(width - 260, 270)"
          @choose="chosen = $event"
        />
        <span v-else-if="!isAvailable('observe.topic')" class="strip third"
          >Other sandboxes, ports, later processes and memory usage are shown only for the present.</span
        >
      </div>
    </template>
  </StoryCard>
</template>

<style scoped>
.runtime {
  display: grid;
  grid-template: 1fr / minmax(150px, 25%) minmax(0, 1fr) minmax(140px, 20%);
  align-self: center;
  row-gap: 7px;
  height: 100%;
  max-height: 390px;
}
.caller,
.images {
  display: grid;
  grid-template: auto 1fr / minmax(0, 1fr);
}
.source {
  padding-right: var(--space-2);
  display: flex;
  align-items: center;
  gap: var(--space-2);
}
/* A sequence diagram: the kubelet's lifeline, and an arrow for each call. */
.calls {
  display: grid;
  align-content: space-evenly;
  margin-left: 10px;
  padding-bottom: 4px;
  border-left: 2px solid var(--hairline-strong);
}
.call {
  position: relative;
  display: flex;
  align-items: end;
  gap: 5px;
  min-width: 0;
  height: 24px;
  padding: 0 10px 1px 7px;
  border-bottom: 1.5px solid var(--line);
  white-space: nowrap;
  --line: var(--accent);
}
.call::after {
  position: absolute;
  right: 0;
  bottom: -4.5px;
  border-block: 4px solid transparent;
  border-left: 7px solid var(--line);
  content: '';
}
.call b {
  font-weight: 600;
}
.about {
  flex: 1 1 0;
  text-align: left;
}
button.call:hover,
.current {
  background: var(--depth-chosen);
}
.earlier {
  color: var(--text-second);
  --line: var(--hairline-strong);
}
.failed {
  border-bottom-style: dashed;
  --line: var(--danger);
}
.usual {
  border-bottom-style: dashed;
  --line: var(--hairline-strong);
}
.images {
  padding: 5px 0 0 3.2cqw;
}
.stacks {
  display: grid;
  align-content: space-evenly;
}
.pull {
  overflow-wrap: anywhere;
}
.all {
  min-height: 24px;
  text-decoration: underline dotted;
}
.strip {
  grid-column: 1 / -1;
}
@container picture (max-width: 960px) {
  .dependency-fault + .heading,
  .about {
    display: none;
  }
}
</style>
