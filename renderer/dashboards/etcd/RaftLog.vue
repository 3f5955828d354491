<script setup lang="ts">
import { Check, Crown } from '@lucide/vue'
import { computed } from 'vue'
import { viewedAt } from '../../shared/bridge/past.ts'
import StateMark from '../../shared/design/StateMark.vue'
import { counted, shortCount } from '../../../main/text/number.ts'
import { useNavigation } from '../../shared/stores/navigation.ts'
import NodeName from '../picture/NodeName.vue'
import ShortName from '../picture/ShortName.vue'
import type { Playback } from '../picture/use-playback.ts'
import { cellOf, type LogEntry, type WriteRecord } from './log-entries.ts'
import type { LogCell, MemberRow } from './members.ts'
import { effectOf } from './write-text.ts'

/** Each member's log as a row, with one column for each entry. */
const props = defineProps<{
  members: readonly MemberRow[]
  entries: readonly LogEntry[]
  chosen: number | undefined
  /** The newest committed index, which is known only for the present. */
  committed: number | undefined
  playback: Playback
}>()
const emit = defineEmits<{ choose: [record: WriteRecord] }>()
const navigation = useNavigation()

function stateOf(member: MemberRow, entry: LogEntry): LogCell['state'] {
  const { chosen = 0, playback } = props
  const state = cellOf(entry, member.name, member.log, viewedAt.value)
  if (playback.step === undefined || entry.index < chosen || state !== 'committed') return state
  const hasLed = entry.record?.facts.members.some(({ name, isLeader }) => isLeader && name === member.name)
  if (entry.index > chosen || (!playback.reached(1) && !hasLed)) return 'missing'
  return playback.reached(2) ? state : 'uncommitted'
}
const columns = computed(() =>
  props.entries.map((entry, at) => {
    const { chosen = 0, playback, entries, members } = props
    const [folder, ...names] = entry.key.replace(/^\/(registry\/)?(services\/(?=endpoints))?/, '').split('/')
    const isFuture = playback.step !== undefined && entry.index > chosen - Number(!playback.reached(2))
    return {
      entry,
      cells: members.map((member) => stateOf(member, entry)),
      kind: folder === 'minions' ? 'nodes' : folder,
      name: names.at(-1) ?? '',
      isCommitted: entry.operation !== undefined && !isFuture,
      skipped: entry.index - (entries[at - 1]?.index ?? entry.index) - 1,
    }
  }),
)
const lastCommitted = computed(() => columns.value.findLastIndex(({ isCommitted }) => isCommitted))
/** The committed entries after the last one that is drawn. */
const laterCount = computed(() => {
  const last = props.entries[lastCommitted.value]
  return last && props.playback.step === undefined ? (props.committed ?? 0) - last.index : 0
})
const cellTexts = { committed: '', uncommitted: 'waiting', missing: 'missing', unknown: '?' } as const

function choose({ record }: LogEntry): void {
  if (record) emit('choose', record)
  else navigation.adjust({ tab: 'raft' })
}
</script>

<template>
  <div class="log" :style="{ '--members': members.length }" role="group" aria-label="Raft log" data-part="log">
    <div class="column labels" data-part="members">
      <h2 class="heading">Change log (Raft)<br /><small>oldest to newest</small></h2>
      <div v-for="member in members" :key="member.name" class="member">
        <NodeName :name="member.node" />
        <span class="role" :class="member.isFailing ? 'error' : 'second'">
          <Crown v-if="member.role === 'leader'" :size="12" />
          <StateMark v-else-if="member.isFailing" mark="failed" :size="10" />
          {{ member.role }}
        </span>
      </div>
      <span class="second" data-part="detail">Stored by</span>
      <span class="second" data-part="revision">Revision</span>
    </div>
    <div v-if="lastCommitted < 0 && columns.length > 0" class="commit"><span>commit line</span></div>
    <template v-for="({ entry, cells, kind, name, isCommitted, skipped }, at) in columns" :key="entry.index">
      <span
        v-if="skipped > 0 && entry.operation"
        class="gap third"
        :title="`${counted(skipped, 'entry', 'entries')} in between`"
        >⋯</span
      >
      <button
        class="column entry"
        :class="{ own: entry.isOwn }"
        :aria-pressed="entry.index === chosen"
        :title="`Entry ${entry.index}: ${entry.key}${entry.record ? `, from ${entry.record.facts.client}` : ''}`"
        @click="choose(entry)"
      >
        <span class="what">
          <span class="clip">{{ entry.operation ? effectOf(entry.operation) : 'proposed' }}</span>
          <b class="clip">{{ kind }}</b>
          <ShortName class="name" :name="name" />
        </span>
        <span v-for="(state, row) in cells" :key="row" class="cell" :class="state">
          <template v-if="state === 'committed'"
            ><Check :size="12" :stroke-width="3" /><span class="fact">#{{ entry.index }}</span></template
          >
          {{ cellTexts[state] }}
        </span>
        <span data-part="detail"
          >{{ cells.filter((state) => state.endsWith('committed')).length }} of {{ cells.length }}</span
        >
        <b class="fact">{{ isCommitted && entry.operation?.changedKeys ? entry.operation.revision : '–' }}</b>
      </button>
      <template v-if="at === lastCommitted">
        <button
          v-if="laterCount > 0"
          class="column entry tail"
          title="Leases renew all the time. Open the end of the log."
          @click="navigation.adjust({ tab: 'raft' })"
        >
          <span>{{ shortCount(laterCount) }} later<span class="aside">, such as leases</span></span>
          <span v-for="{ name: member, log } in members" :key="member" class="cell">{{
            log ? `to #${log.raft.lastIndex}` : '?'
          }}</span>
        </button>
        <div class="commit" data-part="commit"><span>commit line</span></div>
      </template>
    </template>
  </div>
</template>

<style scoped>
.log {
  display: flex;
  flex: 1;
  max-height: calc(160px + var(--members) * 64px);
  overflow-x: clip;
}
.column {
  --head: 52px;
  display: grid;
  grid-template: var(--head) repeat(var(--members), minmax(24px, 1fr)) 16px 18px / minmax(0, 1fr);
  align-items: center;
  gap: 3px;
  min-width: 0;
  padding: 2px;
  border: 1px solid transparent;
}
.labels {
  flex: 0 0 150px;
}
.labels .heading small {
  margin: 0;
}
.member {
  display: flex;
  flex-wrap: wrap;
  column-gap: 6px;
}
.role {
  display: flex;
  flex-basis: 100%;
  align-items: center;
  gap: 4px;
  margin-top: -4px;
  padding-left: 20px;
}
.entry {
  flex: 1;
  border-radius: var(--radius);
  color: var(--text-third);
  text-align: center;
}
.entry:hover {
  background: var(--depth-hover);
}
.own {
  color: var(--text);
}
.entry[aria-pressed='true'] {
  border-color: var(--accent);
  background: var(--depth-chosen);
  color: var(--text);
}
.tail {
  flex: 0 0 70px;
}
.what {
  display: grid;
  grid-template-columns: minmax(0, 1fr);
}
.what .name {
  justify-self: center;
  font-size: inherit;
}
.cell {
  display: flex;
  align-items: center;
  justify-content: center;
  gap: 3px;
  height: min(100%, 56px);
  border: 1px dashed var(--hairline-strong);
  border-radius: 4px;
}
.cell .fact {
  font-size: inherit;
}
.committed {
  border-style: solid;
  background: var(--depth-hover);
  color: var(--text-second);
}
.own .committed {
  border-color: var(--accent);
  background: var(--accent-quiet);
  color: var(--text);
}
[aria-pressed='true'] .committed {
  border-color: var(--accent);
  background: var(--accent);
  color: var(--on-accent);
  font-weight: 700;
}
.uncommitted {
  border-color: var(--state-pending);
  color: var(--text);
}
.gap {
  flex: 0 0 12px;
  align-self: center;
  text-align: center;
}
.commit {
  flex: 0 0 18px;
  margin-left: 2px;
  border-right: 2px solid var(--state-running);
  color: var(--added);
  font-weight: 600;
  writing-mode: vertical-rl;
}
@container picture (max-height: 230px) {
  .column {
    --head: 28px;
    gap: 2px;
  }
  .what .name,
  .aside {
    display: none;
  }
  .labels {
    flex-basis: 210px;
  }
  .role {
    flex-basis: auto;
    margin: 0;
    padding: 0;
  }
}
</style>
