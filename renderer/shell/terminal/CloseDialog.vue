<script setup lang="ts">
import { endProgramsText } from '../../../preload/contract/terminal.ts'
import ConfirmDialog from '../../shared/components/ConfirmDialog.vue'
import { useTerminals } from '../../shared/stores/terminals.ts'
import { waysBack } from '../../shared/stores/confirmation.ts'

const props = defineProps<{ ids: readonly string[]; programs: readonly string[] }>()
const terminals = useTerminals()

function close(): void {
  for (const id of props.ids) void terminals.close(id)
}
</script>

<template>
  <ConfirmDialog
    title="Close the terminal?"
    action="Close"
    :way-back="waysBack.none"
    @confirm="close"
    @close="terminals.closing = undefined"
  >
    <p>{{ endProgramsText(programs) }}</p>
  </ConfirmDialog>
</template>
