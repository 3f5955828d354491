<script setup lang="ts">
import ChangeNews from './ChangeNews.vue'
import DiffLines from './DiffLines.vue'
import type { ReviewedChange } from './use-review.ts'

/** `namespace` is set if some objects name none. */
defineProps<{ changes: readonly ReviewedChange[]; namespace: string | undefined }>()
const openMax = 10
</script>

<template>
  <section class="changes selectable" aria-label="Dry run" tabindex="0">
    <p class="second">
      Server dry run. Nothing is stored until you apply.
      <template v-if="namespace">
        Objects that name no namespace go to <strong class="fact">{{ namespace }}</strong>.
      </template>
    </p>
    <details v-for="(change, index) in changes" :key="index" :open="index < openMax || change.news.length > 0">
      <summary class="clip" :title="change.title">
        <strong>{{ change.outcome }}</strong> <span class="fact">{{ change.title }}</span>
      </summary>
      <p v-if="change.message" class="message">{{ change.message }}</p>
      <ChangeNews class="news" :news="change.news" />
      <DiffLines :lines="change.lines" />
    </details>
  </section>
</template>

<style scoped>
.changes {
  flex: 1;
  min-height: 0;
  outline-offset: -2px;
  overflow: auto;
  overflow-wrap: anywhere;
}
p,
summary {
  padding: 6px var(--space-4);
}
summary {
  border-block: 1px solid var(--hairline);
  background: var(--depth-2);
  outline-offset: -2px;
}
.news {
  padding-inline: var(--space-4);
}
.message {
  color: var(--warning);
}
</style>
