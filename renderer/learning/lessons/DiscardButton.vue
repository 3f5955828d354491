<script setup lang="ts">
import { ref } from 'vue'
import type { SavedLesson } from '../../../preload/contract/study.ts'
import { useLesson } from '../../shared/stores/lessons.ts'

const props = defineProps<{ saved: SavedLesson }>()
const emit = defineEmits<{ discarded: [] }>()
const lesson = useLesson()
const confirming = ref(false)

async function click(): Promise<void> {
  confirming.value = !confirming.value
  if (confirming.value) return
  await lesson.discard(props.saved.id)
  emit('discarded')
}
</script>

<template>
  <button class="button" :class="{ danger: confirming }" @click="click" @blur="confirming = false">
    {{ confirming ? 'Delete its cluster?' : 'Discard' }}
  </button>
</template>
