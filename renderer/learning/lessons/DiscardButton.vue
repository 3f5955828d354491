<script setup lang="ts">
import type { SavedLesson } from '../../../preload/contract/study.ts'
import { useLesson } from '../../shared/stores/lessons.ts'

const props = defineProps<{ saved: SavedLesson }>()
const emit = defineEmits<{ discarded: [] }>()
const lesson = useLesson()

async function discard(): Promise<void> {
  if (await lesson.discard(props.saved)) emit('discarded')
}
</script>

<template>
  <button class="button" @click="discard">Discard…</button>
</template>
