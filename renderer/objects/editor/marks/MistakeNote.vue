<script setup lang="ts">
import { ChevronDown, ChevronUp, Triangle } from '@lucide/vue'
import { unmarked } from '../../../../main/text/marked-text.ts'
import BreakableText from '../../../shared/design/BreakableText.vue'
import CauseText from '../../../shared/design/CauseText.vue'
import { commandKeyText } from '../../../shared/design/keys.ts'
import StateMark from '../../../shared/design/StateMark.vue'
import type { Mark } from './mistakes.ts'

/** Explains one of the text's mistakes. `index` counts from 0. */
defineProps<{ mark: Mark; index: number; count: number }>()
defineEmits<{ show: []; step: [step: 1 | -1]; fix: [mark: Mark] }>()
</script>

<template>
  <section class="note" aria-label="Mistakes">
    <div :key="unmarked(mark.text)" class="words" tabindex="0" role="group" aria-label="Explanation">
      <p class="selectable">
        <button
          class="place"
          :class="mark.severity"
          :title="`Go to this line (${commandKeyText('edit.nextMistake')} goes to the next mistake)`"
          @click="$emit('show')"
        >
          <StateMark v-if="mark.severity === 'error'" mark="failed" label="Error" :size="13" />
          <Triangle v-else role="img" aria-label="Warning" :aria-hidden="false" :size="12" fill="currentColor" />
          Line {{ mark.line }}
        </button>
        <CauseText :text="mark.text">
          <template #code="{ code }">
            <template v-for="(step, at) in code.split(/(?<=\.)(?=[a-z])/i)" :key="at"
              ><wbr v-if="at > 0" /><BreakableText :text="step"
            /></template>
          </template>
        </CauseText>
      </p>
      <details v-if="mark.serverMessage">
        <summary class="second">The API server’s message</summary>
        <p class="fact selectable">{{ mark.serverMessage }}</p>
      </details>
    </div>
    <div v-if="mark.fix || count > 1" class="actions">
      <button v-if="mark.fix" class="button fix" @click="$emit('fix', mark)">
        <CauseText :text="mark.fix.title" />
        <kbd aria-hidden="true">{{ commandKeyText('edit.fixMistake') }}</kbd>
      </button>
      <div v-if="count > 1" class="steps" data-repeats>
        <span class="second">{{ index + 1 }} of {{ count }}</span>
        <button
          class="icon-button"
          aria-label="Previous mistake"
          :title="`Previous mistake (${commandKeyText('edit.previousMistake')})`"
          @click="$emit('step', -1)"
        >
          <ChevronUp :size="16" />
        </button>
        <button
          class="icon-button"
          aria-label="Next mistake"
          :title="`Next mistake (${commandKeyText('edit.nextMistake')})`"
          @click="$emit('step', 1)"
        >
          <ChevronDown :size="16" />
          <kbd aria-hidden="true">{{ commandKeyText('edit.nextMistake') }}</kbd>
        </button>
      </div>
    </div>
  </section>
</template>

<style scoped>
.note {
  display: flex;
  flex-direction: column;
  gap: 4px;
  min-height: 0;
}
.words {
  min-height: 0;
  outline-offset: -2px;
  overflow: auto;
}
.place {
  display: inline-flex;
  align-items: baseline;
  gap: 5px;
  margin-right: 6px;
  font-weight: 600;
  outline-offset: -2px;
}
.place svg {
  align-self: center;
}
.place:hover {
  text-decoration: underline;
}
.error {
  color: var(--danger);
}
.warning {
  color: var(--warning);
}
summary {
  outline-offset: -2px;
}
details p {
  white-space: pre-wrap;
  overflow-wrap: anywhere;
}
.actions,
.steps {
  display: flex;
  flex: none;
  align-items: center;
}
.actions {
  gap: 6px;
}
.fix {
  min-width: 0;
  padding-block: 2px;
  white-space: normal;
}
.steps {
  margin-left: auto;
  white-space: nowrap;
}
.steps span {
  margin-right: 2px;
}
.steps button {
  display: inline-flex;
  align-items: center;
  justify-content: center;
  width: auto;
  min-width: 24px;
  height: 26px;
}
kbd {
  flex: none;
  padding: 0 2px;
  border: 0;
  background: none;
  color: inherit;
  font-weight: 400;
}
</style>
