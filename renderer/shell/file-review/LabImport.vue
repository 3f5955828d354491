<script setup lang="ts">
import { computed, ref, useId } from 'vue'
import type { OpenedFile } from '../../../preload/contract/files.ts'
import type { LabSummary } from '../../../preload/contract/lab.ts'
import { call } from '../../shared/bridge/bridge.ts'
import { useLab } from '../../shared/stores/lab.ts'
import { reportFailure } from '../../shared/stores/report-failure.ts'
import { freeName, nameInput, showLabs } from '../labs/labs.ts'
import { askToLeaveLab } from '../labs/leave-lab.ts'
import ReviewFrame from './ReviewFrame.vue'
import { useAttempt } from './use-attempt.ts'

const props = defineProps<{ file: OpenedFile }>()
const lab = useLab()
const form = useId()
const { busy, error, attempt } = useAttempt()
const notOpened = reportFailure('The lab was imported, but not opened')

const labs = ref<readonly LabSummary[]>([])
call('lab.list', null).then((list) => (labs.value = list), reportFailure('The labs were not listed'))
const words = props.file.name
  .toLowerCase()
  .replace(/\.orrery$/, '')
  .slice(0, 32)
  .match(/[a-z0-9]+/g)
const typed = ref<string>()
const name = computed({
  get: () => typed.value ?? freeName(words?.join('-') ?? 'imported', labs.value),
  set: (value: string) => (typed.value = value),
})

const effect = computed(() => {
  const present = lab.state?.ownIsEphemeral ? 'discards the present lab' : 'saves and stops the present lab'
  return `Opening it ${lab.remote ? 'disconnects from the real cluster, ' : ''}${present}, and closes its “This computer” tabs.`
})

async function submit({ submitter }: SubmitEvent): Promise<void> {
  const [chosen, opens] = [name.value, submitter?.dataset['only'] === undefined]
  const confirmed = opens ? await askToLeaveLab() : undefined
  if (opens && !confirmed) return
  if (!(await attempt('The lab was not imported', () => call('files.importLab', { id: props.file.id, lab: chosen }))))
    return
  if (!confirmed) return showLabs()
  await (
    lab.remote ? confirmed.call('remote.disconnect', { lab: chosen }) : confirmed.call('lab.switch', { name: chosen })
  ).catch(notOpened)
}
</script>

<template>
  <ReviewFrame :title="`Import ${file.name}`" :error="error" :close-label="busy ? 'Hide' : 'Cancel'">
    <template #description>
      Creates a new lab. Your saved permissions do not apply to it until you trust it. {{ effect }}
    </template>
    <form :id="form" @submit.prevent="submit">
      <label>Name <input v-model="name" class="field fact" v-bind="nameInput" /></label>
    </form>
    <template #status>{{ busy ? 'Importing…' : '' }}</template>
    <template #actions>
      <button class="button" :form="form" data-only :disabled="busy" title="orrery lab import NAME FILE">Import</button>
      <button class="button primary" :form="form" :disabled="busy">Import and open</button>
    </template>
  </ReviewFrame>
</template>

<style scoped>
label {
  display: flex;
  align-items: baseline;
  gap: var(--space-3);
}
input {
  width: 42ch;
  max-width: 80%;
}
</style>
