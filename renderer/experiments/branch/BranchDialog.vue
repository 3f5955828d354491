<script setup lang="ts">
import { computed, onBeforeUnmount, ref, watch } from 'vue'
import { asSentence } from '../../../preload/contract/letter-case.ts'
import { useLab } from '../../shared/stores/lab.ts'
import { useLesson } from '../../shared/stores/lessons.ts'
import { reportFailure } from '../../shared/stores/report-failure.ts'
import { overlay } from '../../shared/stores/overlay.ts'
import { call } from '../../shared/bridge/bridge.ts'
import { vFocus } from '../../shared/design/v-focus.ts'
import { freeName, nameInput, restoreQuestion } from '../../shell/labs/labs.ts'
import OverlayDialog from '../../shared/components/OverlayDialog.vue'
import { useAction } from '../../shared/components/use-action.ts'
import KubeconfigCommand from '../../shell/settings/KubeconfigCommand.vue'
import GoBackDialog from './GoBackDialog.vue'
import { keptAs, useBranches, type BranchDialog } from '../../shared/stores/branches.ts'
import { hostHas, whyMissing } from '../../shared/bridge/host.ts'
import ConfirmDialog from '../../shared/components/ConfirmDialog.vue'
import { askFirst, waysBack, type Confirmed } from '../../shared/stores/confirmation.ts'

const props = defineProps<{ dialog: BranchDialog }>()
const branches = useBranches()
const lab = useLab()
const lesson = useLesson()
const { busy, error, run } = useAction()

const titles = {
  keep: 'Keep the branch',
  kubeconfig: 'Use kubectl on the branch',
  refused: 'Cannot branch from there',
  notGoneBack: 'Cannot go back there',
}

const close = (): void => (branches.dialog = undefined)
/** An answer may have opened the next dialog. */
const closeThis = (): void => void (branches.dialog === props.dialog && close())
const wayBack = computed(() =>
  branches.inLesson ? lesson.wayBack : branches.branch?.ofReplay ? waysBack.none : waysBack.trash,
)
overlay.value = 'branch'
watch(overlay, (shown) => shown === 'branch' || close())
onBeforeUnmount(() => {
  if (overlay.value === 'branch' && !branches.dialog) overlay.value = undefined
})

const taken = ref<readonly { name: string }[]>([])
const typedName = ref<string>()
const name = computed({
  get: () => typedName.value ?? freeName(`${branches.branch?.original.slice(0, 30)}-branch`, taken.value),
  set: (value: string) => (typedName.value = value),
})
if (props.dialog.type === 'keep' && !branches.inLesson)
  call('lab.list', null).then((labs) => (taken.value = labs), reportFailure('The labs were not listed'))

function keep(open: boolean): void {
  const wanted = { name: name.value }
  void run(async () => {
    await call('branch.keep', wanted)
    branches.leaveView()
    close()
    keptAs.value = wanted.name
    if (!open) return
    await call('lab.switch', wanted)
    keptAs.value = undefined
  })
}

function keepInLesson(confirmed: Confirmed): void {
  confirmed.call('branch.keep', { name: '' }).then(branches.leaveView, reportFailure('The branch was not kept'))
}

function discard(confirmed: Confirmed): void {
  confirmed.call('branch.discard', null).then(branches.leaveView, reportFailure('The branch was not discarded'))
}

async function restore(checkpoint: string): Promise<void> {
  const confirmed = await askFirst(restoreQuestion(checkpoint))
  if (confirmed) await run(() => confirmed.call('checkpoint.restore', { name: checkpoint }).then(close))
}
</script>

<template>
  <GoBackDialog v-if="dialog.type === 'goBack'" :target="dialog.target" @close="closeThis" />
  <ConfirmDialog
    v-else-if="dialog.type === 'discard'"
    title="Discard the branch?"
    action="Discard"
    :way-back="wayBack"
    @confirm="discard"
    @close="closeThis"
  >
    <p>This deletes the branch's cluster and workspace. The original is not changed.</p>
  </ConfirmDialog>
  <ConfirmDialog
    v-else-if="dialog.type === 'replace'"
    title="Replace the branch?"
    action="Replace"
    :way-back="wayBack"
    @confirm="(confirmed) => dialog.type === 'replace' && branches.create(dialog.request, confirmed)"
    @close="closeThis"
  >
    <p>A lab has one branch at a time. The current one is discarded when the new one opens.</p>
    <template v-if="!branches.branch?.ofReplay" #instead>
      <button class="button" @click="branches.dialog = { type: 'keep' }">Keep it first…</button>
    </template>
  </ConfirmDialog>
  <ConfirmDialog
    v-else-if="dialog.type === 'keep' && branches.inLesson"
    title="Keep the branch?"
    action="Keep"
    :way-back="wayBack"
    @confirm="keepInLesson"
    @close="closeThis"
  >
    <p>The lesson goes on in the branch, and the original is deleted.</p>
  </ConfirmDialog>
  <ConfirmDialog
    v-else-if="dialog.type === 'unscored'"
    title="Branch without a score?"
    action="Branch"
    @confirm="dialog.type === 'unscored' && branches.branchAt(dialog.target, true)"
    @close="closeThis"
  >
    <p>This attempt at the incident will then be unscored, on both sides. Restart the lesson for a new score.</p>
  </ConfirmDialog>
  <OverlayDialog v-else :title="titles[dialog.type]" :error="error">
    <template #description>
      <template v-if="dialog.type === 'notGoneBack'">
        {{ asSentence(dialog.refusal.message) }} The lesson is as it was.
      </template>
      <template v-else-if="dialog.type === 'keep' && !hostHas('savedLabs')">{{ whyMissing('savedLabs') }}</template>
      <template v-else-if="dialog.type === 'keep'">
        Saves the branch's cluster and workspace as a lab, and closes the branch. As in any saved lab, containers
        restart when you open it; the timeline and traffic results are not saved.
      </template>
      <template v-else-if="dialog.type === 'refused'">{{ asSentence(dialog.refusal.message) }}</template>
      <template v-else>
        The branch has its own API server port. Run this in a shell on your computer; other shells stay with the
        original.
      </template>
    </template>

    <div v-if="dialog.type === 'keep' && !hostHas('savedLabs')" class="row">
      <button class="button" @click="close">OK</button>
    </div>
    <form
      v-else-if="dialog.type === 'keep'"
      class="row"
      @submit.prevent="keep($event.submitter?.id === 'keep-and-open')"
    >
      <label>Lab name<input v-model="name" v-focus class="field fact" v-bind="nameInput" /></label>
      <button class="button primary" :disabled="busy">Keep</button>
      <button
        v-if="!branches.branch?.originalIsEphemeral"
        id="keep-and-open"
        class="button"
        title="Also saves and stops the original"
        :disabled="busy"
      >
        Keep and open
      </button>
    </form>
    <template v-else-if="dialog.type === 'refused' || dialog.type === 'notGoneBack'">
      <div class="row">
        <button class="button" @click="close">OK</button>
        <button
          v-if="dialog.refusal.checkpoint"
          class="button"
          :title="`orrery lab restore ${lab.state?.name} ${dialog.refusal.checkpoint}`"
          :disabled="busy"
          @click="restore(dialog.refusal.checkpoint)"
        >
          Restore “{{ dialog.refusal.checkpoint }}”…
        </button>
      </div>
    </template>
    <KubeconfigCommand
      v-else-if="branches.branch && lab.state"
      :path="branches.branch.kubeconfigPath"
      :platform="lab.state.platform"
    />
  </OverlayDialog>
</template>
