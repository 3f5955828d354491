<script setup lang="ts">
import { computed } from 'vue'
import type { EtcdView } from '../../../preload/contract/topics/etcd.ts'
import CommandHint from '../../shared/components/CommandHint.vue'
import type { DataColumn } from '../../shared/design/data-table.ts'
import DataTable from '../../shared/design/DataTable.vue'
import FittedName from '../../shared/design/FittedName.vue'
import Panel from '../../shared/design/Panel.vue'
import StateMark from '../../shared/design/StateMark.vue'
import { clockText } from '../../../main/text/time.ts'
import MemberCard from './MemberCard.vue'
import { logRows, messageRows, type MemberColumn, type MessageRow } from './members.ts'

const props = defineProps<{ members: readonly MemberColumn[]; leader: EtcdView | undefined }>()
const rows = computed(() => logRows(props.members, 8))
const feeds = computed(() => [
  {
    title: 'Votes',
    rows: messageRows(props.members, 'elections'),
    empty: 'None yet. Stop the leader to see an election.',
  },
  { title: 'Appends', rows: messageRows(props.members, 'appends'), empty: 'None yet.' },
])
const columns: readonly DataColumn<MessageRow>[] = [
  { title: 'Time', text: (row) => clockText(row.time), tone: () => 'quiet' },
  { title: 'From', text: (row) => row.from },
  { title: 'To', text: (row) => row.to },
  { title: 'Term', text: (row) => String(row.term), sort: (row) => row.term, align: 'right' },
  { title: 'Message', text: (row) => row.text.replace(/, last index.*/, ''), grows: true },
]
</script>

<template>
  <div class="members">
    <MemberCard v-for="member in members" :key="member.id" :member="member" :all="members" :leader="leader" />
  </div>
  <Panel class="logs" title="Raft logs" note="Newest first. An entry is committed once a quorum has stored it.">
    <table>
      <thead>
        <tr class="third">
          <th class="index" scope="col">Index</th>
          <th v-for="member in members" :key="member.id" class="clip" scope="col">{{ member.name }}</th>
        </tr>
      </thead>
      <tbody class="fact">
        <tr
          v-for="(row, position) in rows"
          :key="row.index"
          :class="{ gap: position > 0 && rows[position - 1]!.index > row.index + 1 }"
        >
          <th class="third" scope="row">{{ row.index }}</th>
          <td v-for="(cell, at) in row.cells" :key="at">
            <div :class="cell.state" :title="`${cell.text} (${cell.state})`">
              <StateMark
                v-if="cell.state.endsWith('committed')"
                :mark="cell.state === 'committed' ? 'completed' : 'pending'"
                :label="cell.state"
                :size="12"
              />
              <span v-if="cell.term" class="third">term {{ cell.term }}</span>
              <FittedName :name="cell.text" />
            </div>
          </td>
        </tr>
      </tbody>
    </table>
  </Panel>
  <div v-if="members.length > 1" class="feeds">
    <Panel v-for="feed in feeds" :key="feed.title" :title="feed.title" note="Messages sent, newest first" fill>
      <DataTable
        v-if="feed.rows.length > 0"
        :label="feed.title"
        :columns="columns"
        :rows="feed.rows"
        :row-key="(row) => row.key"
      />
      <p v-else class="third empty">{{ feed.empty }}</p>
    </Panel>
  </div>
  <p v-else class="second">A single member has no peers. Create a lab from the ha preset to watch elections.</p>
  <CommandHint command="etcdctl endpoint status --cluster" />
</template>

<style scoped>
.members,
.feeds {
  display: grid;
  flex: none;
  grid-template-columns: repeat(auto-fit, minmax(230px, 1fr));
  gap: var(--space-3);
}
.feeds {
  grid-auto-rows: 240px;
  grid-template-columns: repeat(auto-fit, minmax(min(100%, 600px), 1fr));
}
.logs {
  flex: none;
}
table {
  width: 100%;
  border-collapse: collapse;
  table-layout: fixed;
}
th,
td {
  padding: 2px var(--space-3);
  font-weight: 400;
  text-align: left;
  white-space: nowrap;
}
.index {
  width: 76px;
}
td div {
  display: flex;
  align-items: center;
  gap: var(--space-2);
}
.gap {
  border-top: 1px dashed var(--hairline-strong);
}
.missing,
.unknown {
  color: var(--text-third);
}
.uncommitted {
  color: var(--warning);
}
.empty {
  padding: var(--space-3);
}
</style>
