<script setup lang="ts">
import { computed } from 'vue'
import { useLab } from '../../../shared/stores/lab.ts'
import { useNavigation } from '../../../shared/stores/navigation.ts'
import Bars from '../../../shared/design/Bars.vue'
import CommandHint from '../../../shared/components/CommandHint.vue'
import Dashboard from '../../../shared/design/Dashboard.vue'
import EmptyState from '../../../shared/design/EmptyState.vue'
import Panel from '../../../shared/design/Panel.vue'
import StateMark from '../../../shared/design/StateMark.vue'
import VitalRow from '../../../shared/design/VitalRow.vue'
import ComponentPods from './ComponentPods.vue'
import { apiServerMetrics, etcdMetrics } from './server-metrics.ts'
import { usePoll } from './use-poll.ts'

/** The dashboard for a real cluster's API server, or for etcd as that server reports it. */
const lab = useLab()
const isEtcd = useNavigation().place.view === 'etcd'
const { value: metrics, problem: metricsProblem } = usePoll('/metrics', isEtcd ? etcdMetrics : apiServerMetrics)
const { value: checks, problem: checksProblem } = usePoll(
  '/readyz?verbose',
  (body) =>
    [...body.matchAll(/^\[([+-])\](\S+)/gm)]
      .map(([, sign, name]) => ({ name: name!, passes: sign === '+' }))
      .filter(({ name }) => !isEtcd || name.startsWith('etcd'))
      .sort((a, b) => Number(a.passes) - Number(b.passes)),
  [200, 500],
)
const passing = computed(() =>
  checks.value?.length ? `${checks.value.filter(({ passes }) => passes).length} of ${checks.value.length} pass` : '',
)
const sentence = computed(() =>
  isEtcd
    ? 'Health and metrics as the API server reports them. Keys and members are not in the Kubernetes API.'
    : `Kubernetes ${lab.remote?.version} at ${lab.remote?.server}. Metrics are from the instance that answered.`,
)
</script>

<template>
  <Dashboard :title="isEtcd ? 'etcd' : 'API server'" :sentence="sentence">
    <VitalRow v-if="metrics?.vitals.length" :vitals="metrics.vitals" />
    <div class="columns">
      <Panel title="Readiness checks" :note="passing" fill>
        <ul v-if="checks?.length" class="checks" tabindex="0">
          <li v-for="{ name, passes } in checks" :key="name">
            <StateMark :mark="passes ? 'completed' : 'failed'" :label="passes ? 'passes' : 'fails'" :size="11" />
            <span class="fact">{{ name }}</span>
          </li>
        </ul>
        <EmptyState v-else-if="checks || checksProblem" title="No checks reported">{{ checksProblem }}</EmptyState>
        <EmptyState v-else title="Reading checks" busy />
      </Panel>
      <template v-for="(items, title) in metrics?.rankings" :key="title">
        <Panel v-if="items.length" :title="title" fill><Bars :items="items" :most="16" tabindex="0" /></Panel>
      </template>
      <Panel v-if="!metrics?.vitals.length" title="Metrics" fill>
        <EmptyState v-if="metrics || metricsProblem" title="No metrics reported">{{ metricsProblem }}</EmptyState>
        <EmptyState v-else title="Reading metrics" busy />
      </Panel>
    </div>
    <ComponentPods :component="isEtcd ? 'etcd' : 'kube-apiserver'" />
    <CommandHint command="kubectl get --raw '/readyz?verbose'" />
  </Dashboard>
</template>

<style scoped>
.columns {
  display: grid;
  flex: 1;
  grid-auto-columns: 1fr;
  grid-auto-flow: column;
  gap: var(--space-3);
  min-height: 200px;
}
.checks {
  padding: var(--space-2) var(--space-3);
  overflow-wrap: anywhere;
}
li {
  display: flex;
  align-items: baseline;
  gap: var(--space-2);
  padding: 2px 0;
}
</style>
