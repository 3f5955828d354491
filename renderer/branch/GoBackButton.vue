<script setup lang="ts">
import { Undo2 } from '@lucide/vue'
import { beforeCommand, useBranches } from '../stores/branches.ts'
import type { TraceGroup } from '../stores/group-traces.ts'

/** `named`: the command is not the one beside the button, so the label names it. */
defineProps<{ command: TraceGroup; named?: boolean }>()
const branches = useBranches()
</script>

<template>
  <button
    v-if="branches.inLesson"
    class="button"
    :title="`Return the lesson and its cluster to just before ${command.title}`"
    :disabled="branches.replay !== undefined"
    @click="branches.askToGoBack(beforeCommand(command))"
  >
    <Undo2 :size="13" aria-hidden="true" />
    <span v-if="named" class="clip"
      >Go back to before <span class="fact">{{ command.title }}</span></span
    >
    <span v-else class="clip">Go back to before this command</span>
  </button>
</template>

<style scoped>
.button {
  align-self: center;
  min-width: 96px;
  max-width: 280px;
  min-height: 24px;
}
svg {
  flex: none;
}
</style>
