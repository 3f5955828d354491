<script setup lang="ts">
import { X } from '@lucide/vue'
import type { Prose } from '../../../main/text/marked-text.ts'
import CauseText from '../../shared/design/CauseText.vue'

/** One of Orrery's own lines under the terminal: a mark, a sentence and an action. `link` begins the sentence. */
defineProps<{ text: Prose; link?: Prose }>()
defineEmits<{ dismiss: []; follow: [] }>()
</script>

<template>
  <div class="hint">
    <span class="mark" aria-hidden="true"><slot name="mark" /></span>
    <div class="body">
      <span v-if="text">
        <button v-if="link" class="link" title="Open in the editor" @click="$emit('follow')">
          <CauseText :text="link" /></button
        ><CauseText class="selectable" :text="text" />
      </span>
      <slot />
    </div>
    <button class="icon-button" aria-label="Dismiss the hint" title="Dismiss" @click="$emit('dismiss')">
      <X :size="13" />
    </button>
  </div>
</template>

<style scoped>
.hint {
  display: flex;
  align-items: flex-start;
  gap: var(--space-2);
  padding: 0 6px 0 14px;
  border-top: 1px solid var(--hairline);
  background: var(--depth-2);
  line-height: 20px;
}
.mark {
  display: grid;
  flex: none;
  place-items: center;
  height: 26px;
  color: var(--accent);
}
.body {
  display: flex;
  flex: 1;
  flex-wrap: wrap;
  align-items: baseline;
  gap: 0 var(--space-3);
  min-width: 0;
  padding: 3px 0;
}
.link {
  color: var(--accent);
  text-decoration: underline;
}
.icon-button {
  flex: none;
  height: 26px;
}
</style>
