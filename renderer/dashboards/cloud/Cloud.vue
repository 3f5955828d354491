<script setup lang="ts">
import { computed } from 'vue'
import { machineOf } from '../../../preload/contract/process-id.ts'
import CommandHint from '../../shared/components/CommandHint.vue'
import { useLab } from '../../shared/stores/lab.ts'
import { usePart } from '../../shared/stores/part.ts'
import { useTopic } from '../../shared/stores/topic.ts'
import ChartGrid from '../charts/ChartGrid.vue'
import { gaugeChart, outcomeChart } from '../charts/series.ts'
import ComponentDashboard from '../frame/ComponentDashboard.vue'
import type { Suggestion } from '../frame/suggestion.ts'
import { useInstance } from '../frame/use-instance.ts'
import ElectionPicture from '../frame/ElectionPicture.vue'
import { chosenWinner, useElection } from '../frame/use-election.ts'
import { mainCall } from './call-text.ts'
import CloudPicture from './CloudPicture.vue'
import InstanceTable from './InstanceTable.vue'
import LoadBalancerTable from './LoadBalancerTable.vue'
import RouteTable from './RouteTable.vue'
import TargetTable from './TargetTable.vue'
import { tabs } from './view.ts'

const lab = useLab()
const part = usePart('cloud', ['cloud-call'])
const election = useElection('cloud')
const instance = useInstance('cloud', {
  worked() {
    if (election.value) return chosenWinner(election.value)
    const call = mainCall(part.focus)
    return call && machineOf(call.process)
  },
})
const provider = computed(() => lab.named('cloud-provider')[0]?.id)
const { value: view, state } = useTopic(() => provider.value, 'cloud')

const suggestions: readonly Suggestion[] = [
  { label: 'Get a load balancer', command: 'kubectl create service loadbalancer shop --tcp=80' },
  { label: 'Release it', command: 'kubectl delete service shop' },
  { label: 'See the nodes’ zones', command: 'kubectl get nodes -L topology.kubernetes.io/zone' },
]
const charts = [
  outcomeChart('Provider calls', 'calls', 'failed'),
  gaugeChart('Resources', { instances: 'instances', 'load balancers': 'loadBalancers' }),
]
</script>

<template>
  <ComponentDashboard
    :instance="instance"
    :tabs="instance.chosen || provider ? tabs : []"
    :suggestions="suggestions"
    :object-tabs="view ? ['balancers', 'instances', 'routes'] : []"
  >
    <ElectionPicture v-if="election" :election="election" />
    <CloudPicture
      v-else
      :cloud="view"
      :part="part"
      :manager="instance.chosen"
      :is-cloud-last-known="state === 'last-known'"
      :has-provider="!!provider"
    />
    <template #absent
      ><CloudPicture :cloud="view" :part="part" :manager="undefined" :has-provider="!!provider"
    /></template>
    <template v-if="view" #balancers>
      <LoadBalancerTable class="list" :view="view" />
      <p v-if="view.loadBalancers.length > 0" class="second">
        A load balancer counts only connections from outside the cluster. Calls from pods and nodes do not pass it,
        because kube-proxy’s rules send them straight to a pod.
      </p>
      <TargetTable class="list" :view="view" />
      <CommandHint command="kubectl get services -A --field-selector spec.type=LoadBalancer" />
    </template>
    <template v-if="view" #instances><InstanceTable class="list" :view="view" /></template>
    <template v-if="view" #routes><RouteTable class="list" :view="view" /></template>
    <template #metrics
      ><ChartGrid :source="provider" :charts="charts" :totals="{ Requests: 'calls', Failed: 'failed' }"
    /></template>
  </ComponentDashboard>
</template>

<style scoped>
.list {
  flex: 1;
  min-height: 150px;
}
</style>
