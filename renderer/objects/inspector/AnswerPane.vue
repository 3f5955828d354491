<script setup lang="ts">
import { ArrowLeft } from '@lucide/vue'
import type { ApiObject } from '../../../main/explain/objects/object.ts'
import type { Answer } from '../answers/answers.ts'
import QuestionList from './QuestionList.vue'

/** An answer, which takes the Overview's place. Where there is room, the other questions stand beside it. */
defineProps<{ object: ApiObject; answer: Answer }>()
defineEmits<{ ask: [id: string]; close: [] }>()
</script>

<template>
  <div class="pane">
    <QuestionList class="others" :object="object" @ask="$emit('ask', $event)" />
    <section class="answer" :aria-label="answer.question" tabindex="-1">
      <h2 class="question">
        <button class="icon-button" aria-label="Return to the Overview" title="Overview" @click="$emit('close')">
          <ArrowLeft :size="15" /></button
        >{{ answer.question }}
      </h2>
      <component :is="answer.component" :key="`${answer.id} ${object.metadata.uid}`" :object="object" />
    </section>
  </div>
</template>

<style scoped>
.answer {
  display: grid;
  grid-template-columns: minmax(0, 1fr);
  gap: var(--space-3);
  outline: none;
}
.question {
  display: flex;
  align-items: center;
  margin: -4px 0 -8px -7px;
}
@container inspector (width < 760px) {
  .pane .others {
    display: none;
  }
}
@container inspector (width >= 760px) {
  .pane {
    display: flex;
    align-items: flex-start;
    gap: var(--space-5);
  }
  .answer {
    flex: 1;
    min-width: 0;
  }
  .others {
    position: sticky;
    top: 0;
    width: 204px;
  }
}
</style>
