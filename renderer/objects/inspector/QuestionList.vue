<script setup lang="ts">
import type { ApiObject } from '../../../main/explain/objects/object.ts'
import { useNavigation } from '../../shared/stores/navigation.ts'
import { questionsFor } from '../answers/answers.ts'

/** The questions about an object. Those that its state raises come first. */
defineProps<{ object: ApiObject }>()
defineEmits<{ ask: [id: string] }>()
const navigation = useNavigation()
</script>

<template>
  <nav aria-label="Questions">
    <button
      v-for="each in questionsFor(object).filter(({ isInHistory }) => !isInHistory)"
      :key="each.id"
      :data-question="each.id"
      :class="{ pressing: each.pressing?.(object) }"
      :aria-current="each.id === navigation.question"
      @click="$emit('ask', each.id)"
    >
      {{ each.question }}
    </button>
  </nav>
</template>

<style scoped>
nav {
  display: grid;
  align-content: start;
}
button {
  padding: 3px var(--space-2);
  border-radius: var(--radius);
  outline-offset: -2px;
}
button:hover {
  background: var(--depth-hover);
}
.pressing {
  font-weight: 600;
}
button[aria-current='true'] {
  background: var(--depth-chosen);
  color: var(--accent-text);
}
</style>
