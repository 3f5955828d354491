<script setup lang="ts">
import { List } from '@lucide/vue'
import { computed } from 'vue'
import { commandText } from '../../../main/explain/story/share/command-text.ts'
import { useSubject } from '../../shared/stores/subject.ts'
import { useLately } from '../lately/store.ts'

/** Names the caption's story, and leads to the others. */
const lately = useLately()
const subject = useSubject()
const texts = computed(() =>
  subject.lineParts.length > 0 ? subject.lineParts.map(({ command }) => commandText(command)) : [subject.offered.text],
)
/** Each command of a line is cut by itself, so that more than the first can be seen. */
const shown = computed(() =>
  texts.value.length > 2 ? [texts.value[0], `${texts.value.length - 1} more`] : texts.value,
)
</script>

<template>
  <button
    class="subject"
    :aria-label="`Story of ${texts.join('; ')}`"
    :aria-expanded="lately.isShown"
    :title="[...texts, 'Click for the other stories'].join('\n')"
    @click="lately.toggle()"
  >
    <template v-for="(text, index) in shown" :key="index">
      <span v-if="index > 0" class="fact second" aria-hidden="true">;</span>
      <b class="fact clip" :class="{ count: index > 0 && texts.length > 2 }">{{ text }}</b>
    </template>
    <List :size="13" aria-hidden="true" />
  </button>
</template>

<style scoped>
.subject {
  display: flex;
  flex: 0 1 auto;
  align-items: center;
  gap: 6px;
  min-width: 90px;
  max-width: 30%;
  height: 24px;
  padding: 0 var(--space-1) 0 var(--space-2);
  border-radius: var(--radius);
}
.subject:hover {
  background: var(--depth-hover);
}
.subject > :not(b),
.count {
  flex: none;
}
b {
  color: var(--accent-text);
  font-weight: 500;
}
</style>
