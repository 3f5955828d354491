<script setup lang="ts">
import { Undo2 } from '@lucide/vue'
import { beforeCommand, useBranches } from '../../shared/stores/branches.ts'
import type { TraceGroup } from '../../shared/stores/group-traces.ts'

/** `named`: the command is not the one beside the button, so the label names it. */
defineProps<{ command: TraceGroup; named?: boolean }>()
const branches = useBranches()
</script>

<template>
  <button
    v-if="branches.inLesson"
    class="button go-back"
    :title="`Return the lesson and its cluster to just before ${command.title}`"
    :aria-label="`Go back to before ${named ? command.title : 'this command'}`"
    :disabled="branches.replay !== undefined"
    @click="branches.askToGoBack(beforeCommand(command))"
  >
    <Undo2 :size="13" aria-hidden="true" />
    <span class="clip"
      >Go back<span class="rest"> to before {{ named ? command.title : 'this command' }}</span></span
    >
  </button>
</template>

<style scoped>
.button {
  flex: none;
  align-self: center;
  max-width: 280px;
  min-height: 24px;
}
svg {
  flex: none;
}
/* Beside a lesson, the terminal's bar needs the room for its tabs. */
@media (width < 1600px) {
  .rest {
    display: none;
  }
  /* Outranks the bar's rule that shrinks its buttons. */
  button.button.go-back {
    flex: none;
  }
}
/* The lesson's heading has the same action. */
@container terminal-bar (width < 680px) {
  .go-back {
    display: none;
  }
}
</style>
