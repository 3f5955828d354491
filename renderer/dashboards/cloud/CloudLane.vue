<script setup lang="ts">
import { computed } from 'vue'
import type { CloudAction } from '../../../preload/contract/topics/cloud.ts'
import { isAvailable } from '../../shared/bridge/availability.ts'
import MoreItems from '../../shared/design/MoreItems.vue'
import { counted, countText } from '../../../main/text/number.ts'
import { unmarked } from '../../../main/text/marked-text.ts'
import { useNavigation } from '../../shared/stores/navigation.ts'
import CountButton from '../now/CountButton.vue'
import ShortName from '../picture/ShortName.vue'
import { describeCall, type CallFigures } from './call-figures.ts'
import type { Lane } from './lanes.ts'
import { isUnpaired, pairsInStep, shownPairs, type Pair } from './pairs.ts'

/** One controller, with the objects above it joined to their cloud resources below it. */
const props = defineProps<{
  lane: Lane
  pairs: readonly Pair[]
  columns: number
  focus: CloudAction | undefined
  /** The replay's step: the cause, the call or the result. */
  step: number
  manager: 'running' | 'down' | 'absent'
  /** Whether the provider's resources are known. */
  hasCloud: boolean
  /** The last minute's calls, if the picture shows them. */
  calls: CallFigures | undefined
}>()
const navigation = useNavigation()

const shown = computed((): Pair[] =>
  props.pairs.length > 0 ? shownPairs(props.pairs, props.columns, props.focus) : [{ key: '' }],
)
const call = computed(() => (props.focus?.kind === props.lane.kind && props.step > 0 ? props.focus : undefined))
/** The error of the call that is drawn, or in the present, of one that is still being retried. */
const error = computed(() => {
  const action = props.focus ? call.value : props.pairs.find((pair) => pair.action?.state === 'failed')?.action
  return action?.state === 'failed' && props.step > 1 ? unmarked(action.result) : undefined
})
const unpaired = computed(() => (props.hasCloud ? props.pairs.filter(isUnpaired).length : 0))
const jobText = computed(() => {
  if (unpaired.value > 0) return `${countText(unpaired.value)} unpaired`
  const isKnown = props.calls && props.hasCloud && props.pairs.length > 0
  return isKnown ? `${counted(pairsInStep(props.pairs), 'pair')} in step` : props.lane.job
})
const isFocus = (pair: Pair): boolean => props.focus !== undefined && pair.action === props.focus
const isStuck = (pair: Pair): boolean =>
  pair.action?.state === 'failed' || (props.manager === 'down' && isUnpaired(pair))

/** An instance is the truth for its Node. Otherwise the object is the truth, and the cloud follows. */
const source = computed(() => (props.lane.kind === 'node' ? 'resource' : 'object'))
const sides = ['object', 'resource'] as const
type Side = (typeof sides)[number]

function toneOf(pair: Pair, side: Side): Record<string, boolean> {
  const isSource = side === source.value
  return {
    missing: !pair[side],
    lit: isFocus(pair) && (isSource || props.step > 1),
    broken: pair[side]?.failed === true || (!isSource && isStuck(pair)),
  }
}

const hidden = computed(() => {
  const rest = props.pairs.filter((pair) => !shown.value.includes(pair))
  return { object: rest.filter(({ object }) => object), resource: rest.filter(({ resource }) => resource) }
})
const moreText = (side: Side): string => `+${countText(hidden.value[side].length)}${props.columns > 1 ? ' more' : ''}`

function gapText(pair: Pair, side: Side): string {
  const isRecorded = !isAvailable('observe.topic')
  const isKnown = props.hasCloud || props.manager === 'absent' || (isRecorded && (pair.action || !pair.key))
  if (side === 'resource' && !isKnown) return isRecorded ? 'not recorded' : 'unknown'
  if (!pair.key) return side === 'object' ? props.lane.noObject : `no ${props.lane.resource}`
  if (!pair.object && !pair.resource) return `${side === 'object' ? pair.key : props.lane.resource} deleted`
  return pair.action?.state === 'pending' && side !== source.value ? 'creating…' : `no ${props.lane[side]}`
}

function choose(pair: Pair, side: Side): void {
  if (side === 'object' && pair.object) navigation.selectObject(pair.object.reference)
  else navigation.adjust({ tab: props.lane.tab })
}
</script>

<template>
  <section class="lane" :aria-label="lane.controller" :data-part="lane.part" :style="{ '--pairs': shown.length }">
    <p v-for="side in sides" :key="side" class="heading" :class="`${side}s`">
      <span class="clip">{{ lane[`${side}s`] }}</span>
      <MoreItems :count="hidden[side].length" :label="`Other ${lane[`${side}s`]}`" :text="moreText(side)">
        <button v-for="pair in hidden[side]" :key="pair.key" class="other" @click="choose(pair, side)">
          <span class="fact">{{ pair[side]?.name }}</span> <span class="second">{{ pair[side]?.detail }}</span>
        </button>
      </MoreItems>
    </p>
    <template v-for="(pair, index) in shown" :key="pair.key">
      <template v-for="side in sides" :key="side">
        <button
          v-if="pair[side]"
          class="tile half"
          :class="[side, toneOf(pair, side)]"
          :style="{ gridColumn: index + 1 }"
          :title="`${lane[side]} ${pair[side].name}, ${pair[side].detail}`"
          @click="choose(pair, side)"
        >
          <ShortName
            :name="pair[side].name"
            :namespace="side === 'object' ? pair.object?.reference.namespace : undefined"
          />
          <span class="second clip">{{ pair[side].detail }}</span>
        </button>
        <p v-else class="tile half" :class="[side, toneOf(pair, side)]" :style="{ gridColumn: index + 1 }">
          {{ gapText(pair, side) }}
        </p>
      </template>
      <i
        class="link"
        :class="{
          up: source === 'resource',
          open: !pair.object || !pair.resource,
          active: isFocus(pair) && step > 0,
          stuck: isStuck(pair),
        }"
        :style="{ gridColumn: index + 1 }"
      />
    </template>
    <p
      class="tile controller"
      :class="{ missing: manager !== 'running', lit: call && manager === 'running', broken: error }"
    >
      <b>{{ lane.controller }}</b>
      <span v-if="manager === 'down'" class="error">not running</span>
      <span v-else-if="call"
        ><span class="fact">{{ call.operation }}</span>
        {{ step < 2 ? '…' : { pending: '…', done: '✓', failed: 'failed' }[call.state] }}</span
      >
      <span v-else class="second job">{{ jobText }}</span>
      <span v-if="calls" class="counts" data-part="calls">
        <CountButton
          :group="calls.all"
          :text="calls.all.count > 0 ? counted(calls.all.count, 'call') : 'no calls'"
          :label="`Calls of the ${lane.controller}`"
          :describe="describeCall"
        />
        <CountButton
          v-if="calls.failed.count > 0"
          class="error"
          :group="calls.failed"
          :text="`${countText(calls.failed.count)} failed`"
          :label="`Failed calls of the ${lane.controller}`"
          :describe="describeCall"
        />
      </span>
      <span v-if="error" class="failure selectable" :title="error">{{ error }}</span>
    </p>
  </section>
</template>

<style scoped>
.lane {
  display: grid;
  grid-row: 1 / 8;
  grid-template: subgrid / repeat(var(--pairs), minmax(0, 1fr));
  column-gap: 4px;
  text-align: center;
}
.heading,
.controller {
  grid-column: 1 / -1;
  align-self: center;
}
.heading {
  display: flex;
  justify-content: center;
  gap: 4px;
}
.other {
  min-height: 24px;
  font-weight: 400;
}
.objects {
  grid-row: 1;
}
.object {
  grid-row: 2;
}
.resource {
  grid-row: 6;
}
.resources {
  grid-row: 7;
}
.lane .half.tile {
  display: flex;
  flex-direction: column;
  align-items: center;
  justify-content: center;
  justify-self: center;
  width: min(100%, 180px);
  padding: 1px 2px;
  overflow: hidden;
}
/* A pod range differs in the middle, so it must fit whole. */
[data-part='routes'] .short-name {
  letter-spacing: -0.06em;
}
.half > .short-name {
  justify-content: center;
}
.half > * {
  max-width: 100%;
}
.lane .controller.tile {
  z-index: 1;
  display: flex;
  grid-row: 4;
  flex-direction: column;
  margin-block: 6px;
  padding: 2px 4px;
  border-radius: 14px;
}
.counts {
  display: flex;
  flex-wrap: wrap;
  justify-content: center;
  column-gap: var(--space-2);
}
.failure {
  display: -webkit-box;
  overflow: hidden;
  overflow-wrap: anywhere;
  -webkit-box-orient: vertical;
  -webkit-line-clamp: 3;
}
@container picture (max-height: 280px) {
  .failure {
    -webkit-line-clamp: 1;
  }
}
.link {
  position: relative;
  grid-row: 3 / 6;
  justify-self: center;
  border-left: 1.5px solid;
  color: var(--text-third);
}
.link::after {
  content: '';
  position: absolute;
  bottom: -1px;
  left: -5.5px;
  border: 5px solid transparent;
  border-top: 7px solid;
  border-bottom: 0;
}
.up {
  scale: 1 -1;
}
.open {
  border-left-style: dotted;
  color: var(--hairline-strong);
}
.active {
  border-left-width: 2px;
  color: var(--accent);
}
.stuck {
  color: var(--danger);
}
</style>
