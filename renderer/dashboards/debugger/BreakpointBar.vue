<script setup lang="ts">
import { ChevronDown, ChevronUp, CircleDot, Play } from '@lucide/vue'
import { computed, ref, useTemplateRef, watch } from 'vue'
import { stringify } from 'yaml'
import type { BreakpointHit } from '../../../preload/contract/debugger.ts'
import ObjectLink from '../../shared/components/ObjectLink.vue'
import { durationText } from '../../shared/format/time.ts'
import { useDebugger } from '../../shared/stores/debugger.ts'
import { openTraceOf } from '../../shared/stores/open-trace.ts'
import { useTime } from '../../shared/stores/time.ts'
import FieldChanges from './FieldChanges.vue'

/** The write at which the lab stands: its writer, its causes and its diff. */
const props = defineProps<{ hit: BreakpointHit }>()
const debug = useDebugger()
const time = useTime()
const isOpen = ref(true)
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
const chain = useTemplateRef('chain')
watch([chain, () => props.hit.id], () => chain.value?.scrollTo({ top: chain.value.scrollHeight }), { flush: 'post' })

async function removeAndContinue(): Promise<void> {
  await debug.removeBreakpoint(props.hit.breakpoint.id)
  if (time.paused) await time.toggle()
}
</script>

<template>
  <section class="hit" aria-label="Breakpoint">
    <div class="head">
      <b class="badge" :title="`Pauses when ${hit.breakpoint.title}`"
        ><CircleDot :size="14" /> Paused at a breakpoint</b
      >
      <p role="status">
        <b>{{ hit.writer }}</b> {{ hit.type }} {{ hit.object.kind }} <ObjectLink :reference="hit.object" />
      </p>
      <button class="button" @click="removeAndContinue">Remove and continue</button>
      <button class="button primary" @click="time.toggle()"><Play :size="11" fill="currentColor" /> Continue</button>
      <button class="icon-button" aria-label="Causes and diff" :aria-expanded="isOpen" @click="isOpen = !isOpen">
        <component :is="isOpen ? ChevronUp : ChevronDown" :size="15" />
      </button>
    </div>
    <div v-if="isOpen" class="body">
      <ol ref="chain" aria-label="Chain of causes">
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
      <div class="diff" role="group" aria-label="Diff" tabindex="0">
        <pre v-if="whole" class="fact selectable" :class="hit.type">{{ whole }}</pre>
        <FieldChanges v-else-if="changes.length > 0" :changes="changes" />
        <p v-else class="second">Only its resourceVersion or managedFields changed.</p>
      </div>
    </div>
  </section>
</template>

<style scoped>
.hit {
  flex: none;
  padding: 4px var(--space-3);
  border-bottom: 1px solid var(--held);
  background: var(--held-quiet);
}
.head,
.badge,
li button {
  display: flex;
  align-items: center;
  gap: var(--space-2);
}
.badge {
  flex: none;
  color: var(--held);
}
.head p {
  flex: 1;
  min-width: 0;
}
.body {
  display: grid;
  grid-template-columns: minmax(0, 6fr) minmax(0, 5fr);
  gap: var(--space-4);
  padding-block: 4px;
  font-size: var(--size-2);
}
.body > * {
  max-height: max(96px, 17vh);
  margin: 0;
  overflow: auto;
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
  width: 100%;
  height: 24px;
  outline-offset: -2px;
  white-space: nowrap;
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
  padding: 4px var(--space-2);
  border: 1px solid var(--hairline-strong);
  border-radius: var(--radius);
  background: var(--depth-1);
  line-height: 1.5;
}
pre {
  margin: 0;
  color: var(--danger);
}
pre.created {
  color: var(--added);
}
</style>
