<script setup lang="ts">
import { unknownPart } from '../../../main/explain/diagnosis/brief.ts'
import { asSentence } from '../../../preload/contract/letter-case.ts'
import type { Prose } from '../../../main/text/marked-text.ts'
import CauseText from '../../shared/design/CauseText.vue'

/** For a symptom whose cause was not found. With a suspect, the cause is likely and not proven. */
defineProps<{ checked: readonly Prose[]; hasSuspect?: boolean; isSymptom?: boolean }>()
</script>

<template>
  <div class="checked">
    <h3>
      {{ hasSuspect ? 'The culprit is likely, not proven' : `The ${unknownPart({ isSymptom })} is not known` }}. What
      was checked:
    </h3>
    <ul class="second selectable">
      <li v-for="(clause, index) in checked" :key="index">
        <CauseText :text="asSentence(clause)" />
      </li>
    </ul>
  </div>
</template>

<style scoped>
.checked,
h3 {
  font-size: var(--size-text);
}

h3 {
  font-weight: 600;
}

ul {
  padding-left: var(--space-4);
  list-style: disc;
}
</style>
