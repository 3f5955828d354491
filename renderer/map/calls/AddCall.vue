<script setup lang="ts">
import { computed, reactive, ref, watch } from 'vue'
import { externalPrefix, outsideId, type Card } from '../../../main/explain/application/application.ts'
import { groupBy } from '../../../main/explain/objects/group-by.ts'
import { useKeptPicture } from '../../shared/stores/kept-picture.ts'

const props = defineProps<{ cards: readonly Card[] }>()
const kept = useKeptPicture()
const form = reactive({ from: '', to: '', host: '', port: '', protocol: 'TCP' as 'TCP' | 'UDP' })
const problem = ref<string>()
watch(form, () => (problem.value = undefined), { flush: 'sync' })

const namespaces = computed(() =>
  groupBy(props.cards, ({ type, namespace }) => (type === 'workload' ? [namespace] : [])),
)
const labelOf = (card: Card, all: readonly Card[]): string =>
  all.some((each) => each !== card && each.name === card.name) ? `${card.name} (${card.reference?.kind})` : card.name
const servicePorts = computed(() =>
  [...new Set(props.cards.find(({ id }) => id === form.to)?.services.flatMap(({ ports }) => ports))].join(', '),
)
const ends = [
  { field: 'from', title: 'From', other: outsideId, otherTitle: 'Outside' },
  { field: 'to', title: 'To', other: externalPrefix, otherTitle: 'A host beyond the cluster' },
] as const

function validate(): string | undefined {
  const { from, to, host, port } = form
  if (!from || !to) return 'Choose both ends of the call.'
  if (from === to) return 'Choose two different workloads.'
  if (to === externalPrefix && from === outsideId) return 'One end must be a workload.'
  if (to === externalPrefix && !/^[a-z\d]([a-z\d.-]{0,251}[a-z\d])?$/i.test(host))
    return 'Enter a host name or an IPv4 address, such as api.example.com.'
  if (port && !(/^[1-9]\d*$/.test(port) && Number(port) <= 65_535)) return 'A port is a number from 1 to 65535.'
  return undefined
}

function add(): void {
  problem.value = validate()
  if (problem.value) return
  const { from, to, host, port, protocol } = form
  const server = to === externalPrefix ? to + host.toLowerCase() : to
  void kept.correct({ type: 'added', from, to: server, ...(port && { port: Number(port), protocol }) })
}
</script>

<template>
  <form aria-label="Add a call" @submit.prevent="add">
    <template v-for="{ field, title, other, otherTitle } in ends" :key="field">
      <label class="second" :for="`call-${field}`">{{ title }}</label>
      <select :id="`call-${field}`" v-model="form[field]" class="field">
        <option value="" disabled>Choose…</option>
        <optgroup v-for="[namespace, all] in namespaces" :key="namespace" :label="`Namespace ${namespace}`">
          <option v-for="card in all" :key="card.id" :value="card.id">{{ labelOf(card, all) }}</option>
        </optgroup>
        <option :value="other">{{ otherTitle }}</option>
      </select>
    </template>
    <template v-if="form.to === externalPrefix">
      <label class="second" for="call-host">Host</label>
      <input id="call-host" v-model.trim="form.host" class="field" spellcheck="false" />
    </template>
    <label class="second" for="call-port">Port</label>
    <span class="port">
      <input
        id="call-port"
        v-model.trim="form.port"
        class="field"
        inputmode="numeric"
        :placeholder="servicePorts || 'Any'"
      />
      <select v-model="form.protocol" class="field" aria-label="Protocol" :disabled="!form.port">
        <option>TCP</option>
        <option>UDP</option>
      </select>
    </span>
    <button class="button primary">Add the call</button>
    <p v-if="problem" role="alert">{{ problem }}</p>
  </form>
</template>

<style scoped>
form {
  display: grid;
  grid-template-columns: auto minmax(0, 1fr);
  align-items: center;
  gap: 6px 12px;
}
.port {
  display: grid;
  grid-template-columns: minmax(0, 1fr) auto;
  gap: 6px;
}
button,
p {
  grid-column: 2;
  justify-self: start;
}
p {
  color: var(--danger);
}
</style>
