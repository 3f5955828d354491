<script setup lang="ts">
import { computed, ref, useId, useTemplateRef, watch } from 'vue'
import type { Pod } from '../../../../main/api/generated/types.ts'
import { parseIp } from '../../../../main/api/machinery/ip.ts'
import { keyOf } from '../../../../main/api/machinery/object.ts'
import { isPodTerminal } from '../../../../main/api/machinery/pod.ts'
import { addressPeer } from '../../../../main/explain/diagnosis/judges/policies.ts'
import StateMark from '../../../shared/design/StateMark.vue'
import { workloadOfPod } from '../../../shared/design/workload-colour.ts'
import { checkConnection } from './connection.ts'
import { type Peers } from './peers.ts'

/** Evaluates one connection between the pod and another pod or address. Nothing is sent. */
const props = defineProps<{ pod: Pod; pods: readonly Pod[]; peers: Peers }>()
const declared = props.pod.spec?.containers.flatMap(({ ports }) => ports ?? [])[0]
const direction = ref('From')
const other = ref('')
const port = ref(`${declared?.containerPort ?? 80}/${declared?.protocol ?? 'TCP'}`)
const listId = useId()
const suggestions = computed(() =>
  props.pods
    .map(keyOf)
    .filter((key) => key.includes(other.value.trim()))
    .slice(0, 30),
)

const result = computed(() => {
  const { pod, pods, peers } = props
  const text = other.value.trim()
  if (!text) return ''
  const [, digits, protocol = 'tcp'] = /^(\d{1,5})(?:\/(tcp|udp|sctp))?$/.exec(port.value.trim().toLowerCase()) ?? []
  const number = Number(digits)
  if (!(number >= 1 && number <= 65_535)) return 'Enter a port from 1 to 65535, such as 80 or 53/UDP.'
  const key = text.includes('/') ? text : `${pod.metadata.namespace}/${text}`
  const address = parseIp(text) === undefined ? undefined : text
  const found = address
    ? pods.find((each) => !isPodTerminal(each) && each.status?.podIPs?.some(({ ip }) => ip === address))
    : (pods.find((each) => keyOf(each) === key) ?? pods.find((each) => workloadOfPod(keyOf(each)) === key))
  if (!found && !address) return `There is no pod ${key}. Enter a pod or an IP address.`
  const far = found ? peers.of(found, address) : addressPeer(text)
  const near = peers.of(pod, pod.status?.podIPs?.find(({ ip }) => ip.includes(':') === far.address.includes(':'))?.ip)
  const [from, to] = direction.value === 'From' ? [far, near] : [near, far]
  const ends = checkConnection(from, to, { protocol, number })
  return { ends, allowed: ends.every(({ allowed }) => allowed), mayBeService: !to.pod }
})

const outcome = useTemplateRef('outcome')
watch([direction, other, port], () => outcome.value?.scrollIntoView({ block: 'nearest' }), { flush: 'post' })
</script>

<template>
  <div class="stack" role="group" aria-label="Check a connection">
    <p class="heading">Check a connection</p>
    <div class="spread fields">
      <select v-model="direction" class="field" aria-label="Direction">
        <option>From</option>
        <option>To</option>
      </select>
      <input
        v-model="other"
        class="field"
        :list="listId"
        aria-label="Pod or IP address"
        placeholder="Pod or IP address"
      />
      <input v-model="port" class="field fact" aria-label="Port" />
      <datalist :id="listId"><option v-for="key in suggestions" :key="key" :value="key" /></datalist>
    </div>
    <div ref="outcome" class="selectable" role="status">
      <p v-if="typeof result === 'string'" class="second">{{ result }}</p>
      <div v-else class="tile" :class="{ broken: !result.allowed }">
        <b>{{ result.allowed ? 'Allowed' : 'Denied' }}</b>
        <p v-for="end in result.ends" :key="end.direction">
          <StateMark :mark="end.allowed ? 'running' : 'failed'" :size="10" />
          {{ end.direction === 'egress' ? 'Egress' : 'Ingress' }}: {{ end.reason }}
        </p>
        <p v-if="result.mayBeService" class="second">
          For a Service, check one of its pods: policies see the pod's address and port.
        </p>
      </div>
    </div>
  </div>
</template>

<style scoped>
.fields {
  display: grid;
  grid-template-columns: auto 1fr 84px;
  max-width: 480px;
}
</style>
