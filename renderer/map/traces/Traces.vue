<script setup lang="ts">
import { computed, ref } from 'vue'
import type { TraceSummary } from '../../../preload/contract/observe.ts'
import { useNavigation } from '../../shared/stores/navigation.ts'
import { viewedAt } from '../../shared/bridge/past.ts'
import { useLatest } from '../../shared/bridge/stream.ts'
import BreakableText from '../../shared/design/BreakableText.vue'
import Dashboard from '../../shared/design/Dashboard.vue'
import EmptyState from '../../shared/design/EmptyState.vue'
import { counted } from '../../../main/text/number.ts'
import { requestText } from '../../shared/format/request.ts'
import { clockText, durationText } from '../../../main/text/time.ts'
import { useCommands } from '../../shared/stores/commands.ts'
import { useLab } from '../../shared/stores/lab.ts'
import { usePlayer } from '../../shared/stores/player.ts'
import { groupTraces, type TraceGroup } from './group-traces.ts'
import TraceTree from './TraceTree.vue'

const lab = useLab()
const navigation = useNavigation()
const commands = useCommands()
const player = usePlayer()
const userOnly = ref(true)
const limit = 300
const { value: traces } = useLatest('observe.traces', () => ({ limit, userOnly: userOnly.value }))
const begun = computed(() => (traces.value ?? []).filter(({ root }) => root.start <= (viewedAt.value ?? Infinity)))
const groups = computed(() => groupTraces(begun.value))
const rootId = computed(() => Number(navigation.place.path[0]) || groups.value[0]?.shown[0]?.root.id)
const command = computed(() => commands.all.find(({ rootIds }) => rootIds.includes(rootId.value ?? 0)))
/** The groups that are expanded to show their secondary requests, keyed by their first main request. */
const opened = ref<ReadonlySet<number>>(new Set())
const anchorOf = (group: TraceGroup): number => group.shown[0]!.root.id
const linesOf = (group: TraceGroup): readonly TraceSummary[] =>
  opened.value.has(anchorOf(group)) || group.secondary.some((trace) => trace.root.id === rootId.value)
    ? [...group.shown, ...group.secondary].sort((a, b) => a.root.id - b.root.id)
    : group.shown
/** Drops the client's name, which the group's heading already shows. */
const lineText = (trace: TraceSummary): string => requestText(trace.root.name.replace(/^[^ ]+: /, ''))

function toggle(group: TraceGroup): void {
  const next = new Set(opened.value)
  if (!next.delete(anchorOf(group))) next.add(anchorOf(group))
  opened.value = next
}
</script>

<template>
  <Dashboard title="Traces" sentence="Every request, reconcile and runtime call that a command caused.">
    <template #tools>
      <button
        v-if="command"
        class="button primary"
        title="Look closer at this command’s story"
        @click="player.open(command.id)"
      >
        Look closer
      </button>
      <label class="check"><input v-model="userOnly" type="checkbox" /> Only my commands</label>
    </template>
    <EmptyState v-if="!traces" title="Reading the traces" busy />
    <EmptyState v-else-if="traces.length > 0 && begun.length === 0" title="No trace is kept from before this time" />
    <EmptyState v-else-if="traces.length === 0" title="No traces yet">
      <template v-if="lab.state?.restarted">Those from before the lab’s restart are gone.</template>
      Run a command in the terminal, such as <code class="fact">kubectl create deployment web --image=nginx</code>, to
      see its path through the cluster.
    </EmptyState>
    <div v-else class="columns">
      <ul class="list" aria-label="Traces">
        <li v-for="group in groups" :key="group.key" class="group">
          <p class="heading">
            <span class="fact title">{{ group.title }}</span><span class="third fact">{{
              clockText(group.startedAt)
            }}</span>
          </p>
          <ul>
            <li v-for="trace in linesOf(group)" :key="trace.root.id">
              <button
                class="line"
                :class="{ here: trace.root.id === rootId }"
                :aria-current="trace.root.id === rootId"
                @click="navigation.go('traces', String(trace.root.id))"
              >
                <span class="fact" :title="trace.root.name"><BreakableText :text="lineText(trace)" /></span>
                <span class="third sum"
                  >{{ counted(trace.spanCount, 'span') }} · {{ durationText(trace.lastAt - trace.root.start) }}</span
                >
              </button>
            </li>
          </ul>
          <button
            v-if="group.secondary.length"
            class="secondary"
            :aria-expanded="opened.has(anchorOf(group))"
            @click="toggle(group)"
          >
            {{ opened.has(anchorOf(group)) ? 'Hide reads' : `Show ${counted(group.secondary.length, 'read')}` }}
          </button>
        </li>
      </ul>
      <TraceTree v-if="rootId" :key="rootId" :root-id="rootId" :highlight="Number(navigation.place.path[1]) || 0" />
    </div>
  </Dashboard>
</template>

<style scoped>
.columns {
  display: grid;
  flex: 1;
  grid-template-columns: minmax(220px, 21%) minmax(0, 1fr);
  gap: var(--space-3);
  min-height: 0;
}
.list {
  border: 1px solid var(--hairline);
  border-radius: var(--radius-large);
  background: var(--depth-1);
  overflow: auto;
}
.group {
  padding: 7px 0 6px;
  border-bottom: 1px solid color-mix(in srgb, var(--hairline) 60%, transparent);
}
.heading {
  display: flex;
  gap: 8px;
  align-items: baseline;
  justify-content: space-between;
  padding: 0 var(--space-3) 2px;
}
.title {
  font-weight: 600;
}
.line {
  display: flex;
  flex-direction: column;
  overflow-wrap: anywhere;
  width: 100%;
  padding: 2px var(--space-3) 2px calc(var(--space-3) + 8px);
}
.line > :first-child {
  flex: 1;
  min-width: 0;
}
.line:hover {
  background: var(--depth-hover);
}
.sum {
  flex: none;
}
.here {
  background: var(--depth-chosen);
  box-shadow: inset 2px 0 var(--accent);
}
.secondary {
  padding: 1px var(--space-3) 1px calc(var(--space-3) + 8px);
  color: var(--text-third);
}
.secondary:hover {
  color: var(--text);
}
.check {
  display: flex;
  gap: 5px;
  align-items: center;
  color: var(--text-second);
}
.check input {
  accent-color: var(--accent);
}
</style>
