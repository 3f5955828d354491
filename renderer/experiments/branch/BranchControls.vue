<script setup lang="ts">
import { ChevronDown, GitBranch } from '@lucide/vue'
import { computed } from 'vue'
import type { CommandId } from '../../../preload/contract/app-commands.ts'
import ActionMenu from '../../shared/design/ActionMenu.vue'
import { clockText } from '../../../main/text/time.ts'
import { useBranches } from '../../shared/stores/branches.ts'
import { commandAction } from '../../shell/menu/command-action.ts'
import { hostHas } from '../../shared/bridge/host.ts'

/** Stands beside the lab's name, and says which side of a branch the window shows. */
const branches = useBranches()
const ids: readonly CommandId[] = ['go.compare', 'branch.kubeconfig', 'branch.keep', 'branch.discard']
const description = computed(() => {
  const { branch, inLesson } = branches
  if (!branch) return ''
  const fate = inLesson
    ? 'The checks follow the side that you see. When you leave, the other side moves to Recently deleted.'
    : branch.ofReplay
      ? 'It ends with the replay.'
      : hostHas('savedLabs') && !branch.originalIsEphemeral
        ? 'When Orrery quits, it is saved as a lab.'
        : 'When Orrery quits, it moves to Recently deleted.'
  const origin = branch.ofReplay ? ' from the replay' : ''
  return `The branch split${origin} at ${clockText(branch.splitAt)}${branch.label && `, ${branch.label}`}. ${fate}`
})
const progress = computed(() =>
  branches.replay?.time === undefined ? 'Starting' : `Reached ${clockText(branches.replay.time)}`,
)
</script>

<template>
  <section v-if="branches.replay" class="branch" aria-label="Replay">
    <strong role="status">{{ branches.replay.goingBack ? 'Going back' : 'Making a branch' }}</strong>
    <progress aria-label="Replay progress" :value="branches.replay.fraction ?? 0" :title="progress" />
    <button class="button" @click="branches.cancel()">Cancel</button>
  </section>
  <section v-else-if="branches.branch" class="branch" aria-label="Branch">
    <div class="lab-switch" role="group" aria-label="Lab in the window" :title="description">
      <button class="button" :aria-pressed="branches.branch.shown" @click="branches.show('branch')">
        <GitBranch :size="13" aria-hidden="true" />Branch
      </button>
      <button class="button" :aria-pressed="!branches.branch.shown" @click="branches.show('original')">Original</button>
    </div>
    <ActionMenu
      class="icon-button"
      aria-label="Compare, keep or discard"
      title="Compare, keep or discard"
      align="start"
      :description="description"
      :groups="[ids.map((id) => commandAction(id))]"
    >
      <ChevronDown :size="15" />
    </ActionMenu>
  </section>
</template>

<style scoped>
.branch {
  display: flex;
  flex: none;
  align-items: center;
  gap: var(--space-1);
  margin-left: var(--space-1);
  white-space: nowrap;
}
.lab-switch svg {
  margin: 0;
}
progress {
  width: 90px;
  margin: 0 var(--space-1);
  accent-color: var(--accent);
}
</style>
