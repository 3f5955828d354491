<script setup lang="ts">
import { computed } from 'vue'
import type { TrafficCounts } from '../../../preload/contract/traffic.ts'
import type { HealthMark } from '../../../main/api/kinds/kind.ts'
import { referenceTo, type ApiObject } from '../../../main/explain/objects/object.ts'
import { isSystem } from '../../../main/explain/objects/workloads.ts'
import { counted } from '../../../main/text/number.ts'
import StateMark from '../../shared/design/StateMark.vue'
import { useCluster } from '../../shared/stores/cluster.ts'
import { useCountdowns } from '../../shared/stores/countdowns.ts'
import { useImages } from '../../shared/stores/images.ts'
import { useNavigation } from '../../shared/stores/navigation.ts'
import { usePlayer } from '../../shared/stores/player.ts'
import { goToPod } from './close-up.ts'
import { containersOf } from './containers.ts'
import { briefCountdownWidth, countdownTitle, countdownWidth } from './countdown-text.ts'
import { place, type Rect } from './geometry.ts'
import { loadText } from './load.ts'
import LoadRate from './LoadRate.vue'
import MapCountdown from './MapCountdown.vue'
import { isReady } from './past-counts.ts'
import { podColour } from './pod-colour.ts'
import { characterWidth, cutName } from './pod-layout.ts'
import RestartCount from './RestartCount.vue'
import { awaitsRestart } from './awaits-restart.ts'
import type { PodRevision } from './revisions.ts'
import './pod.css'
import { vDraws } from '../../shared/design/v-draws.ts'

interface CountdownFit {
  readonly place: 'beside' | 'corner' | 'alone'
  /** Only its time. */
  readonly isBrief: boolean
}

/** A pod in its node. Its colour is its workload's, until it fails. */
const props = defineProps<{
  pod: ApiObject
  rect: Rect
  /** With its containers. */
  isCard: boolean
  revision: PodRevision | undefined
  load: TrafficCounts | undefined
  /** Its machine is off. */
  stale: boolean
  /** It is part of a story's step, which a click must not leave. */
  quiet: boolean
}>()
const cluster = useCluster()
const countdowns = useCountdowns()
const images = useImages()
const navigation = useNavigation()
const player = usePlayer()

const name = computed(() => props.pod.metadata.name)
const hasExited = computed(() => awaitsRestart(key.value, player.walked, player.index, player.inner))
const health = computed(() => {
  const own = cluster.health(props.pod)
  if (props.quiet && hasExited.value && own.mark !== 'terminating') return { ...own, mark: 'failed' as const }
  // The node controller can withhold readiness from running containers, and a chapter has no finding that marks it.
  return props.quiet && own.mark === 'running' && !isReady(props.pod) ? { ...own, mark: 'pending' as const } : own
})
/** A deletion is known without a report from the machine. */
const shownMark = (mark: HealthMark): HealthMark => (props.stale && mark !== 'terminating' ? 'unknown' : mark)
const system = computed(() => isSystem(props.pod))
const placeholder = computed(() => images.placeholdersOf(props.pod).length > 0)
const key = computed(() => `Pod/${props.pod.metadata.namespace}/${name.value}` as const)
const followed = computed(() => player.pods.has(key.value))
const countdown = computed(() => (props.quiet ? undefined : countdowns.of(key.value)[0]))
const tag = computed(() => props.revision?.age ?? (placeholder.value && props.isCard ? 'placeholder' : undefined))
/** A row has one line for the name and the rest. */
const hasRoom = computed(() => props.isCard || props.rect.width >= 220)
const allContainers = computed(() => containersOf(props.pod, health.value.mark))
const restarts = computed(() => allContainers.value.reduce((sum, each) => sum + each.restarts, 0))
/** A row has no containers to carry the count, and gives a countdown the room first. */
const hasRowRestarts = computed(
  () => !props.isCard && restarts.value > 0 && !countdown.value && props.rect.width >= 150,
)
const shown = computed(() => {
  const beside = props.isCard || !hasRoom.value ? 0 : props.load ? 56 : tag.value ? 40 : 0
  const room = props.rect.width - (props.isCard ? 22 : 34) - beside - (hasRowRestarts.value ? 34 : 0)
  const namespace = system.value ? undefined : navigation.foreign(props.pod.metadata.namespace)
  const text = cutName(name.value, room)
  const fits = namespace !== undefined && (namespace.length + 1 + text.length) * characterWidth <= room
  return { namespace: fits ? `${namespace}/` : '', text }
})
/**
 * Where a countdown fits: `beside` the containers or a row's name, in the `corner` beside a card's name, or `alone` in
 * the containers' place. A failing container keeps its reason if the time alone fits.
 */
const countdownFit = computed((): CountdownFit | undefined => {
  if (!countdown.value) return undefined
  const isFailing = !props.stale && allContainers.value.some(({ isTrouble }) => isTrouble)
  const named = (shown.value.namespace.length + shown.value.text.length) * characterWidth
  const { width } = props.rect
  const extra = hasRoom.value && (props.load || tag.value) ? 60 : 0
  const beside = width - extra - (props.isCard ? (isFailing ? 162 : 103) : named + 40)
  const corner = props.isCard && !props.stale ? width - named - 26 : 0
  const fit = (needed: number, isBrief: boolean): CountdownFit | undefined =>
    Math.max(beside, corner) >= needed ? { place: beside >= needed ? 'beside' : 'corner', isBrief } : undefined
  return (
    fit(countdownWidth(countdown.value), false) ??
    (isFailing || !props.isCard ? fit(briefCountdownWidth, true) : undefined) ??
    (props.isCard ? { place: 'alone', isBrief: false } : undefined)
  )
})
const isAlone = computed(() => countdownFit.value?.place === 'alone')
/** The px that a countdown leaves of the line that it has taken. */
const spare = computed(() => (isAlone.value ? props.rect.width - countdownWidth(countdown.value!) - 16 : Infinity))
const hasExtra = computed(() => hasRoom.value && spare.value >= 74)
const containers = computed(() => {
  const all = allContainers.value
  const beside = countdownFit.value?.place === 'beside' ? countdownWidth(countdown.value!) : 0
  const room = props.rect.width - (props.load || tag.value ? 70 : 10) - beside
  const count = Math.max(1, Math.floor(room / 88))
  // The one that needs attention must not be the one that is left out.
  const kept = new Set(all.toSorted((a, b) => Number(b.isTrouble) - Number(a.isTrouble)).slice(0, count))
  return { shown: all.filter((each) => kept.has(each)), more: all.length - kept.size, width: room / kept.size }
})
const label = computed(
  () =>
    `Pod ${props.pod.metadata.namespace}/${name.value}: ${health.value.sentence}` +
    (restarts.value > 0 ? ` (${counted(restarts.value, 'restart')})` : '') +
    (props.revision ? ` Revision ${props.revision.number} (${props.revision.age}).` : '') +
    (props.load ? ` It gets ${loadText(props.load)}.` : '') +
    (followed.value ? ' It is part of what you follow.' : '') +
    (placeholder.value ? ' It runs a placeholder.' : '') +
    (props.stale ? ' This is its last reported status: its machine is off.' : '') +
    (countdown.value ? ` ${countdownTitle(countdown.value)}` : ''),
)
</script>

<template>
  <button
    v-draws="pod"
    class="pod map-cell"
    :class="[
      revision?.age,
      `is-${health.mark}`,
      { card: isCard, system, stale, placeholder, followed, chosen: navigation.isSelected(referenceTo(pod)) },
    ]"
    :style="{ ...place(rect), '--workload': podColour(pod) }"
    data-map-item
    tabindex="-1"
    :aria-label="label"
    :title="label"
    @click="quiet ? navigation.selectObject(referenceTo(pod)) : goToPod(pod)"
  >
    <StateMark v-if="!isCard" :mark="shownMark(health.mark)" :size="11" />
    <span class="name"
      ><span class="second">{{ shown.namespace }}</span
      >{{ shown.text }}</span
    >
    <span class="inside">
      <template v-if="isCard && !isAlone">
        <span
          v-for="{ key: container, text, mark, isTrouble, restarts: count } in containers.shown"
          :key="container"
          class="container"
        >
          <StateMark :mark="shownMark(mark)" :size="10" /><span class="clip">{{ text }}</span>
          <RestartCount
            v-if="count > 0 && containers.width >= (isTrouble ? 200 : 110)"
            :count="count"
            :is-brief="isTrouble || containers.width < 190"
          />
        </span>
        <span v-if="containers.more" class="second">+{{ containers.more }}</span>
      </template>
      <StateMark v-else-if="isAlone && spare >= 12" class="state" :mark="shownMark(health.mark)" :size="10" />
      <RestartCount v-if="hasRowRestarts" :count="restarts" is-brief />
      <MapCountdown
        v-if="countdown && countdownFit"
        :class="countdownFit.place"
        :countdown="countdown"
        :brief="countdownFit.isBrief"
      />
      <LoadRate v-if="load && hasExtra" :counts="load" />
      <span v-else-if="tag && hasExtra" class="second tag">{{ tag }}</span>
    </span>
  </button>
</template>

<style scoped>
.pod.card {
  flex-direction: column;
  align-items: stretch;
  justify-content: center;
  gap: 2px;
  padding: 0 6px 2px;
  border-radius: 12px;
}
.card .name {
  padding-left: 4px;
}
.inside {
  display: flex;
  align-items: center;
  gap: 5px;
  min-width: 0;
  margin-left: auto;
}
.card .inside {
  margin: 0;
}
.container {
  display: flex;
  flex: 1 1 0;
  align-items: center;
  gap: 6px;
  min-width: 0;
  height: 23px;
  padding: 0 7px;
  border-radius: 7px;
  background: var(--depth-1);
  color: var(--text-second);
}
.container .mark,
.tag {
  flex: none;
}
.countdown {
  color: var(--text-second);
}
:is(.stale, .is-failed, .is-unknown) .countdown {
  color: var(--danger);
}
.countdown.corner {
  position: absolute;
  top: 3px;
  right: 9px;
}
.state {
  margin: 0 -3px 0 5px;
}
.countdown.alone {
  flex: 1 0 auto;
  padding-left: 4px;
  line-height: 23px;
  text-align: left;
}
.old {
  background: repeating-linear-gradient(135deg, var(--tint) 0 4px, var(--depth-1) 4px 8px);
}
.pod.placeholder {
  border-style: dashed;
}
.followed .name {
  text-decoration: underline 1.5px var(--accent);
  text-underline-offset: 3px;
}
</style>
