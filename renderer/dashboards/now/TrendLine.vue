<script setup lang="ts">
import { computed } from 'vue'
import { countText, rateText } from '../../../main/text/number.ts'
import { minuteMs, trendStepMs, type TallyView } from '../../../preload/contract/tally.ts'
import { viewedAt } from '../../shared/bridge/past.ts'
import { useCommands } from '../../shared/stores/commands.ts'
import { useSubject } from '../../shared/stores/subject.ts'
import { scaleTop } from '../charts/scale.ts'
import { tense } from '../picture/tense.ts'
import { trendMark } from './trend-mark.ts'
import { gapsOf, minuteCounts, ratesOf, sinceFirstCount, steepestRise, trendPath } from './trend.ts'

/** Up to ten minutes of a tally's rate, with the story that began as it rose most. It fills its given height. */
const props = defineProps<{
  view: Pick<TallyView, 'trend' | 'trendTo'> & Partial<Pick<TallyView, 'trendCount'>>
  /** With the unit, such as "Requests a second". */
  heading: string
  /** It draws the amounts, and not the count. */
  field?: 'sum'
  format?: (rate: number) => string
  /** It draws the count of the minute up to each step, and not a rate a second. */
  countsMinutes?: boolean
}>()
const commands = useCommands()
const subject = useSubject()
const rates = computed(() => sinceFirstCount(ratesOf(props.view.trend, props.field ?? 'count')))
const values = computed(() => (props.countsMinutes ? sinceFirstCount(minuteCounts(props.view.trend)) : rates.value))
const spanMs = computed(() => values.value.length * trendStepMs)
const text = (rate: number): string => (props.format ?? (props.countsMinutes ? countText : rateText))(rate)
/** The picture's own count is newer than the last step, and may be the highest. */
const peak = computed(() => {
  const count = props.field ? 0 : (props.view.trendCount ?? 0)
  return Math.max(props.countsMinutes ? count : (count * 1_000) / minuteMs, ...values.value.map((value) => value ?? 0))
})
const top = computed(() => scaleTop(values.value))
const gaps = computed(() => gapsOf(values.value))
/** It gives no present figure, because its last step is older than the picture's counts and would contradict them. */
const summary = computed(() =>
  values.value.every((value) => value === null) ? 'not counted yet' : `at most ${text(peak.value)}`,
)
const mark = computed(() => {
  const index = steepestRise(rates.value.slice(-values.value.length))
  if (index === undefined) return undefined
  const from = props.view.trendTo - spanMs.value
  // The line ends at its last whole step, and what happened since then stands at that end.
  const shareOf = (time: number): number => Math.min(1, (time - from) / spanMs.value)
  const story = trendMark(commands.stories, from, viewedAt.value ?? Infinity, from + (index + 1) * trendStepMs)
  return story && { story, share: shareOf(story.time), others: story.otherTimes.map(shareOf) }
})
const percent = (share: number): string => `${100 * share}%`
</script>

<template>
  <div class="trend" data-part="trend">
    <p class="top">
      <span class="heading">{{ heading }}</span>
      <span class="second">{{ summary }}</span>
    </p>
    <div class="plot">
      <span
        v-for="{ from, to } in gaps"
        :key="from"
        class="gap"
        title="Not counted"
        :style="{ left: percent(from), width: percent(to - from) }"
      />
      <svg viewBox="0 0 100 100" preserveAspectRatio="none" aria-hidden="true">
        <path :d="trendPath(values, top)" />
      </svg>
      <template v-if="mark">
        <span class="rule" :style="{ left: percent(mark.share) }" />
        <span v-for="(share, index) in mark.others" :key="index" class="rule other" :style="{ left: percent(share) }" />
        <button
          class="story second"
          :style="
            mark.share > 0.5
              ? { right: percent(1 - mark.share), maxWidth: percent(mark.share) }
              : { left: percent(mark.share), maxWidth: percent(1 - mark.share) }
          "
          :title="`Follow “${mark.story.title}”`"
          @click="subject.followCommand(mark.story.id)"
        >
          {{ mark.story.text }}
        </button>
      </template>
    </div>
    <p class="axis second">
      <span>{{ spanMs / minuteMs }} min {{ tense('ago', 'before') }}</span
      ><span>{{ tense('now', 'then') }}</span>
    </p>
  </div>
</template>

<style scoped>
.trend {
  display: flex;
  flex-direction: column;
  min-width: 0;
  min-height: 104px;
  max-height: 190px;
  font-variant-numeric: tabular-nums;
}
.top,
.axis {
  display: flex;
  flex-wrap: wrap;
  justify-content: space-between;
  column-gap: var(--space-2);
}
.top .heading {
  white-space: normal;
}
.plot {
  position: relative;
  flex: 1;
  min-height: 56px;
  border-bottom: 1px solid var(--hairline-strong);
}
svg {
  position: absolute;
  top: 24px;
  width: 100%;
  height: calc(100% - 25px);
  overflow: visible;
}
path {
  fill: none;
  stroke: var(--traffic-user);
  stroke-width: 1.5;
  stroke-linecap: round;
  stroke-linejoin: round;
  vector-effect: non-scaling-stroke;
}
.gap {
  position: absolute;
  inset-block: 24px 0;
  background: repeating-linear-gradient(135deg, var(--hairline) 0 1px, transparent 1px 7px);
}
.rule {
  position: absolute;
  inset-block: 4px 0;
  border-left: 1px dashed var(--text-third);
}
.rule.other {
  top: 24px;
}
.story {
  position: absolute;
  min-height: 24px;
  padding: 0 5px;
  overflow: hidden;
  text-overflow: ellipsis;
  white-space: nowrap;
}
.story:hover {
  color: var(--accent-text);
}
</style>
