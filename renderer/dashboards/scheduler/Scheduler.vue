<script setup lang="ts">
import { computed } from 'vue'
import type { Decision } from '../../../preload/contract/topics/scheduler.ts'
import { useDebugger } from '../../shared/stores/debugger.ts'
import { useNavigation } from '../../shared/stores/navigation.ts'
import { usePart } from '../../shared/stores/part.ts'
import { useTopic } from '../../shared/stores/topic.ts'
import ChartGrid from '../charts/ChartGrid.vue'
import ComponentDashboard from '../frame/ComponentDashboard.vue'
import type { Suggestion } from '../frame/suggestion.ts'
import { useInstance } from '../frame/use-instance.ts'
import ElectionPicture from '../frame/ElectionPicture.vue'
import { chosenWinner, useElection } from '../frame/use-election.ts'
import DecisionsTab from './DecisionsTab.vue'
import { charts } from './metrics.ts'
import SchedulerPicture from './SchedulerPicture.vue'
import { useDecision } from './use-decision.ts'
import { view } from './view.ts'

const debug = useDebugger()
const navigation = useNavigation()
const part = usePart('scheduler', ['decision'], 4)
const shown = useDecision(part, (): readonly Decision[] => decisions.value)
const anyElection = useElection('scheduler')
const election = computed(() => (debug.holdOf('scheduler') ? undefined : anyElection.value))
const instance = useInstance('scheduler', {
  // A decision in the route is from the log of the instance that is shown.
  worked: () => {
    if (navigation.place.on && navigation.place.path.length > 0) return undefined
    return election.value ? chosenWinner(election.value) : shown.machine
  },
})
// The log is large, and only its tab and a route that names a decision need it.
const needsLog = computed(() => navigation.place.tab === 'decisions' || navigation.place.path.length > 0)
const { value: logged } = useTopic(() => (needsLog.value ? instance.processId : undefined), 'decisions')
const { value: queues } = useTopic(() => instance.processId, 'queues')
const decisions = computed(() => logged.value ?? [])
/** The log's copy has every filter's verdict. */
const detailed = computed(() => {
  const { uid, time } = shown.decision ?? {}
  return decisions.value.find((each) => each.uid === uid && each.time === time) ?? shown.decision ?? decisions.value[0]
})
const suggestions: readonly Suggestion[] = [
  { label: 'Place three pods', command: 'kubectl create deployment spread --image=nginx --replicas=3' },
  { label: 'Request too much', command: 'kubectl set resources deployment spread --requests=cpu=64' },
]
</script>

<template>
  <ComponentDashboard :instance="instance" :tabs="view.tabs!" :suggestions="suggestions">
    <ElectionPicture v-if="election" :election="election" target="scheduler" />
    <SchedulerPicture
      v-else
      :shown="shown"
      :process-id="instance.processId"
      :queues="instance.chosen?.state === 'running' ? queues : undefined"
    />
    <template #decisions><DecisionsTab :decisions="decisions" :chosen="detailed" :queues="queues" /></template>
    <template #metrics><ChartGrid :source="instance.processId" :charts="charts" /></template>
  </ComponentDashboard>
</template>
