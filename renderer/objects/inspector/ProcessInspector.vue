<script setup lang="ts">
import { computed, ref } from 'vue'
import { nodeReference } from '../../../main/explain/objects/object.ts'
import { componentDeclarations, viewOfComponent } from '../../../preload/contract/components.ts'
import { capitalized } from '../../../preload/contract/letter-case.ts'
import LogTab from '../../dashboards/health/LogTab.vue'
import { useComponents } from '../../shared/stores/components.ts'
import { useActivity } from '../../shared/stores/activity.ts'
import { useLab } from '../../shared/stores/lab.ts'
import { useNavigation } from '../../shared/stores/navigation.ts'
import { useTime } from '../../shared/stores/time.ts'
import { useFaults } from '../../shared/stores/faults.ts'
import { isAvailable } from '../../shared/bridge/availability.ts'
import Sparkline from '../../shared/design/Sparkline.vue'
import StateMark from '../../shared/design/StateMark.vue'
import { rateText } from '../../../main/text/number.ts'
import { ageText } from '../../../main/text/time.ts'
import JournalView from './JournalView.vue'
import ObjectLink from '../../shared/components/ObjectLink.vue'
import { processDescription } from './process-facts.ts'
import TabRow from '../../shared/design/TabRow.vue'
import TopicView from './TopicView.vue'

/** The inspector for a cluster process: its role, message rate, journal and topics. */
const props = defineProps<{ processId: string }>()
const components = useComponents()
const lab = useLab()
const navigation = useNavigation()
const activity = useActivity()
const time = useTime()
const faults = useFaults()

const name = computed(() => props.processId.split('@')[0]!)
const machine = computed(() => props.processId.slice(props.processId.indexOf('@') + 1))
const process = computed(() => lab.process(props.processId))
const known = computed(() => components.ofProcess(props.processId))
const failure = computed(() => (known.value?.instance.state === 'running' ? undefined : known.value?.instance.summary))
const pastState = computed(() => {
  const state = failure.value ?? (process.value || known.value ? 'running' : 'not running')
  return capitalized(state)
})
const description = computed(() =>
  known.value ? componentDeclarations[known.value.component].purpose : processDescription(name.value),
)
const tab = ref('Overview')
const tabs = computed(() => ['Overview', 'Log', ...(process.value?.topics.length ? ['State'] : [])])

function openDashboard(): void {
  const { component, instance } = known.value!
  navigation.open({ view: viewOfComponent(component), path: [], on: instance.name })
}
</script>

<template>
  <header class="head">
    <p class="label">process on {{ machine }}</p>
    <h1 class="fact">{{ name }}</h1>
    <p class="state">
      <StateMark :mark="(process || known) && !failure ? 'running' : 'failed'" :size="12" />
      <span v-if="!isAvailable('observe.journal')"
        >{{ pastState }} at this time. Its log and state are not on the timeline.</span
      >
      <span v-else-if="failure">{{ capitalized(failure) }}.</span>
      <span v-else-if="process"
        >Running for {{ ageText(time.now - process.startedAt) }}, {{ rateText(activity.rate(processId)) }} messages a
        second.</span
      >
      <span v-else-if="known">{{ known.instance.summary === 'starting' ? 'Starting' : 'Running' }}.</span>
      <span v-else>Not running.</span>
    </p>
  </header>
  <TabRow v-if="isAvailable('observe.journal')" v-model="tab" :tabs="tabs" label="About this process" />
  <div v-if="isAvailable('observe.journal')" class="body">
    <div v-if="tab === 'Overview'" class="overview">
      <p v-if="description" class="second">{{ description }}</p>
      <div class="graph"><Sparkline :values="activity.history(processId)" colour="var(--accent)" /></div>
      <p class="third">messages in and out, last 40 seconds</p>
      <p><span class="third">runs on </span><ObjectLink :reference="nodeReference(machine)" /></p>
      <div class="actions">
        <button v-if="known" class="button" title="Its dashboard" @click="openDashboard">Look closer</button>
        <button
          v-if="process"
          class="button danger"
          title="Like kill -9. systemd or the kubelet restarts it."
          @click="faults.kill(processId)"
        >
          Kill process
        </button>
      </div>
    </div>
    <LogTab v-else-if="tab === 'Log' && known" v-bind="known" class="log" />
    <JournalView v-else-if="tab === 'Log'" :process-id="processId" />
    <template v-else
      ><TopicView v-for="topic in process?.topics ?? []" :key="topic" :process-id="processId" :topic="topic"
    /></template>
  </div>
</template>

<style scoped>
.head {
  flex: none;
  padding: 11px var(--space-4) 10px;
}
h1 {
  font-size: var(--size-lead);
}
.label {
  min-height: 18px;
}
.state {
  display: flex;
  align-items: center;
  gap: 8px;
  margin-top: 7px;
}
.body {
  display: flex;
  flex: 1;
  flex-direction: column;
  min-height: 0;
  overflow: auto;
}
.overview {
  display: grid;
  gap: var(--space-2);
  padding: var(--space-3) var(--space-4);
}
.log {
  padding: var(--space-3) var(--space-4);
}
.graph {
  height: 56px;
  border: 1px solid var(--hairline);
  border-radius: var(--radius);
  overflow: hidden;
}
.actions {
  display: flex;
  gap: var(--space-2);
  margin-top: var(--space-2);
}
</style>
