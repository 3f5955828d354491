<script setup lang="ts">
import { X } from '@lucide/vue'
import { useIntervalFn } from '@vueuse/core'
import {
  DialogClose,
  DialogContent,
  DialogDescription,
  DialogOverlay,
  DialogPortal,
  DialogRoot,
  DialogTitle,
} from 'reka-ui'
import { ref } from 'vue'
import { appCommands } from '../../../preload/contract/app-commands.ts'
import type { LabSummary, NewLab } from '../../../preload/contract/lab.ts'
import { capitalized } from '../../../preload/contract/letter-case.ts'
import { useAppCommands } from '../../shared/stores/app-commands.ts'
import { useLab } from '../../shared/stores/lab.ts'
import { overlay } from '../../shared/stores/overlay.ts'
import { useBranches } from '../../shared/stores/branches.ts'
import { isOffered } from '../../shared/bridge/availability.ts'
import { call } from '../../shared/bridge/bridge.ts'
import { hostHas, whyMissing } from '../../shared/bridge/host.ts'
import { chooseAndOpen } from '../files/open.ts'
import { openExample } from './example.ts'
import LabRow from './LabRow.vue'
import { creating } from './labs.ts'
import { askToCreateLab } from './leave-lab.ts'
import NewLabForm from './NewLabForm.vue'
import RecentlyDeleted from './RecentlyDeleted.vue'
import RequestedPorts from './RequestedPorts.vue'

/** The list is polled, because other processes also create, open and delete labs. */
const refreshMs = 2_000

const emit = defineEmits<{ close: [] }>()
const lab = useLab()
const branches = useBranches()
const commands = useAppCommands()
const labs = ref<readonly LabSummary[]>([])
const busy = ref(false)
const error = ref('')

function makeExercise(): void {
  emit('close')
  commands.run('lab.exercise')
}

function showError({ message }: Error): false {
  error.value = capitalized(message)
  return false
}

async function refresh(): Promise<void> {
  await call('lab.list', null).then((list) => (labs.value = list), showError)
}

async function run(change: () => Promise<unknown>): Promise<boolean> {
  busy.value = true
  error.value = ''
  const succeeded = await change().then(() => true, showError)
  await refresh()
  busy.value = false
  return succeeded
}

async function create(request: NewLab): Promise<void> {
  const confirmed = await askToCreateLab()
  if (confirmed) await run(() => confirmed.call('lab.create', request))
}

function showForm(shown: boolean): void {
  error.value = ''
  creating.value = shown ? 'standard' : undefined
}

void refresh()
useIntervalFn(() => void refresh(), refreshMs)
</script>

<template>
  <DialogRoot open @update:open="(open) => !open && emit('close')">
    <DialogPortal>
      <DialogOverlay class="shade" />
      <DialogContent class="dialog labs-dialog">
        <div class="heading">
          <DialogTitle as="h1">{{ creating ? 'New lab' : 'Labs' }}</DialogTitle>
          <span class="second" role="status">{{ busy ? 'Working…' : '' }}</span>
          <template v-if="!creating">
            <button
              class="button"
              :title="whyMissing('realClusters') ?? 'orrery connect'"
              :disabled="!hostHas('realClusters')"
              @click="overlay = 'connect'"
            >
              Connect to a cluster…
            </button>
            <button
              v-if="hostHas('savedLabs')"
              class="button"
              title="orrery lab import NAME FILE"
              @click="chooseAndOpen('file')"
            >
              Import…
            </button>
            <button class="button primary" @click="showForm(true)">New lab</button>
          </template>
          <DialogClose class="icon-button" aria-label="Close"><X :size="16" /></DialogClose>
        </div>
        <DialogDescription v-if="!hostHas('savedLabs')" :class="creating ? 'problem' : 'second'">
          {{ creating ? 'This erases your lab’s cluster.' : 'This browser keeps one lab, and the example.' }}
          {{ whyMissing('savedLabs') }}
        </DialogDescription>
        <DialogDescription v-else-if="branches.branch && !branches.inLesson" class="second">
          The lab “{{ branches.branch.original }}” has a branch. Keep or discard it before you open another lab.
        </DialogDescription>
        <DialogDescription v-else-if="lab.state?.ownIsEphemeral" class="problem">
          The current lab is ephemeral. Opening another lab discards it and its workspace.
        </DialogDescription>
        <DialogDescription v-else class="second">
          A lab is a cluster and its files. Opening another lab saves and stops this one, and closes its “This computer”
          tabs.
        </DialogDescription>
        <p v-if="error" class="problem selectable" role="alert">{{ error }}</p>
        <div class="scroller">
          <RequestedPorts v-if="!creating && isOffered('forward.ports') && hostHas('hostPorts')" />
          <fieldset :disabled="busy">
            <NewLabForm v-if="creating" :initial="creating" :labs="labs" @create="create" @cancel="showForm(false)" />
            <ul v-else-if="labs.length > 0">
              <LabRow
                v-for="each in labs"
                :key="each.name"
                :lab="each"
                :labs="labs"
                :run="run"
                :current="each.name === lab.state?.name && !lab.state.ephemeral"
              />
            </ul>
            <p v-else-if="hostHas('savedLabs')" class="second">No stored labs.</p>
            <RecentlyDeleted v-if="!creating" :labs="labs" :run="run" />
          </fieldset>
        </div>
        <div v-if="!creating" class="heading footer">
          <button class="button" :disabled="busy" @click="openExample(run)">
            {{ appCommands[lab.state?.example ? 'lab.suggestions' : 'lab.example'].title }}
          </button>
          <button v-if="commands.isEnabled('lab.exercise')" class="button" @click="makeExercise">
            {{ appCommands['lab.exercise'].title }}
          </button>
        </div>
      </DialogContent>
    </DialogPortal>
  </DialogRoot>
</template>

<style>
.labs-dialog {
  display: flex;
  flex-direction: column;
  gap: var(--space-3);
  width: min(700px, calc(100vw - 32px));
  padding: var(--space-4) var(--space-5) var(--space-5);
}
.labs-dialog .heading {
  display: flex;
  align-items: center;
  gap: var(--space-2);
}
.labs-dialog .footer {
  padding-top: var(--space-3);
  border-top: 1px solid var(--hairline-strong);
}
.labs-dialog h1 {
  flex: 1;
}
.labs-dialog .problem {
  color: var(--danger);
  overflow-wrap: anywhere;
}
.labs-dialog .scroller {
  margin: -4px;
  padding: 4px;
  overflow: auto;
}
.labs-dialog fieldset {
  min-width: 0;
  margin: 0;
  padding: 0;
  border: 0;
}
.labs-dialog ul {
  display: grid;
  gap: var(--space-2);
}
</style>
