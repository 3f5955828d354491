<script setup lang="ts">
import { markedParts, type Prose } from '../../../main/text/marked-text.ts'

/** Renders a sentence, with backticked names and values as code. The slot `code` can render those. */
defineProps<{ text: Prose }>()
</script>

<template>
  <span class="sentence"
    ><component
      :is="part.isCode ? 'bdi' : 'span'"
      v-for="(part, index) in markedParts(text)"
      :key="index"
      :class="{ fact: part.isCode }"
      ><slot v-if="part.isCode" name="code" :code="part.text">{{ part.text }}</slot
      ><template v-else>{{ part.text }}</template></component
    ></span
  >
</template>

<style scoped>
.sentence {
  overflow-wrap: anywhere;
}
.fact {
  padding: 0 3px;
  border-radius: 3px;
  background: color-mix(in srgb, var(--text) 9%, transparent);
  font-size: max(var(--size-text), 0.9em);
  font-weight: 400;
  /* The typeface’s own height would push a line of prose apart. */
  line-height: 1;
}
</style>
