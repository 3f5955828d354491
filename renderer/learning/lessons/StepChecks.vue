<script setup lang="ts">
import { Circle, CircleCheck } from '@lucide/vue'
import { computed, onBeforeUnmount, ref, useTemplateRef, watch } from 'vue'
import type { CheckLine, LessonPage } from '../../../preload/contract/lessons.ts'
import { onResize } from '../../shared/design/on-resize.ts'
import { reportFailure } from '../../shared/stores/report-failure.ts'
import { useTime } from '../../shared/stores/time.ts'
import { call } from '../../shared/bridge/bridge.ts'
import { useLesson } from '../../shared/stores/lessons.ts'
import RemarkList from '../lesson-text/RemarkList.vue'
import CheckFound from './CheckFound.vue'
import { useCutLines } from './cut-line.ts'

const props = defineProps<{ page: LessonPage }>()
const lesson = useLesson()
const time = useTime()
const intervalMs = 2_000
const checking = ref(false)

const lines = computed((): readonly CheckLine[] => {
  const { result } = props.page
  if (!result) return []
  const explained = result.checks.some(({ passed }) => passed === result.passed)
  const outcome = { passed: result.passed, text: result.passed ? 'The check passes' : 'The check does not pass yet' }
  return explained ? result.checks : [...result.checks, outcome]
})

const withoutCounts = (found: string): string => found.replace(/\d+/g, '')

// A finding may alternate or count up from check to check, so screen readers announce each one once.
const announced = new Set<string>()
const announcement = ref('')
watch(lines, (current) => {
  const news = current.flatMap(({ found }) => {
    const key = found && withoutCounts(found)
    if (!key || announced.has(key)) return []
    announced.add(key)
    return [found]
  })
  if (news.length > 0) announcement.value = news.join(' ')
  else if (!current.some(({ found }) => found)) announcement.value = ''
})

const doneCount = computed(() => lines.value.filter(({ passed }) => passed).length)
const root = useTemplateRef('root')
const cut = useCutLines(() => root.value)
const firstFailing = computed(() => lines.value.findIndex(({ passed }) => !passed))
const scrollTo = (index: number): void =>
  root.value?.querySelectorAll('li')[index]?.scrollIntoView({ block: 'nearest' })

/** When the step's text needs the room, the list keeps its heading and the first line that fails, and scrolls. */
const leastPx = ref(0)
const framePx = 42
const keptLine = (): HTMLElement | undefined => root.value?.querySelectorAll('li')[Math.max(0, firstFailing.value)]
onResize(
  () => (lines.value.length > 0 ? [keptLine()] : []),
  () => (leastPx.value = framePx + (keptLine()?.offsetHeight ?? 0)),
)
const hasNotes = computed(() => {
  const { remarks = [], output, passed } = props.page.result ?? {}
  return remarks.length > 0 || (Boolean(output) && !passed)
})

// Only news scrolls the list, so that the learner can read the other lines between two checks.
const shown = new Set<string>()
watch(
  [lines, firstFailing, root],
  ([current, first, list], [, firstBefore]) => {
    if (!list) return
    const keys = current.map(({ passed, text, found }) => (passed ? '' : `${text} ${withoutCounts(found ?? '')}`))
    const news = keys.findIndex((key) => key !== '' && !shown.has(key))
    for (const key of keys) shown.add(key)
    if (news >= 0 || first !== firstBefore) scrollTo(news >= 0 ? news : first)
  },
  { flush: 'post' },
)

// Ignores the errors caused by the lesson or its lab closing during a check.
const notChecked = reportFailure('The check did not run', 'unavailable', 'invalid')

async function check(live: boolean): Promise<void> {
  checking.value = true
  await (live ? call('lesson.check', { live }).catch(notChecked) : lesson.check())
  checking.value = false
}

function poll(): void {
  const idle = checking.value || time.paused || document.hidden
  if (props.page.check === 'live' && !props.page.settled && !idle) void check(true)
}
const timer = setInterval(poll, intervalMs)
onBeforeUnmount(() => clearInterval(timer))
poll()
</script>

<template>
  <section
    ref="root"
    class="checks"
    :class="{ yields: leastPx > 0 && !hasNotes }"
    :style="{ '--least': `${leastPx}px`, clipPath: cut.bottom > 0 ? `inset(-4px -4px ${cut.bottom}px)` : undefined }"
    aria-label="Checks"
    aria-live="polite"
    tabindex="0"
  >
    <p v-if="page.result?.passed" class="verdict passed">
      <strong>Step passed</strong>
      <button v-if="page.check === 'manual' && !page.settled" class="button" :disabled="checking" @click="check(false)">
        Check again
      </button>
      <span v-else-if="page.settled && !page.result.score" class="label">Not checked again</span>
    </p>
    <p v-else class="verdict">
      <button v-if="page.check === 'manual'" class="button" :disabled="checking" @click="check(false)">Check</button>
      <span v-else class="label">{{
        time.paused ? 'Checks wait while the clock is paused' : 'Checked as you work'
      }}</span>
      <span v-if="lines.length > 1" class="label">{{ doneCount }} of {{ lines.length }} done</span>
    </p>
    <ul>
      <li v-for="(line, index) in lines" :key="index">
        <CircleCheck v-if="line.passed" class="passed" :size="15" role="img" aria-label="Done" />
        <Circle v-else class="third" :size="15" role="img" aria-label="Not yet" />
        <div>
          {{ line.text }}
          <CheckFound :line="line" :earlier="lines.slice(0, index)" />
        </div>
      </li>
    </ul>
    <RemarkList :remarks="page.result?.remarks" />
    <p class="visually-hidden">{{ announcement }}</p>
    <pre v-if="page.result?.output && !page.result.passed" class="fact second selectable">{{ page.result.output }}</pre>
  </section>
</template>

<style scoped>
.checks {
  position: relative;
  flex: none;
  /* The first line that fails is always whole. */
  max-height: max(30%, var(--least));
  padding: 0 var(--space-4) var(--space-2);
  /* A line that is scrolled into view clears the heading. */
  scroll-padding: 34px 0 var(--space-2);
  border-top: 1px solid var(--hairline);
  overflow: auto;
  overflow-wrap: anywhere;
}
.yields {
  /* It shrinks before the text does. */
  flex-shrink: 100000;
  min-height: var(--least);
}
li {
  display: flex;
  gap: var(--space-2);
  margin-top: var(--space-1);
}
svg {
  flex: none;
  margin-top: 2px;
}
.verdict {
  position: sticky;
  top: 0;
  padding: var(--space-2) 0 2px;
  background: var(--depth-1);
  display: flex;
  align-items: center;
  justify-content: space-between;
}
.verdict .button {
  color: var(--text);
}
.passed {
  color: var(--added);
}
pre {
  margin: var(--space-1) 0 0;
  white-space: pre-wrap;
}
</style>
