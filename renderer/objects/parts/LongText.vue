<script setup lang="ts">
import { computed, ref } from 'vue'
import { counted } from '../../../main/text/number.ts'
import BreakableText from '../../shared/design/BreakableText.vue'

/** Shows the start of a long text, and more of it on request. */
const props = defineProps<{ text: string }>()
const [previewLength, previewLines, pageLength] = [400, 12, 20_000]
const pages = ref(0)
const shown = computed(() =>
  pages.value > 0
    ? props.text.slice(0, pages.value * pageLength)
    : props.text.slice(0, previewLength).split('\n', previewLines).join('\n'),
)
</script>

<template>
  <span class="selectable"><BreakableText :text="shown" /></span>
  <button v-if="shown.length < text.length" class="more" @click="pages++">
    … {{ counted(text.length - shown.length, 'more character') }}
  </button>
</template>

<style scoped>
.more {
  display: block;
  color: var(--accent-text);
  font-family: var(--face-words);
  white-space: normal;
}
</style>
