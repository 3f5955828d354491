<script setup lang="ts">
import { computed, ref } from 'vue'
import { pastInabilities, type InstanceSummary } from '../../../preload/contract/component-health.ts'
import { componentDeclarations, type ComponentName } from '../../../preload/contract/components.ts'
import CauseText from '../../shared/design/CauseText.vue'
import { useChangeSearches } from '../../objects/diagnosis/change-searches.ts'
import CheckedList from '../../objects/diagnosis/CheckedList.vue'
import FindingFix from '../../objects/diagnosis/FindingFix.vue'
import FindingHistory from '../../objects/diagnosis/FindingHistory.vue'
import DiagnosisGate from '../../objects/diagnosis/DiagnosisGate.vue'
import SuspectList from '../../objects/diagnosis/SuspectList.vue'
import { call } from '../../shared/bridge/bridge.ts'
import { isPast } from '../../shared/bridge/past.ts'
import { useLatest } from '../../shared/bridge/stream.ts'
import CommandHint from '../../shared/components/CommandHint.vue'
import DashboardLink from '../../shared/components/DashboardLink.vue'
import StateMark from '../../shared/design/StateMark.vue'
import { code, unmarked } from '../../../main/text/marked-text.ts'
import { ageText, clockText } from '../../../main/text/time.ts'
import { useComponents, type ComponentInstance } from '../../shared/stores/components.ts'
import { useLab } from '../../shared/stores/lab.ts'
import { useNavigation } from '../../shared/stores/navigation.ts'
import { useNotice } from '../../shared/stores/notices.ts'
import { useTime } from '../../shared/stores/time.ts'
import { useToasts } from '../../shared/stores/toasts.ts'
import { findingId } from '../../../main/explain/diagnosis/brief.ts'
import { impactOf } from '../../../main/explain/objects/outage.ts'
import { asSentence } from '../../../preload/contract/letter-case.ts'

/** Why an instance does not work, and what follows from that. `brief` leaves a tab more room. */
const props = defineProps<{
  component: ComponentName
  instance: ComponentInstance
  brief?: boolean
  holdsLease?: boolean
}>()
const components = useComponents()
const lab = useLab()
const navigation = useNavigation()
const searches = useChangeSearches()
const time = useTime()
const toasts = useToasts()

const key = computed(() => ({ component: props.component, name: props.instance.name }))
const { value: latest } = useLatest('observe.instance', () => (isPast.value ? undefined : { ...key.value, tail: 12 }))
const report = computed(() => (isPast.value ? components.pastReportOf(key.value) : latest.value))
const fault = computed(() => report.value?.fault)
useNotice('view', () => (fault.value?.cause ? [{ findingId: findingId(fault.value) }] : []))
/** Closed at first, so that the picture keeps its room. */
const isOpen = ref(false)
const hasDetails = computed(
  () => !!(fault.value?.consequence || fault.value?.suspects?.length || fault.value?.checked || fault.value?.history),
)
const pastForms: Partial<Record<InstanceSummary, string>> = pastInabilities
const headline = computed(() => {
  const { summary, processId } = props.instance
  const name = props.component === 'runtime' ? processId.split('@')[0] : componentDeclarations[props.component].process
  const past = pastForms[summary]
  if (past) return `${name} ${isPast.value ? past : summary}`
  return `${name} ${isPast.value ? 'was' : 'is'} ${summary}`
})
const lines = computed(() => {
  const all = (report.value?.log ?? []).filter((line) => !isPast.value || line.time <= time.now)
  // systemd's own lines follow the error on which a service exits.
  const end = fault.value?.code === 'exits' ? all.findLastIndex(({ level }) => level === 'error') + 1 : 0
  return all.slice(0, end || undefined).slice(-2)
})
const isNodeOff = computed(() => lab.machines.find(({ name }) => name === props.instance.machine)?.poweredOn === false)
/** A leader that still reaches the API server renews its Lease, so no standby takes over. */
const keepsLease = computed(
  () => props.holdsLease && props.instance.state === 'degraded' && props.instance.extent !== 'stale',
)
const impact = computed(() =>
  impactOf(props.component, props.instance, {
    extent: fault.value?.extent,
    hasWorkingReplica:
      !keepsLease.value && components.instancesOf(props.component).some(({ state }) => state === 'running'),
    isNodeOff: isNodeOff.value,
  }),
)

function powerOn(): void {
  const { machine } = props.instance
  call('faults.powerOn', { machine }).catch((error: unknown) => toasts.failure(`${machine} was not powered on`, error))
}
</script>

<template>
  <section v-if="fault" class="failure" aria-label="Failure" data-part="failure">
    <div class="what">
      <header>
        <h2 aria-live="polite"><StateMark mark="failed" :size="12" />{{ headline }}</h2>
        <span class="second"
          >since {{ clockText(fault.since) }} ({{ ageText(Math.max(0, time.now - fault.since)) }})</span
        >
        <template v-if="fault.cause">
          <button v-if="isNodeOff && !isPast" class="link" @click="powerOn">Power on {{ instance.machine }}</button>
          <DashboardLink v-else-if="fault.dependency" :to="fault.dependency" />
          <button v-if="hasDetails" class="link" :aria-expanded="isOpen" @click="isOpen = !isOpen">Look closer</button>
        </template>
      </header>
      <template v-if="fault.cause">
        <p class="cause selectable"><CauseText :text="fault.cause" /></p>
        <div v-if="hasDetails && isOpen" class="details">
          <p v-if="fault.consequence" class="consequence selectable"><CauseText :text="fault.consequence" /></p>
          <p v-if="fault.error" class="consequence selectable"><CauseText :text="code(fault.error)" /></p>
          <SuspectList v-if="fault.suspects?.length" :suspects="fault.suspects" />
          <CheckedList
            v-if="fault.checked && searches.proven(fault).checked"
            :checked="fault.checked"
            :has-suspect="!!fault.suspects?.length"
          />
          <FindingHistory v-if="fault.history" :history="fault.history" />
          <FindingFix v-if="fault.history?.change?.undo" :finding="fault" />
        </div>
        <CommandHint
          v-if="!brief"
          :command="fault.next.command"
          wrap
          role="group"
          :aria-label="unmarked(fault.next.purpose)"
          class="command"
        />
      </template>
      <DiagnosisGate v-else />
    </div>
    <div v-if="fault.cause && !brief && lines.length" class="log">
      <h3>
        {{ isPast ? 'Log lines when this was found' : 'Last log lines' }}
        <button v-if="!isPast" class="link" @click="navigation.adjust({ tab: 'log' })">Show all</button>
      </h3>
      <p v-for="(line, index) in lines" :key="index" class="fact second selectable" :title="line.text">
        <span class="third">{{ clockText(line.time) }}</span> {{ line.text }}
      </p>
    </div>
    <dl v-if="!brief" class="impact" data-part="explanation">
      <div>
        <dt class="stops">What stops</dt>
        <dd>{{ asSentence(impact[0]) }}</dd>
      </div>
      <div>
        <dt>What keeps working</dt>
        <dd>{{ asSentence(impact[1]) }}</dd>
      </div>
    </dl>
  </section>
  <p v-else-if="isPast" class="second" role="note">{{ headline }}. Its diagnosis at this time was not recorded.</p>
</template>

<style scoped>
.failure {
  display: flex;
  flex: none;
  gap: 4px var(--space-3);
  padding: 6px var(--space-3);
  border: 1px solid color-mix(in srgb, var(--danger) 55%, transparent);
  border-radius: var(--radius-large);
  background: color-mix(in srgb, var(--danger) 5%, var(--depth-2));
  line-height: 15px;
}
.what {
  display: flex;
  flex: 1;
  flex-direction: column;
  justify-content: space-between;
  gap: 3px;
  min-width: 0;
}
header {
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  gap: 0 var(--space-2);
}
header button:first-of-type {
  margin-left: auto;
}
h2 {
  display: flex;
  align-items: center;
  gap: 6px;
  color: var(--danger);
  line-height: 18px;
}
.cause {
  line-height: 17px;
}
.details {
  display: grid;
  gap: var(--space-2);
  max-height: 40vh;
  padding: var(--space-1) 0;
  overflow: auto;
  line-height: 1.4;
}
.what .command {
  padding-left: 6px;
  border-radius: var(--radius);
  background: var(--depth-0);
  color: var(--text);
}
.link {
  color: var(--accent-text);
  font-weight: 400;
}
.link:hover {
  text-decoration: underline;
}
.log,
.impact {
  display: flex;
  flex: 0 0 26%;
  flex-direction: column;
  gap: 4px;
  min-width: 0;
  padding-left: var(--space-3);
  border-left: 1px solid var(--hairline-strong);
}
.impact {
  flex-basis: 19%;
}
h3,
dt {
  font-size: var(--size-text);
  font-weight: 600;
}
h3 {
  display: flex;
  justify-content: space-between;
  gap: var(--space-2);
}
.log p {
  display: -webkit-box;
  -webkit-box-orient: vertical;
  -webkit-line-clamp: 2;
  overflow: hidden;
  line-height: 15px;
  overflow-wrap: anywhere;
}
.log p:last-child {
  -webkit-line-clamp: 3;
}
dd {
  color: var(--text-second);
}
.stops {
  color: var(--danger);
}
@container main (max-width: 900px) {
  .failure {
    flex-wrap: wrap;
  }
  .impact {
    flex-basis: 30%;
  }
  .log {
    flex: 0 0 100%;
    flex-direction: row;
    order: 1;
    gap: var(--space-2);
    padding: 0;
    border: 0;
  }
  h3 {
    flex: none;
  }
  .log p:not(:last-child) {
    display: none;
  }
  .log p:last-child {
    -webkit-line-clamp: 1;
  }
}
</style>
