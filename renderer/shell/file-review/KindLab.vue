<script setup lang="ts">
import { computed, ref, useId } from 'vue'
import type { KindSummary, OpenedFile } from '../../../preload/contract/files.ts'
import type { LabSummary } from '../../../preload/contract/lab.ts'
import { call } from '../../shared/bridge/bridge.ts'
import { hostHas } from '../../shared/bridge/host.ts'
import { useLab } from '../../shared/stores/lab.ts'
import { overlay } from '../../shared/stores/overlay.ts'
import { reportFailure } from '../../shared/stores/report-failure.ts'
import type { Confirmed } from '../../shared/stores/confirmation.ts'
import { freeName, nameInput } from '../labs/labs.ts'
import { askToCreateLab } from '../labs/leave-lab.ts'
import ReviewFrame from './ReviewFrame.vue'
import { useAttempt } from './use-attempt.ts'

const props = defineProps<{ file: OpenedFile & KindSummary }>()
const lab = useLab()
const form = useId()
const { busy, error, attempt } = useAttempt()
const replaces = !hostHas('savedLabs')

const labs = ref<readonly LabSummary[]>([])
call('lab.list', null).then((list) => (labs.value = list), reportFailure('The labs were not listed'))
const words = props.file.cluster.slice(0, 32).match(/[a-z0-9]+/g)!
const typed = ref<string>()
const name = computed({
  get: () => typed.value ?? freeName(words.join('-'), labs.value),
  set: (value: string) => (typed.value = value),
})
const copiesWorkspace = ref(true)

const effect = computed(() => {
  if (replaces) return 'It erases your lab’s cluster, because this browser keeps one lab.'
  return `Opening it ${lab.remote ? 'disconnects from the real cluster, and ' : ''}${lab.state?.ownIsEphemeral ? 'discards' : 'saves and stops'} the present lab.`
})

async function submit(): Promise<void> {
  const confirmed = await askToCreateLab()
  if (confirmed) await attempt('The lab was not created', () => create(confirmed))
}

async function create(confirmed: Confirmed): Promise<void> {
  const { id, text } = props.file
  const request = { name: name.value, kindConfig: text, copiesWorkspace: copiesWorkspace.value }
  await confirmed.call('lab.create', request)
  if (lab.remote) await call('remote.disconnect', { lab: request.name })
  if (overlay.value === 'labs') overlay.value = undefined
  await call('files.close', { id })
}
</script>

<template>
  <ReviewFrame :title="`Create a lab for the kind cluster “${file.cluster}”`" :file="file" :error="error">
    <template #description>The lab runs Kubernetes {{ file.kubernetesVersion }}. {{ effect }}</template>
    <ul class="nodes" aria-label="Nodes" tabindex="0">
      <li v-for="node in file.nodes" :key="node.name" class="fact">
        {{ node.name }} <span class="second">{{ node.details.join(' · ') }}</span>
      </li>
    </ul>
    <section>
      <h2>Not simulated</h2>
      <ul>
        <li v-for="{ feature, instead } in file.differences" :key="feature">
          {{ feature }}<span class="second">: {{ instead }}</span>
        </li>
      </ul>
    </section>
    <form :id="form" @submit.prevent="submit">
      <template v-if="!replaces">
        <label>Name <input v-model="name" class="field fact" v-bind="nameInput" /></label>
        <label><input v-model="copiesWorkspace" type="checkbox" /> Copy the present lab’s workspace</label>
      </template>
    </form>
    <template #status>{{ busy ? 'Creating…' : '' }}</template>
    <template #actions>
      <button class="button" :class="replaces ? 'danger' : 'primary'" :form="form" :disabled="busy">
        {{ replaces ? 'Replace the lab…' : 'Create and open' }}
      </button>
    </template>
  </ReviewFrame>
</template>

<style scoped>
.nodes {
  flex: none;
  max-height: 140px;
  overflow: auto;
}
ul,
section,
form {
  display: grid;
  gap: var(--space-2);
}
label {
  display: flex;
  align-items: center;
  gap: var(--space-3);
}
input {
  accent-color: var(--accent);
}
</style>
