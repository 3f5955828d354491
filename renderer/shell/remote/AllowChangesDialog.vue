<script setup lang="ts">
import type { RemoteState } from '../../../preload/contract/remote.ts'
import { overlay } from '../../shared/stores/overlay.ts'
import { call } from '../../shared/bridge/bridge.ts'
import OverlayDialog from '../../shared/components/OverlayDialog.vue'
import { useAction } from '../../shared/components/use-action.ts'

const props = defineProps<{ remote: RemoteState }>()
const { error, run } = useAction()

async function allow(): Promise<void> {
  await call('remote.setWritable', { writable: true, context: props.remote.context })
  overlay.value = undefined
}
</script>

<template>
  <OverlayDialog title="Allow changes to a real cluster?" :error="error">
    <template #description>
      Until you disconnect, what you apply, scale or delete in this window changes <b>{{ remote.context }}</b> at
      {{ remote.server }}. There is no undo.
    </template>
    <div class="row">
      <button class="button" @click="overlay = undefined">Stay read-only</button>
      <button class="button danger" @click="run(allow)">Allow changes</button>
    </div>
  </OverlayDialog>
</template>
