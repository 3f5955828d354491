<script setup lang="ts">
import { CircleDot, Play } from '@lucide/vue'
import { computed } from 'vue'
import { stringify } from 'yaml'
import type { BreakpointHit } from '../../../preload/contract/debugger.ts'
import ObjectLink from '../../shared/components/ObjectLink.vue'
import { durationText } from '../../../main/text/time.ts'
import { useDebugger } from '../../shared/stores/debugger.ts'
import { openTraceOf } from '../../shared/stores/open-trace.ts'
import { useTime } from '../../shared/stores/time.ts'
import FieldChanges from './FieldChanges.vue'

/** The write at which the lab stands: its writer, its causes and its diff. */
const props = defineProps<{ hit: BreakpointHit }>()
const debug = useDebugger()
const time = useTime()
const changes = computed(() => {
  const isWatched = ({ path }: { path: string }): number =>
    Number(path.startsWith(props.hit.breakpoint.field ?? 'spec'))
  return props.hit.changes.toSorted((a, b) => isWatched(b) - isWatched(a))
})
const whole = computed(() => {
  const { before, after } = props.hit
  return before && after
    ? ''
    : stringify(after ?? before, { lineWidth: 0 })
        .trimEnd()
        .replace(/^/gm, after ? '+ ' : '- ')
})

async function removeAndContinue(): Promise<void> {
  await debug.removeBreakpoint(props.hit.breakpoint.id)
  if (time.paused) await time.toggle()
}
</script>

<template>
  <section class="panel-part panel-card hit" tabindex="-1" aria-label="Breakpoint">
    <h2 class="badge" :title="`Pauses when ${hit.breakpoint.title}`">
      <CircleDot :size="15" /> Paused at a breakpoint
    </h2>
    <p role="status">
      <b>{{ hit.writer }}</b> {{ hit.type }} {{ hit.object.kind }} <ObjectLink :reference="hit.object" />
    </p>
    <div class="actions">
      <button class="button primary" @click="time.toggle()"><Play :size="11" fill="currentColor" /> Continue</button>
      <button class="button" @click="removeAndContinue">Remove and continue</button>
    </div>
    <div class="body">
      <ol aria-label="Chain of causes">
        <li v-for="(cause, at) in hit.causes" :key="at">
          <button :title="`${cause.text}: open the trace`" @click="openTraceOf(cause.spanId)">
            <b>{{ cause.actor }}</b>
            <span class="second clip">{{ cause.text }}</span>
            <span class="third when">{{
              at === hit.causes.length - 1 ? 'this write' : `${durationText(hit.time - cause.time)} before`
            }}</span>
          </button>
        </li>
      </ol>
      <div class="diff" role="group" aria-label="Diff">
        <pre v-if="whole" class="fact selectable" :class="hit.type">{{ whole }}</pre>
        <FieldChanges v-else-if="changes.length > 0" :changes="changes" />
        <p v-else class="second">Only bookkeeping changed, such as its resourceVersion.</p>
      </div>
    </div>
  </section>
</template>

<style scoped>
.hit {
  flex: 1 1 0;
  align-content: start;
  min-height: 0;
  overflow: hidden auto;
  outline: none;
}
.badge,
li button {
  display: flex;
  align-items: center;
  gap: var(--space-2);
}
.badge {
  color: var(--held);
}
.body {
  display: grid;
  grid-template-columns: minmax(0, 1fr);
  gap: var(--space-3);
}
.body > * {
  margin: 0;
}
ol {
  padding: 0;
  list-style: none;
}
li {
  background: linear-gradient(var(--held) 0 0) 6px 0 / 2px 100% no-repeat;
}
li:first-child {
  background-position-y: 12px;
}
li:last-child {
  background-size: 2px 12px;
}
li:only-child {
  background: none;
}
li button {
  flex-wrap: wrap;
  row-gap: 0;
  width: 100%;
  padding-block: 3px;
  outline-offset: -2px;
  white-space: nowrap;
}
li .clip {
  order: 1;
  width: 100%;
  padding-left: 22px;
}
li button:hover .clip {
  text-decoration: underline;
}
li button::before {
  flex: none;
  width: 10px;
  height: 10px;
  margin-inline: 2px;
  border: 2px solid var(--held);
  border-radius: 50%;
  background: var(--depth-1);
  content: '';
}
li:last-child button::before {
  background: var(--held);
}
.when {
  margin-left: auto;
}
.diff {
  order: -1;
  padding: 4px var(--space-2);
  border: 1px solid var(--hairline-strong);
  border-radius: var(--radius);
  background: var(--depth-1);
  line-height: 1.5;
}
pre {
  white-space: pre-wrap;
  margin: 0;
  color: var(--danger);
}
pre.created {
  color: var(--added);
}
</style>
