<script setup lang="ts">
import type { RemoteState } from '../../../preload/contract/remote.ts'
import { overlay } from '../../shared/stores/overlay.ts'
import { call } from '../../shared/bridge/bridge.ts'
import ConfirmDialog from '../../shared/components/ConfirmDialog.vue'
import { reportFailure } from '../../shared/stores/report-failure.ts'

const props = defineProps<{ remote: RemoteState }>()

function allow(): void {
  const request = { writable: true, context: props.remote.context }
  call('remote.setWritable', request).catch(reportFailure('Changes were not allowed'))
}
</script>

<template>
  <ConfirmDialog
    title="Allow changes to a real cluster?"
    action="Allow changes"
    way-back="There is no undo."
    @confirm="allow"
    @close="overlay = undefined"
  >
    <p>
      Until you disconnect, what you apply, scale or delete in this window changes <b>{{ remote.context }}</b> at
      {{ remote.server }}.
    </p>
  </ConfirmDialog>
</template>
