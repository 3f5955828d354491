<script setup lang="ts">
import { computed, ref } from 'vue'
import { deleteObject, sendBody } from '../../shared/api/client.ts'
import { resourcePath, type Resource } from '../../shared/api/discovery.ts'
import type { ApiObject } from '../../shared/api/object.ts'
import { call } from '../../shared/bridge/bridge.ts'
import { useLab } from '../../shared/stores/lab.ts'
import { useTerminals } from '../../shared/stores/terminals.ts'
import { useToasts } from '../../shared/stores/toasts.ts'
import { buildCommand } from '../../shared/commands/build-command.ts'
import CommandHint from '../../shared/components/CommandHint.vue'
import { actionsFor, type Action } from './actions.ts'

/** An object's actions, each with its kubectl command. */
const props = defineProps<{ object: ApiObject; resource: Resource }>()
const terminals = useTerminals()
const toasts = useToasts()
const lab = useLab()

const actions = computed(() =>
  actionsFor(props.object, props.resource).filter(({ reads }) => reads || lab.can('write')),
)
const confirming = ref(false)
const machine = computed(() =>
  props.resource.group === '' && props.object.kind === 'Node'
    ? lab.machines.find((candidate) => candidate.name === props.object.metadata.name)
    : undefined,
)

function title(action: Action): string {
  return action.run === 'delete' && confirming.value ? 'Confirm delete' : action.title
}

function act(action: Action): void {
  if (action.terminal) return void terminals.openAndFocus({ kind: 'container', ...action.terminal })
  if (action.run === 'cordon' || action.run === 'uncordon') return void setUnschedulable(action.run === 'cordon')
  if (action.run !== 'delete') return void terminals.type(action.command)
  if (!confirming.value) {
    confirming.value = true
    return
  }
  confirming.value = false
  const path = resourcePath(props.resource, props.object.metadata.namespace, props.object.metadata.name)
  deleteObject(path).catch((error: unknown) => toasts.failure(`${props.object.metadata.name} was not deleted`, error))
}

/** Sends the same patch as `kubectl cordon` and `kubectl uncordon`. */
function setUnschedulable(unschedulable: boolean): void {
  const name = props.object.metadata.name
  const body = JSON.stringify({ spec: { unschedulable: unschedulable || null } })
  sendBody(
    'PATCH',
    resourcePath(props.resource, undefined, name),
    body,
    'application/strategic-merge-patch+json',
  ).catch((error: unknown) => toasts.failure(`${name} did not change`, error))
}

const others = computed(() =>
  lab.machines.map((candidate) => candidate.name).filter((name) => name !== props.object.metadata.name),
)
const other = ref(others.value[0] ?? '')
const isCut = computed(() =>
  lab.partitions.some(([a, b]) => [a, b].includes(props.object.metadata.name) && [a, b].includes(other.value)),
)

function cut(): void {
  const path = { a: props.object.metadata.name, b: other.value }
  call(isCut.value ? 'faults.heal' : 'faults.partition', path).catch((error: unknown) =>
    toasts.failure('The path did not change', error),
  )
}

function power(on: boolean): void {
  const name = props.object.metadata.name
  call(on ? 'faults.powerOn' : 'faults.powerOff', { machine: name }).catch((error: unknown) =>
    toasts.failure(`${name} did not change`, error),
  )
}
</script>

<template>
  <section aria-label="Actions">
    <h2>Actions</h2>
    <ul>
      <li v-for="action in actions" :key="action.title">
        <span v-if="!action.run && !lab.can('terminal')" class="second">{{ action.title }}</span>
        <button
          v-else
          class="button"
          :class="{ danger: action.danger }"
          :title="action.terminal || action.run ? action.command : 'Types the command into the terminal'"
          @click="act(action)"
          @blur="confirming = false"
        >
          {{ title(action) }}
        </button>
        <CommandHint wrap :command="action.command" />
      </li>
      <li v-if="machine">
        <button class="button" @click="terminals.openAndFocus({ kind: 'node', machine: machine.name })">Log in</button>
        <CommandHint wrap :command="buildCommand('ssh', [machine.name])" />
      </li>
      <li v-if="machine && others.length">
        <button class="button" :class="{ danger: !isCut }" @click="cut">
          {{ isCut ? 'Heal the link' : 'Cut the link' }}
        </button>
        <label class="third note"
          >to
          <select v-model="other" class="field" aria-label="The other machine">
            <option v-for="candidate in others" :key="candidate">{{ candidate }}</option>
          </select></label
        >
      </li>
      <li v-if="machine">
        <button class="button" :class="{ danger: machine.poweredOn }" @click="power(!machine.poweredOn)">
          {{ machine.poweredOn ? 'Power off' : 'Power on' }}
        </button>
        <span class="third note">{{ machine.poweredOn ? 'without a graceful shutdown' : 'boots the machine' }}</span>
      </li>
    </ul>
  </section>
</template>

<style scoped>
h2 {
  margin-bottom: 5px;
  color: var(--text-third);
  font-size: var(--size-1);
  font-weight: 500;
}
ul {
  display: grid;
  gap: 5px;
}
li {
  display: grid;
  grid-template-columns: 118px minmax(0, 1fr);
  align-items: start;
  gap: 8px;
}
.note {
  font-size: var(--size-2);
}
</style>
