<script setup lang="ts">
import { GitBranch, GitCompareArrows } from '@lucide/vue'
import { computed, defineAsyncComponent } from 'vue'
import { useNavigation } from '../../shared/stores/navigation.ts'
import { clockText } from '../../shared/format/time.ts'
import { showLabs } from '../../shell/labs/labs.ts'
import { keptAs, useBranches } from '../../shared/stores/branches.ts'

const BranchDialog = defineAsyncComponent(() => import('./BranchDialog.vue'))

const branches = useBranches()
const navigation = useNavigation()
const split = computed(() => {
  const { branch } = branches
  return branch && `split at ${clockText(branch.splitAt)}${branch.label && `, ${branch.label}`}`
})
const fate = computed(() =>
  branches.inLesson
    ? 'The checks follow the side that you see, and only that side is kept when you leave.'
    : `It is discarded when Orrery quits${branches.branch?.ofReplay ? '' : ', unless you keep it'}.`,
)
</script>

<template>
  <section v-if="branches.replay" class="branch-bar" aria-label="Replay">
    <GitBranch :size="15" aria-hidden="true" />
    <strong role="status">{{ branches.replay.goingBack ? 'Going back' : 'Replaying the run for a branch' }}</strong>
    <progress aria-label="Replay progress" :value="branches.replay.fraction ?? 0" />
    <p class="second clip">
      {{ branches.replay.time === undefined ? 'Starting' : `Reached ${clockText(branches.replay.time)}` }}
    </p>
    <button class="button" @click="branches.cancel()">Cancel</button>
  </section>
  <section v-else-if="branches.branch" class="branch-bar" :class="{ shown: branches.branch.shown }" aria-label="Branch">
    <GitBranch :size="15" aria-hidden="true" />
    <div class="lab-switch" role="group" aria-label="Lab in the window">
      <button class="button" :aria-pressed="branches.branch.shown" @click="branches.show('branch')">Branch</button>
      <button class="button" :aria-pressed="!branches.branch.shown" @click="branches.show('original')">Original</button>
    </div>
    <p class="clip" :title="`The branch ${split}. ${fate}`">
      <template v-if="branches.branch.shown"
        ><strong>{{ branches.inLesson ? 'Branch' : 'Temporary branch' }}</strong
        >, {{ split }}</template
      >
      <template v-else
        ><strong>{{ branches.branch.ofReplay ? 'The replay is the original.' : 'Original lab.' }}</strong> Its branch
        {{ split }}</template
      >
    </p>
    <button class="button" @click="navigation.go('compare')"><GitCompareArrows :size="13" />Compare</button>
    <button
      v-if="!branches.inLesson"
      class="button"
      title="Use kubectl on the branch"
      @click="branches.dialog = { type: 'kubeconfig' }"
    >
      Kubeconfig
    </button>
    <button
      v-if="!branches.branch.ofReplay"
      class="button"
      :title="branches.inLesson ? 'Go on in the branch only' : 'Save the branch as a lab'"
      @click="branches.dialog = { type: 'keep' }"
    >
      Keep…
    </button>
    <button class="button" title="Discard the branch" @click="branches.dialog = { type: 'discard' }">Discard…</button>
  </section>
  <section v-else-if="keptAs && branches.allowed && !branches.inLesson" class="branch-bar" aria-label="Kept branch">
    <GitBranch :size="15" aria-hidden="true" />
    <p role="status">The branch was saved as the lab “{{ keptAs }}”. This is the original.</p>
    <button class="button" @click="((keptAs = undefined), showLabs())">Show labs</button>
    <button class="button" @click="keptAs = undefined">Dismiss</button>
  </section>
  <BranchDialog v-if="branches.dialog" :key="branches.dialog.type" :dialog="branches.dialog" />
</template>

<style scoped>
.branch-bar {
  display: flex;
  flex: none;
  align-items: center;
  gap: var(--space-2);
  padding: var(--space-1) var(--space-4);
  border-bottom: 1px solid var(--hairline-strong);
  background: var(--depth-1);
}
.shown {
  background: color-mix(in srgb, var(--traffic-watch) 16%, var(--depth-1));
}
svg,
strong {
  flex: none;
}
p {
  flex: 1;
  min-width: 0;
  margin-left: var(--space-1);
}
progress {
  width: 240px;
  accent-color: var(--accent);
}
</style>
