<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import type { CheckpointSummary } from '../../../preload/contract/checkpoints.ts'
import type { LabSummary } from '../../../preload/contract/lab.ts'
import { code, prose } from '../../../main/text/marked-text.ts'
import { reportFailure } from '../../shared/stores/report-failure.ts'
import { call } from '../../shared/bridge/bridge.ts'
import { saveLab } from '../files/save.ts'
import { askFirst, waysBack } from '../../shared/stores/confirmation.ts'
import { freeName, momentText, nameInput, restoreQuestion } from './labs.ts'

const props = defineProps<{ lab: LabSummary; run: (change: () => Promise<unknown>) => Promise<boolean> }>()

const checkpoints = ref<readonly CheckpointSummary[]>([])
const status = ref('')
const typedName = ref<string>()
const newName = computed({
  get: () => typedName.value ?? freeName('checkpoint', checkpoints.value),
  set: (value: string) => (typedName.value = value),
})

const notListed = reportFailure('The checkpoints were not listed')
// Reloads the checkpoints whenever the dialog reloads its labs, which is periodically and after each change.
watch(
  () => props.lab,
  async () => (checkpoints.value = (await call('checkpoint.list', null).catch(notListed)) ?? checkpoints.value),
  { immediate: true },
)

function act(work: () => Promise<string>): void {
  status.value = ''
  void props.run(async () => (status.value = await work()))
}

function save(name: string): void {
  act(async () => {
    const { notes } = await call('checkpoint.save', { name })
    typedName.value = undefined
    return [`Saved “${name}”.`, ...notes].join(' ')
  })
}

async function restore(name: string): Promise<void> {
  const confirmed = await askFirst(restoreQuestion(name))
  if (confirmed) act(() => confirmed.call('checkpoint.restore', { name }).then(() => `Restored “${name}”.`))
}

async function remove(name: string): Promise<void> {
  const confirmed = await askFirst({
    title: 'Delete the checkpoint?',
    action: 'Delete',
    text: prose`This deletes checkpoint ${code(name)}. The lab is not changed.`,
    wayBack: waysBack.trash,
  })
  if (!confirmed) return
  act(async () => {
    await confirmed.call('checkpoint.delete', { name }).catch((error: Error) => eraseIfDiskIsFull(name, error))
    return `Deleted “${name}”.`
  })
}

/** Recently deleted cannot take an entry on a full disk, where deleting a checkpoint is the way to free space. */
async function eraseIfDiskIsFull(name: string, error: Error): Promise<void> {
  if (!error.message.includes('disk is full')) throw error
  const confirmed = await askFirst({
    title: 'Erase the checkpoint permanently?',
    action: 'Erase',
    text: prose`The disk is full, so Recently deleted cannot keep checkpoint ${code(name)}. Erasing it frees its space.`,
    wayBack: waysBack.none,
  })
  if (!confirmed) throw error
  await confirmed.call('checkpoint.delete', { name, permanently: true })
}

function exportLab(name?: string): void {
  act(async () => {
    const saved = await saveLab(name)
    if (!saved) return ''
    const skipped = saved.skipped.length > 0 ? [`Left out: ${saved.skipped.join(', ')}.`] : []
    const exported = `Exported to ${saved.file}. It contains the lab's Secrets and private keys.`
    return [exported, ...saved.notes, ...skipped].join(' ')
  })
}

function describe({ savedAt, bytes }: CheckpointSummary): string {
  return `${momentText(savedAt)} · ${(bytes / 1024 ** 2).toFixed(1)} MiB`
}
</script>

<template>
  <section aria-label="Checkpoints">
    <form class="line" @submit.prevent="save(newName)">
      <b class="name">Checkpoints</b>
      <input
        v-model="newName"
        class="field fact"
        aria-label="Checkpoint name"
        v-bind="nameInput"
        @focus="typedName === undefined && ($event.target as HTMLInputElement).select()"
      />
      <button class="button" :title="`orrery lab save ${lab.name} ${newName}`">Save checkpoint</button>
      <button type="button" class="button" :title="`orrery lab export ${lab.name} FILE`" @click="exportLab()">
        Export lab
      </button>
    </form>
    <p v-if="checkpoints.length === 0" class="second">Save the cluster and workspace now, to return to them later.</p>
    <div v-for="each in checkpoints" :key="each.name" class="line" role="group" :aria-label="each.name">
      <span class="fact name">{{ each.name }}</span>
      <small class="second">{{ describe(each) }}</small>
      <button class="button" :title="`orrery lab restore ${lab.name} ${each.name}`" @click="restore(each.name)">
        Restore…
      </button>
      <button
        class="button"
        :title="`orrery lab export ${lab.name} FILE --checkpoint ${each.name}`"
        @click="exportLab(each.name)"
      >
        Export
      </button>
      <button
        class="button"
        :title="`orrery lab checkpoints ${lab.name} --delete ${each.name}`"
        @click="remove(each.name)"
      >
        Delete…
      </button>
    </div>
    <p v-if="status" class="second" role="status">{{ status }}</p>
  </section>
</template>

<style scoped>
section {
  display: grid;
  gap: var(--space-2);
  margin-top: var(--space-1);
  padding-top: var(--space-3);
  border-top: 1px solid var(--hairline-strong);
  overflow-wrap: anywhere;
}
.line {
  display: flex;
  flex-wrap: wrap;
  align-items: baseline;
  gap: 6px;
}
.name {
  flex: 1;
}
p {
  width: 100%;
}
</style>
