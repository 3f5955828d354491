<script setup lang="ts">
import { computed, ref } from 'vue'
import type { LabSummary } from '../../../preload/contract/lab.ts'
import { call } from '../../shared/bridge/bridge.ts'
import CheckpointList from './CheckpointList.vue'
import { vFocus } from '../../shared/design/v-focus.ts'
import { hostHas } from '../../shared/bridge/host.ts'
import { describeLab, freeName, nameInput } from './labs.ts'

const props = defineProps<{
  lab: LabSummary
  labs: readonly LabSummary[]
  current: boolean
  /** Runs a change and shows its error; true if it succeeded. */
  run: (change: () => Promise<unknown>) => Promise<boolean>
}>()

type Action = 'Rename' | 'Duplicate' | 'Add worker' | 'Remove worker' | 'Reset' | 'Delete'
const pending = ref<Action>()
const value = ref('')
const workers = computed(() => props.lab.cluster?.workers ?? [])
const locked = computed(() => !props.current && props.lab.usedBy !== undefined)
const restriction = computed(() => {
  if (props.lab.untrusted)
    return {
      text: "Imported: its webhooks cannot reach this computer or your network, and its port refuses the cluster's tokens.",
      action: 'Trust this lab',
    }
  if (props.lab.portClosed)
    return { text: 'Its port refuses tokens and certificates that you set up in the cluster.', action: 'Accept them' }
  return undefined
})
const offered = computed<Action[]>(() => {
  const changes: Action[] = props.current ? ['Add worker', 'Remove worker', 'Reset'] : []
  if (!hostHas('savedLabs')) return changes
  return props.current ? ['Rename', 'Duplicate', ...changes] : ['Rename', 'Duplicate', 'Delete']
})

const actions: Record<Action, { note: string; destructive?: true; send: (name: string) => Promise<unknown> }> = {
  Rename: {
    note: 'The paths of the kubeconfig and the workspace change with the name.',
    send: (name) => call('lab.rename', { name, to: value.value }),
  },
  Duplicate: {
    note: 'Copies the cluster and the workspace.',
    send: (name) => call('lab.duplicate', { name, to: value.value }),
  },
  'Add worker': { note: 'A new node joins the cluster. Your objects stay.', send: () => call('lab.addWorker', null) },
  'Remove worker': {
    note: 'Deletes the node, its pods and its disk, without a drain.',
    destructive: true,
    send: () => call('lab.removeWorker', { node: value.value }),
  },
  Reset: {
    note: `Erases all objects, node files and certificates. Workspace files ${hostHas('savedLabs') ? 'and checkpoints ' : ''}stay.`,
    destructive: true,
    send: () => call('lab.reset', null),
  },
  Delete: {
    note: 'Permanently deletes the cluster, its checkpoints and the files in its workspace.',
    destructive: true,
    send: (name) => call('lab.delete', { name }),
  },
}

function begin(action: Action): void {
  const { name } = props.lab
  pending.value = action
  if (action === 'Remove worker') value.value = workers.value.at(-1) ?? ''
  else value.value = action === 'Duplicate' ? freeName(`${name.slice(0, 32)}-copy`, props.labs) : name
}

async function confirm(action: Action): Promise<void> {
  const unchanged = action === 'Rename' && value.value === props.lab.name
  if (unchanged || (await props.run(() => actions[action].send(props.lab.name)))) pending.value = undefined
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
    <form v-if="pending" class="line" @submit.prevent="confirm(pending)">
      <p class="note">{{ actions[pending].note }} {{ current ? 'The lab restarts, which erases its stories.' : '' }}</p>
      <input
        v-if="pending === 'Rename' || pending === 'Duplicate'"
        v-model="value"
        v-focus
        class="field fact"
        aria-label="New name"
        v-bind="nameInput"
      />
      <select v-else-if="pending === 'Remove worker'" v-model="value" v-focus class="field fact" aria-label="Worker">
        <option v-for="worker in workers" :key="worker">{{ worker }}</option>
      </select>
      <span v-else v-focus tabindex="-1" class="visually-hidden">{{ actions[pending].note }}</span>
      <button class="button" :class="actions[pending].destructive ? 'danger' : 'primary'">{{ pending }}</button>
      <button type="button" class="button" @click="pending = undefined">Cancel</button>
    </form>
    <div v-else class="line">
      <button
        v-if="!current"
        class="button"
        :disabled="locked"
        @click="run(() => call('lab.switch', { name: lab.name }))"
      >
        Open
      </button>
      <button
        v-for="action in offered"
        :key="action"
        class="button"
        :disabled="locked || (action === 'Remove worker' && workers.length === 0)"
        @click="begin(action)"
      >
        {{ action }}…
      </button>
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
