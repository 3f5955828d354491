<script setup lang="ts">
import { computed, ref } from 'vue'
import type { LabSummary } from '../../../preload/contract/lab.ts'
import { code, prose } from '../../../main/text/marked-text.ts'
import { call } from '../../shared/bridge/bridge.ts'
import CheckpointList from './CheckpointList.vue'
import { vFocus } from '../../shared/design/v-focus.ts'
import { hostHas } from '../../shared/bridge/host.ts'
import ConfirmDialog from '../../shared/components/ConfirmDialog.vue'
import { askFirst, waysBack, type Confirmed } from '../../shared/stores/confirmation.ts'
import { describeLab, freeName, nameInput } from './labs.ts'
import { askToLeaveLab } from './leave-lab.ts'
import { resetQuestion } from './restart-lab.ts'

const props = defineProps<{
  lab: LabSummary
  labs: readonly LabSummary[]
  current: boolean
  /** Runs a change and shows its error; true if it succeeded. */
  run: (change: () => Promise<unknown>) => Promise<boolean>
}>()

type Action = 'Rename' | 'Duplicate' | 'Add worker'
const pending = ref<Action>()
const value = ref('')
const worker = ref('')
const workers = computed(() => props.lab.cluster?.workers ?? [])
const locked = computed(() => !props.current && props.lab.usedBy !== undefined)
const restriction = computed(() => {
  if (props.lab.untrusted)
    return {
      text: 'Imported: your saved permissions do not apply, and it opens ports on this computer only when you ask.',
      action: 'Trust this lab',
    }
  if (props.current && !props.lab.trusted && hostHas('savedLabs'))
    return { text: 'Its port refuses tokens and keys that others could know.', action: 'Trust this lab' }
  return undefined
})
const offered = computed<Action[]>(() => [
  ...(hostHas('savedLabs') ? (['Rename', 'Duplicate'] as const) : []),
  ...(props.current ? (['Add worker'] as const) : []),
])

const actions: Record<Action, { note: string; send: (name: string) => Promise<unknown> }> = {
  Rename: {
    note: 'The paths of the kubeconfig and the workspace change with the name.',
    send: (name) => call('lab.rename', { name, to: value.value }),
  },
  Duplicate: {
    note: 'Copies the cluster and the workspace.',
    send: (name) => call('lab.duplicate', { name, to: value.value }),
  },
  'Add worker': { note: 'A new node joins the cluster. Your objects stay.', send: () => call('lab.addWorker', null) },
}

function begin(action: Action): void {
  const { name } = props.lab
  pending.value = action
  value.value = action === 'Duplicate' ? freeName(`${name.slice(0, 32)}-copy`, props.labs) : name
}

async function submit(action: Action): Promise<void> {
  const unchanged = action === 'Rename' && value.value === props.lab.name
  if (unchanged || (await props.run(() => actions[action].send(props.lab.name)))) pending.value = undefined
}

async function open(): Promise<void> {
  const { name } = props.lab
  const confirmed = await askToLeaveLab()
  if (confirmed) await props.run(() => confirmed.call('lab.switch', { name }))
}

function removeWorker(confirmed: Confirmed): void {
  void props.run(() => confirmed.call('lab.removeWorker', { node: worker.value }))
}

async function reset(): Promise<void> {
  const confirmed = await askFirst(resetQuestion())
  if (confirmed) await props.run(() => confirmed.call('lab.reset', null))
}

async function remove(): Promise<void> {
  const { name } = props.lab
  const confirmed = await askFirst({
    title: 'Delete the lab?',
    action: 'Delete',
    text: prose`This deletes lab ${code(name)}: its cluster, its checkpoints and the files in its workspace.`,
    wayBack: waysBack.trash,
  })
  if (confirmed) await props.run(() => confirmed.call('lab.delete', { name }))
}
</script>

<template>
  <li :class="{ current }" :aria-label="lab.name">
    <p class="line">
      <b class="fact">{{ lab.name }}</b>
      <span v-if="current" class="badge">Current</span>
      <span v-else-if="locked" class="second">In use by process {{ lab.usedBy }}</span>
      <span class="second summary">{{ describeLab(lab) }}</span>
    </p>
    <form v-if="pending" class="line" @submit.prevent="submit(pending)">
      <p class="note">{{ actions[pending].note }} {{ current ? 'The lab restarts, which erases its stories.' : '' }}</p>
      <input
        v-if="pending === 'Rename' || pending === 'Duplicate'"
        v-model="value"
        v-focus
        class="field fact"
        aria-label="New name"
        v-bind="nameInput"
      />
      <span v-else v-focus tabindex="-1" class="visually-hidden">{{ actions[pending].note }}</span>
      <button class="button primary">{{ pending }}</button>
      <button type="button" class="button" @click="pending = undefined">Cancel</button>
    </form>
    <div v-else class="line">
      <button v-if="!current" class="button" :disabled="locked" @click="open">Open</button>
      <button v-for="action in offered" :key="action" class="button" :disabled="locked" @click="begin(action)">
        {{ action }}…
      </button>
      <template v-if="current">
        <ConfirmDialog
          title="Remove a worker?"
          action="Remove worker"
          :way-back="waysBack.state"
          @confirm="removeWorker"
        >
          <template #trigger>
            <button class="button" :disabled="workers.length === 0" @click="worker = workers.at(-1)!">
              Remove worker…
            </button>
          </template>
          <p>
            This deletes the node, its pods and its disk, without a drain. The lab restarts, which erases its stories.
          </p>
          <select v-model="worker" class="field fact" aria-label="Worker">
            <option v-for="each in workers" :key="each">{{ each }}</option>
          </select>
        </ConfirmDialog>
        <button class="button" @click="reset">Reset…</button>
      </template>
      <button v-else-if="hostHas('savedLabs')" class="button" :disabled="locked" @click="remove">Delete…</button>
    </div>
    <p v-if="restriction" class="line">
      <span class="second">{{ restriction.text }}</span>
      <button
        class="button"
        :title="`orrery lab trust ${lab.name}`"
        @click="run(() => call('checkpoint.trust', { lab: lab.name }))"
      >
        {{ restriction.action }}
      </button>
    </p>
    <CheckpointList v-if="current && hostHas('savedLabs')" :lab="lab" :run="run" />
  </li>
</template>

<style scoped>
li {
  position: relative;
  display: grid;
  gap: var(--space-2);
  padding: var(--space-3);
  border: 1px solid var(--hairline-strong);
  border-radius: var(--radius);
}
.current {
  border-color: var(--accent);
}
.line {
  display: flex;
  flex-wrap: wrap;
  align-items: baseline;
  gap: 6px;
}
.badge {
  color: var(--accent-text);
}
.summary {
  margin-left: auto;
  overflow-wrap: anywhere;
}
.note {
  width: 100%;
}
</style>
