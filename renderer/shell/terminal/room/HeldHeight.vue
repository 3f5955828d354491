<script setup lang="ts">
import { onScopeDispose, ref, useTemplateRef, watch } from 'vue'
import { onResize } from '../../../shared/design/on-resize.ts'
import { useTerminalRoom } from './store.ts'

/** A hint goes when the next command starts. Its place stays until that command's answer, so the edge moves once. */
const holdMs = 900
const room = useTerminalRoom()
const content = useTemplateRef('content')
const held = ref(0)
let timer: ReturnType<typeof setTimeout> | undefined

function follow(): void {
  clearTimeout(timer)
  held.value = content.value?.offsetHeight ?? 0
}
onResize(
  () => [content.value],
  () => {
    clearTimeout(timer)
    if ((content.value?.offsetHeight ?? 0) >= held.value) follow()
    else timer = setTimeout(follow, holdMs)
  },
)
watch(() => room.height, follow)
onScopeDispose(() => clearTimeout(timer))
</script>

<template>
  <div :style="{ minHeight: `${held}px` }" @click="follow">
    <div ref="content"><slot /></div>
  </div>
</template>
