<script setup lang="ts">
import { Check, Crown } from '@lucide/vue'
import { computed } from 'vue'
import type { EtcdView } from '../../../preload/contract/topics/etcd.ts'
import StateMark from '../../shared/design/StateMark.vue'
import { shortCount } from '../../shared/format/number.ts'
import NodeName from '../picture/NodeName.vue'
import type { Playback } from '../picture/use-playback.ts'
import { effectOf, type LogEntry } from './log-entries.ts'
import { logCell, roleOf, type LogCell, type MemberColumn } from './members.ts'

/** Each member's log as a row, with one column for each entry. */
const props = defineProps<{
  members: readonly MemberColumn[]
  /** By node, including the last state of stopped members. */
  known: ReadonlyMap<string, EtcdView>
  entries: readonly LogEntry[]
  chosen: number | undefined
  playback: Playback
}>()
defineEmits<{ choose: [entry: LogEntry] }>()

function cellOf(member: MemberColumn, { index }: LogEntry): LogCell['state'] {
  const { state } = logCell(props.known.get(member.machine?.name ?? ''), index)
  if (props.playback.step === undefined || index < props.chosen! || state !== 'committed') return state
  if (index > props.chosen! || (!props.playback.reached(1) && roleOf(member) !== 'leader')) return 'missing'
  return props.playback.reached(2) ? state : 'uncommitted'
}
const columns = computed(() =>
  props.entries.map((entry) => {
    const cells = props.members.map((member) => cellOf(member, entry))
    const parts = entry.key.replace(/^\/(registry\/)?(services\/(?=endpoints))?/, '').split('/')
    const isFuture =
      props.playback.step !== undefined && entry.index > props.chosen! - Number(!props.playback.reached(2))
    return {
      entry,
      cells,
      kind: parts[0] === 'minions' ? 'nodes' : parts[0],
      name: parts.length > 1 ? parts.at(-1) : '',
      isCommitted: entry.isCommitted && !isFuture,
    }
  }),
)
const lastCommitted = computed(() => columns.value.findLastIndex(({ isCommitted }) => isCommitted))
const cellTexts = { committed: '', uncommitted: 'waiting', missing: 'missing', unknown: '?' } as const
</script>

<template>
  <div class="log" :style="{ '--members': members.length }" role="group" aria-label="Raft log" data-part="log">
    <div class="column labels" data-part="members">
      <h2 class="heading">Change log (Raft)<br /><small>oldest to newest</small></h2>
      <div v-for="member in members" :key="member.name" class="member">
        <NodeName :name="member.machine?.name ?? member.name" />
        <span class="small role" :class="member.view?.leader ? 'second' : 'error'">
          <Crown v-if="roleOf(member) === 'leader'" :size="12" />
          <StateMark v-else-if="!member.view?.leader" mark="failed" :size="10" />
          {{ roleOf(member) }}
        </span>
      </div>
      <span class="small second">Stored by</span>
      <span class="small second" data-part="revision">Revision</span>
    </div>
    <div v-if="lastCommitted < 0 && columns.length > 0" class="commit small"><span>commit line</span></div>
    <template v-for="({ entry, cells, kind, name, isCommitted }, at) in columns" :key="at">
      <span v-if="entry.skipped" class="gap small third">⋯<br />{{ shortCount(entry.skipped) }}<br />more</span>
      <button
        class="column entry"
        :class="{ own: entry.operation?.command }"
        :aria-pressed="entry.index === chosen"
        :title="`Entry ${entry.index}: ${entry.key}`"
        @click="$emit('choose', entry)"
      >
        <span class="what small">
          <span class="clip">{{
            entry.operation ? effectOf(entry.operation) : isCommitted ? 'internal' : 'proposed'
          }}</span>
          <b class="clip">{{ kind }}</b>
          <span class="clip name">{{ name }}</span>
        </span>
        <span v-for="(state, row) in cells" :key="row" class="cell small" :class="state">
          <template v-if="state === 'committed'"
            ><Check :size="12" :stroke-width="3" /><span class="fact">#{{ entry.index }}</span></template
          >
          {{ cellTexts[state] }}
        </span>
        <span class="small"
          >{{ cells.filter((state) => state.endsWith('committed')).length }} of {{ cells.length }}</span
        >
        <b class="fact">{{ (isCommitted && entry.operation?.revision) || '–' }}</b>
      </button>
      <div v-if="at === lastCommitted" class="commit small" data-anchor="commit" data-part="commit">
        <span>commit line</span>
      </div>
    </template>
  </div>
</template>

<style scoped>
.log {
  display: flex;
  flex: 1;
  max-height: calc(150px + var(--members) * 64px);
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
  flex: 0 0 130px;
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
.what {
  display: grid;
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
  flex: 0 0 36px;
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
  .name {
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
