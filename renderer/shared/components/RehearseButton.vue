<script setup lang="ts">
import { Drama } from '@lucide/vue'
import type { RehearsalTarget } from '../../../preload/contract/rehearsal-window.ts'
import { canRehearse, openRehearseDialog, targetText } from '../stores/rehearsal.ts'

/** Renders nothing where a rehearsal is not possible. */
defineProps<{ target: RehearsalTarget | undefined }>()
</script>

<template>
  <button
    v-if="target && canRehearse(target)"
    class="button"
    :title="`Try rollouts, drains and failures on a copy of ${targetText(target)}`"
    @click="openRehearseDialog(target)"
  >
    <Drama :size="12" aria-hidden="true" />Rehearse…
  </button>
</template>
