<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { trafficLimits, type TrafficRequest } from '../../../preload/contract/traffic.ts'
import { referenceTo, keyOf } from '../../../main/explain/objects/object.ts'
import { overlay } from '../../shared/stores/overlay.ts'
import { isKind } from '../../../main/explain/diagnosis/snapshot.ts'
import OverlayDialog from '../../shared/components/OverlayDialog.vue'
import { referenceOf, startTraffic, targetOf } from './actions.ts'
import { useTraffic } from './store.ts'
import { useTargets } from './targets.ts'

const traffic = useTraffic()
const targets = useTargets()
const { draft } = traffic

const chosen = ref(draft.target && keyOf(referenceOf(draft.target)))
const key = computed({
  get: () => chosen.value ?? (targets.value[0] && keyOf(referenceTo(targets.value[0]))),
  set: (next) => (chosen.value = next),
})
const object = computed(() => targets.value.find((each) => keyOf(referenceTo(each)) === key.value))
const target = computed(() => object.value && targetOf(referenceTo(object.value)))
const ports = computed(() =>
  object.value && isKind(object.value, 'Service')
    ? (object.value.spec?.ports ?? []).filter(({ protocol }) => (protocol ?? 'TCP') === 'TCP')
    : [],
)

const rate = ref(draft.rate ?? 20)
const chosenPort = ref(draft.port)
const port = computed({ get: () => chosenPort.value ?? ports.value[0]?.port, set: (next) => (chosenPort.value = next) })
const host = ref(draft.host ?? '')
const path = ref(draft.path ?? '')
const namespace = ref(draft.client?.namespace ?? '')
const labels = ref(
  Object.entries(draft.client?.labels ?? {})
    .map((pair) => pair.join('='))
    .join(','),
)
const error = ref('')
const busy = ref(false)
watch(chosen, () => (chosenPort.value = undefined))

function clientOf(): NonNullable<TrafficRequest['client']> {
  const pairs = labels.value
    .split(',')
    .filter((pair) => pair.trim())
    .map((pair) => pair.split('=').map((part) => part.trim()))
  if (pairs.some((pair) => pair.length !== 2 || !pair[0]))
    throw new Error('Write client labels as key=value,key=value.')
  return {
    ...(namespace.value && { namespace: namespace.value }),
    ...(pairs.length > 0 && { labels: Object.fromEntries(pairs) as Record<string, string> }),
  }
}

async function start(): Promise<void> {
  if (!target.value || busy.value) return
  busy.value = true
  try {
    const toService = target.value.kind === 'Service'
    const request: TrafficRequest = {
      target: target.value,
      rate: rate.value,
      ...(path.value && { path: path.value }),
      ...(toService && port.value !== undefined && { port: port.value }),
      ...(toService && (namespace.value || labels.value) && { client: clientOf() }),
      ...(!toService && host.value && { host: host.value }),
    }
    await startTraffic(request)
    overlay.value = undefined
  } catch (cause) {
    error.value = (cause as Error).message
  } finally {
    busy.value = false
  }
}
</script>

<template>
  <OverlayDialog title="Send traffic" :error="error">
    <template #description>
      Simulated clients send HTTP requests until you stop them:
      {{
        target && target.kind !== 'Service'
          ? 'from outside the cluster, through its proxy'
          : 'through DNS, kube-proxy and NetworkPolicies'
      }}.
    </template>
    <form @submit.prevent="start">
      <div class="row">
        <label
          >Requests per second
          <input
            v-model.number="rate"
            class="field"
            type="number"
            required
            :min="trafficLimits.rateMin"
            :max="trafficLimits.rateMax"
        /></label>
        <label class="wide"
          >Target
          <select v-model="key" class="field" required>
            <option v-for="each in targets" :key="each.metadata.uid" :value="keyOf(referenceTo(each))">
              {{ each.kind }} {{ each.metadata.namespace }}/{{ each.metadata.name }}
            </option>
          </select></label
        >
      </div>
      <div class="row">
        <label v-if="target?.kind === 'Service'"
          >Port
          <select v-model="port" class="field">
            <option v-for="each in ports" :key="each.port" :value="each.port">{{ each.port }} {{ each.name }}</option>
          </select></label
        >
        <label v-else>Host <input v-model.trim="host" class="field" placeholder="From the first rule" /></label>
        <label class="wide"
          >Path
          <input
            v-model.trim="path"
            class="field"
            :placeholder="target?.kind === 'Service' ? '/' : 'From the first rule'"
        /></label>
      </div>
      <div v-if="target?.kind === 'Service'" class="row">
        <label>Client namespace <input v-model.trim="namespace" class="field" :placeholder="target.namespace" /></label>
        <label class="wide"
          >Client labels, for NetworkPolicies <input v-model.trim="labels" class="field" placeholder="key=value"
        /></label>
      </div>
      <div class="row"><button class="button primary" :disabled="!target">Start</button></div>
    </form>
  </OverlayDialog>
</template>

<style scoped>
form {
  display: grid;
  gap: var(--space-3);
}
form .wide {
  flex: 2;
}
.field {
  width: 100%;
}
</style>
