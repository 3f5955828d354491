<script setup lang="ts">
import { computed } from 'vue'
import type { SeenCall } from '../../../preload/contract/evidence.ts'
import { attemptText, decisiveAttempt } from '../../../preload/contract/network-wording.ts'
import { machineOf } from '../../../preload/contract/process-id.ts'
import { objectKey } from '../../../main/api/machinery/component-record.ts'
import { clockText } from '../../../main/text/time.ts'
import { connectionStory } from '../../dashboards/kube-proxy/proxy-story.ts'
import { viewOfComponent } from '../../../preload/contract/components.ts'
import { useNavigation } from '../../shared/stores/navigation.ts'
import { useRecords, type RecordOf } from '../../shared/stores/part.ts'

/** The steps of the last connection on a route, from the history. It leaves out those that only repeat one. */
const props = defineProps<{ call: SeenCall }>()
const navigation = useNavigation()

const podOf = (end: SeenCall['from' | 'to']): string | undefined => {
  const pod = end.type === 'pod' ? end.pod : end.type === 'entry' ? end.proxy.pod : undefined
  return pod && `${pod.namespace}/${pod.name}`
}
const client = computed(() => podOf(props.call.from))
const subject = computed(() => {
  const { to, service } = props.call
  const pod = client.value ?? (service ? undefined : podOf(to))
  if (pod) return objectKey('Pod', pod)
  return service && objectKey('Service', `${service.namespace}/${service.name}`)
})
const list = useRecords(() =>
  subject.value === undefined
    ? undefined
    : { kinds: ['connection', 'lookup'] as const, subject: { type: 'object', key: subject.value }, limit: 100 },
)

function isOnRoute(record: RecordOf<'connection' | 'lookup'>): boolean {
  const { from, to, dialed } = props.call
  const { pod } = record.facts.client
  if (client.value ? pod !== client.value : (pod !== undefined) !== (from.type === 'live-traffic')) return false
  if (record.kind === 'lookup') return to.type === 'name' && !dialed && record.facts.name === to.name
  if (record.facts.isQuery) return false
  const isDialed =
    dialed !== undefined && record.facts.dialed.replace(/[[\]]/g, '') === `${dialed.address}:${dialed.port}`
  return isDialed || (!dialed && podOf(to) !== undefined && record.facts.destination?.owner?.pod === podOf(to))
}

const record = computed(() => list.records.findLast(isOnRoute))
const steps = computed(() => {
  const shown = record.value
  if (shown?.kind !== 'lookup') return shown ? connectionStory(shown.facts).steps : []
  const attempt = decisiveAttempt(shown.facts)
  return [`It looked up ${shown.facts.name}.`, ...(attempt ? [attemptText(attempt)] : [])]
})

function open({ kind, process }: RecordOf<'connection' | 'lookup'>): void {
  const view = viewOfComponent(kind === 'lookup' ? 'dns' : 'kube-proxy')
  const place = { view, path: kind === 'lookup' ? [] : [machineOf(process)] }
  navigation.open(place)
  navigation.replace(place, { follow: subject.value })
}
</script>

<template>
  <template v-if="record">
    <ol>
      <li v-for="(step, index) in steps" :key="index">{{ step }}</li>
    </ol>
    <p class="second">Recorded at {{ clockText(record.time) }}. Repeats with the same outcome are not recorded.</p>
    <button class="button" @click="open(record)">Show in {{ record.kind === 'lookup' ? 'DNS' : 'kube-proxy' }}</button>
  </template>
  <p v-else-if="subject === undefined || !list.isLoading" class="second">The history has no connection of this line.</p>
</template>

<style scoped>
ol {
  display: grid;
  gap: 4px;
  margin: 0;
  padding-left: 20px;
  list-style: decimal;
  overflow-wrap: anywhere;
}
button {
  justify-self: start;
}
</style>
