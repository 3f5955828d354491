<script setup lang="ts">
import { computed } from 'vue'
import { isAvailable } from '../../shared/bridge/availability.ts'
import EmptyState from '../../shared/design/EmptyState.vue'
import { useLab } from '../../shared/stores/lab.ts'
import ChartGrid from '../charts/ChartGrid.vue'
import ComponentDashboard from '../frame/ComponentDashboard.vue'
import type { Suggestion } from '../frame/suggestion.ts'
import { useInstance } from '../frame/use-instance.ts'
import EtcdPicture from './EtcdPicture.vue'
import KeysTab from './KeysTab.vue'
import { useMemberViews } from './member-views.ts'
import { leaderOf, memberColumns } from './members.ts'
import { charts } from './metrics.ts'
import RaftPanel from './RaftPanel.vue'
import { useThrottled } from './use-throttled.ts'
import { view } from './view.ts'

const lab = useLab()
const { views, known, roster } = useMemberViews()
const members = computed(() => memberColumns(lab.machines, views.value, roster.value))
const leader = computed(() => leaderOf(views.value.values()))
const instance = useInstance('etcd', { leader: () => [...views.value].find(([, each]) => each === leader.value)?.[0] })
const drawn = useThrottled(
  () => ({ members: members.value, known: known.value }),
  () => [
    members.value.map(({ name, view: own }) => [name, own?.raft.role, own?.raftTerm, own?.leader, own?.alarms]),
    [...known.value.values()].map(({ operations, raft }) =>
      leader.value ? operations.find(({ key }) => !key.includes('leases/'))?.index : raft.lastIndex,
    ),
  ],
)
const shown = computed(() => known.value.get(instance.chosen?.machine ?? ''))
const quorumText = computed(() => {
  const voters = roster.value.filter(({ isLearner }) => !isLearner).length
  const quorum =
    voters === 1 ? 'It is the only voting member.' : `Quorum is ${Math.floor(voters / 2) + 1} of ${voters} members.`
  if (leader.value) return `${leader.value.name} is the leader in term ${leader.value.raftTerm}. ${quorum}`
  return `No leader: writes fail, and running pods keep serving. ${voters > 1 ? quorum : ''}`
})
const suggestions: readonly Suggestion[] = [
  { label: 'Create a key', command: 'kubectl create configmap greeting' },
  { label: 'Change it', command: 'kubectl label configmap greeting seen=yes' },
  { label: 'Delete it', command: 'kubectl delete configmap greeting' },
]
</script>

<template>
  <ComponentDashboard :instance="instance" :tabs="view.tabs!" :suggestions="suggestions">
    <EmptyState
      v-if="isAvailable('observe.topic') && known.size === 0 && instance.chosen?.state === 'running'"
      title="Loading"
      busy
    />
    <EtcdPicture v-else :members="drawn.members" :known="drawn.known" :instance="instance" :quorum-text="quorumText" />
    <template #raft>
      <p class="second">
        {{ quorumText }} <span v-if="shown" class="third">etcd {{ shown.version }}</span>
      </p>
      <RaftPanel v-if="members.length > 0" :members="members" :leader="leader" />
    </template>
    <template #keys>
      <KeysTab v-if="shown" :view="shown" />
      <EmptyState v-else title="This member has not reported its keys" />
    </template>
    <template #metrics
      ><ChartGrid
        :source="instance.processId"
        :charts="charts"
        :totals="{ Revision: 'revision', Keys: 'keys', Fsyncs: 'fsyncs' }"
    /></template>
  </ComponentDashboard>
</template>
