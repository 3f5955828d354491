<script setup lang="ts">
import { Send } from '@lucide/vue'
import { computed } from 'vue'
import type { Application, Call, CallStop, Card } from '../../../main/explain/application/application.ts'
import { placeSeenCalls } from '../../../main/explain/application/seen.ts'
import type { Snapshot } from '../../../main/explain/diagnosis/snapshot.ts'
import { openTrafficDialog } from '../../experiments/traffic/actions.ts'
import CauseText from '../../shared/design/CauseText.vue'
import DiagnosisGate from '../../objects/diagnosis/DiagnosisGate.vue'
import { isAvailable } from '../../shared/bridge/availability.ts'
import ObjectLink from '../../shared/components/ObjectLink.vue'
import ShowCallButton from '../../shared/components/ShowCallButton.vue'
import StateMark from '../../shared/design/StateMark.vue'
import { useNotice } from '../../shared/stores/notices.ts'
import SidePanel from '../canvas/SidePanel.vue'
import { seenText } from './call-text.ts'
import { trafficFor } from './call-traffic.ts'
import CallCorrection from './CallCorrection.vue'
import { failedCallKey } from '../../../main/api/machinery/call-keys.ts'

const props = defineProps<{ call: Call; application: Application; snapshot: Snapshot }>()

const cardOf = (id: string): Card | undefined => props.application.cards.find((card) => card.id === id)
const from = computed(() => cardOf(props.call.from))
const to = computed(() => cardOf(props.call.to))
const ends = computed(() => [['From', from.value] as const, ['To', to.value] as const])
const routes = computed(() =>
  (props.call.seen ? (placeSeenCalls(props.application, props.snapshot).get(props.call.id) ?? []) : [])
    .map(({ call }) => call)
    .sort((a, b) => b.lastAt - a.lastAt),
)
const callKey = computed(() => {
  const failed = props.call.stop && routes.value.find(({ failure }) => failure)
  return failed ? failedCallKey(failed.id) : routes.value[0]?.id
})
const hasLiveTraffic = computed(() => routes.value.some((route) => route.from.type === 'live-traffic'))
const traffic = computed(() =>
  isAvailable('traffic.start') && from.value && to.value
    ? trafficFor(props.call, from.value, to.value, props.snapshot)
    : undefined,
)
const places: Readonly<Record<CallStop['at'], string>> = {
  caller: 'at the caller',
  way: 'on the way',
  server: 'at the server',
}
useNotice('view', () => (props.call.stop?.reason ? [{ findingId: props.call.stop.problemId }] : []))
const mark = computed(() => {
  const { stop, seen } = props.call
  if (stop) return stop.finding?.warning ? 'pending' : 'failed'
  return seen ? 'running' : 'unknown'
})
</script>

<template>
  <SidePanel :label="`${from?.name} → ${to?.name}`">
    <div class="body">
      <p class="state">
        <StateMark :mark="mark" />
        <span v-if="call.seen">{{
          seenText(
            call.seen,
            routes.some(({ isOpen }) => isOpen),
          )
        }}</span>
        <span v-else-if="call.correction === 'added'">You added this call.</span>
        <span v-else-if="isAvailable('observe.calls')">Configured, and no recent call was seen.</span>
        <span v-else>Configured. Calls are seen only in a lab’s present.</span>
      </p>
      <p v-if="hasLiveTraffic" class="second">
        This includes live traffic{{ from?.type === 'workload' ? `, sent with the labels of ${from.name}` : '' }}.
      </p>
      <template v-if="call.stop">
        <h3>{{ call.seen ? 'It fails' : 'It would fail' }} {{ places[call.stop.at] }}</h3>
        <DiagnosisGate>
          <p v-if="call.stop.reason"><CauseText :text="call.stop.reason" /></p>
          <p v-if="call.stop.culprit" class="row">
            <span class="second">{{ call.stop.culprit.kind }}</span>
            <ObjectLink :reference="call.stop.culprit" />
          </p>
        </DiagnosisGate>
      </template>
      <dl>
        <template v-for="[title, card] in ends" :key="title">
          <dt class="second">{{ title }}</dt>
          <dd v-if="card?.reference" class="row">
            {{ card.reference.kind }} <ObjectLink :reference="card.reference" />
            <span v-if="from?.namespace && to?.namespace && from.namespace !== to.namespace" class="second">
              in {{ card.namespace }}
            </span>
          </dd>
          <dd v-else :class="{ fact: card?.type === 'external' }">{{ card?.name }}</dd>
        </template>
        <template v-for="({ service, port, protocol }, index) in call.ports" :key="index">
          <dt class="second">{{ service ? 'Through' : 'Port' }}</dt>
          <dd class="row">
            <template v-if="service">Service <ObjectLink :reference="service" /></template>
            <span v-if="port !== undefined" class="fact">{{ port }}/{{ protocol }}</span>
            <span v-else-if="!service">Not named</span>
          </dd>
        </template>
        <template v-if="call.routes.length">
          <dt class="second">{{ call.routes.length > 1 ? 'Routes' : 'Route' }}</dt>
          <dd class="fact">{{ call.routes.join(', ') }}</dd>
        </template>
      </dl>
      <template v-if="call.settings.length">
        <h3>Configured in</h3>
        <p v-for="({ object, place }, index) in call.settings" :key="index" class="row">
          {{ object.kind }} <ObjectLink :reference="object" /> <span class="second">{{ place }}</span>
        </p>
      </template>
      <p v-if="traffic || callKey" class="actions">
        <ShowCallButton v-if="callKey" :call-key="callKey" />
        <button v-if="traffic" class="button" @click="openTrafficDialog(traffic)">
          <Send :size="12" aria-hidden="true" />Send traffic…
        </button>
      </p>
      <h3>Correct the picture</h3>
      <CallCorrection :call="call" />
    </div>
  </SidePanel>
</template>

<style scoped>
.body {
  display: grid;
  grid-template-columns: minmax(0, 1fr);
  gap: 6px;
  padding: 12px 14px;
  overflow: auto;
}
h3,
dl,
.actions {
  display: flex;
  gap: 8px;
  margin-top: 10px;
}
h3 {
  font-size: var(--size-text);
}
dl {
  display: grid;
  grid-template-columns: auto minmax(0, 1fr);
  gap: 4px 12px;
}
dd {
  margin: 0;
  overflow-wrap: anywhere;
}
.row,
.state {
  display: flex;
  align-items: baseline;
  gap: 0 6px;
}
.row {
  flex-wrap: wrap;
}
</style>
