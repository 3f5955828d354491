<script setup lang="ts">
import { computed, ref, shallowRef, watch } from 'vue'
import type { PacketRequest, PacketTrace } from '../../../preload/contract/packet.ts'
import type { ApiObject } from '../../../main/explain/objects/object.ts'
import { useCluster } from '../../shared/stores/cluster.ts'
import { useNavigation } from '../../shared/stores/navigation.ts'
import { useTime } from '../../shared/stores/time.ts'
import { call } from '../../shared/bridge/bridge.ts'
import CommandHint from '../../shared/components/CommandHint.vue'
import CallPicture from '../../shared/components/storyboard/CallPicture.vue'
import DiagnosisGate from '../../objects/diagnosis/DiagnosisGate.vue'
import EmptyState from '../../shared/design/EmptyState.vue'
import Panel from '../../shared/design/Panel.vue'
import StateMark from '../../shared/design/StateMark.vue'
import CauseText from '../../shared/design/CauseText.vue'
import { packetCommand, packetSources } from './packet-request.ts'

/** Traces a packet from a pod or node to a name and port, and draws the rules on its path. The packet is not sent. */
const props = defineProps<{ services: readonly ApiObject[] }>()
const cluster = useCluster()
const navigation = useNavigation()
const time = useTime()

/** Limits only the suggestions: any name can be typed. */
const suggestionsMax = 300
const from = ref('')
const name = ref('')
const port = ref('')
const protocol = ref<'tcp' | 'udp'>('tcp')
const trace = shallowRef<PacketTrace>()
const failure = ref('')
const lastRequest = shallowRef<PacketRequest>()
const busy = ref(false)

const sources = computed(() => packetSources(cluster.nodes, cluster.pods))
const source = computed(() => sources.value.find(({ label }) => label === from.value.trim()))
const names = computed(() =>
  props.services.slice(0, suggestionsMax).map(({ metadata }) => `${metadata.name}.${metadata.namespace ?? ''}`),
)
const request = computed<PacketRequest | undefined>(() => {
  const number = Number(port.value)
  if (
    !source.value ||
    !/^[A-Za-z0-9_.:-]+$/.test(name.value.trim()) ||
    !Number.isInteger(number) ||
    number < 1 ||
    number > 65_535
  )
    return undefined
  const { machine, pod } = source.value
  return { machine, ...(pod !== undefined && { pod }), name: name.value.trim(), port: number, protocol: protocol.value }
})

/** Takes the destination from the route, which the Service table's Trace button sets. */
watch(
  () => navigation.place.path,
  (path) => {
    const [place, host, number, transport] = path
    if (place !== 'trace' || host === undefined) return
    name.value = host
    port.value = number ?? ''
    protocol.value = transport === 'udp' ? 'udp' : 'tcp'
  },
  { immediate: true },
)
watch(
  sources,
  (found) => {
    if (from.value === '' && found[0]) from.value = found[0].label
  },
  { immediate: true },
)

async function follow(): Promise<void> {
  const wanted = request.value
  if (!wanted || busy.value) return
  busy.value = true
  try {
    trace.value = await call('packet.trace', wanted)
    failure.value = ''
  } catch (error) {
    trace.value = undefined
    failure.value = (error as Error).message
  } finally {
    lastRequest.value = wanted
    busy.value = false
  }
}
</script>

<template>
  <Panel title="One connection" note="Sends a DNS query, but opens no connection" fill class="packet">
    <form class="question" @submit.prevent="follow">
      <label class="wide"
        ><span class="label">From a pod or node</span
        ><input
          v-model="from"
          class="field fact"
          list="packet-sources"
          spellcheck="false"
          autocomplete="off"
          placeholder="default/web or worker-1"
      /></label>
      <label class="wide"
        ><span class="label">To a name or address</span
        ><input
          v-model="name"
          class="field fact"
          list="packet-names"
          spellcheck="false"
          autocomplete="off"
          placeholder="kubernetes.default"
      /></label>
      <label
        ><span class="label">Port</span
        ><input v-model="port" class="field fact port" inputmode="numeric" autocomplete="off" placeholder="443"
      /></label>
      <label
        ><span class="label">Protocol</span
        ><select v-model="protocol" class="field">
          <option value="tcp">TCP</option>
          <option value="udp">UDP</option>
        </select></label
      >
      <button class="button primary" type="submit" :disabled="!request || busy">Trace</button>
      <datalist id="packet-sources">
        <option v-for="each in sources.slice(0, suggestionsMax)" :key="each.label" :value="each.label" />
      </datalist>
      <datalist id="packet-names"><option v-for="each in names" :key="each" :value="each" /></datalist>
    </form>
    <EmptyState v-if="busy && time.paused" title="The lab is paused">The trace runs when the clock resumes.</EmptyState>
    <EmptyState v-else-if="failure" title="The trace failed"
      ><span class="fact">{{ failure }}</span></EmptyState
    >
    <EmptyState v-else-if="!trace" :title="from && !source ? 'No such pod or node' : 'Enter a destination'">{{
      from && !source
        ? 'Only running pods and nodes can send.'
        : 'The trace shows each hop: DNS lookup, matching rule, chosen backend, NetworkPolicy decisions and the reply.'
    }}</EmptyState>
    <template v-else>
      <p class="outcome" role="status">
        <StateMark :mark="trace.outcome === 'connected' ? 'completed' : 'failed'" :size="13" />{{ trace.preview.title }}
      </p>
      <DiagnosisGate>
        <p class="reason selectable"><CauseText :text="trace.preview.sentence" /></p>
        <CallPicture :picture="trace.preview.picture" is-preview />
      </DiagnosisGate>
    </template>
  </Panel>
  <CommandHint v-if="request ?? lastRequest" :command="packetCommand((request ?? lastRequest)!)" />
</template>

<style scoped>
.packet {
  flex: 1;
  min-height: 260px;
}
.question {
  display: flex;
  flex-wrap: wrap;
  align-items: flex-end;
  gap: var(--space-2) var(--space-3);
  padding: 10px var(--space-3) 12px;
  border-bottom: 1px solid var(--hairline);
}
label {
  display: grid;
  gap: 3px;
}
.wide {
  flex: 1 1 180px;
  max-width: 420px;
}
.port {
  width: 72px;
}
.outcome {
  display: flex;
  align-items: center;
  gap: 9px;
  padding: 12px var(--space-3) 8px;
  font-weight: 600;
}
.reason {
  padding: 0 var(--space-3) 8px;
}
</style>
