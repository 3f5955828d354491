<script setup lang="ts">
import { commandText } from '../../../main/explain/story/share/command-text.ts'
import { outcomeMarks } from '../../shared/design/outcome-marks.ts'
import StateMark from '../../shared/design/StateMark.vue'
import { usePlayer } from '../../shared/stores/player.ts'
import { useSubject } from '../../shared/stores/subject.ts'

/** Leads to the story of each command of a typed line. The open one is named above the picture, so these have numbers. */
const player = usePlayer()
const subject = useSubject()
</script>

<template>
  <div class="line" role="group" aria-label="Commands of this line">
    <span class="second" aria-hidden="true">Commands of this line</span>
    <button
      v-for="({ command, state }, index) in subject.lineParts"
      :key="command.id"
      :aria-label="`Command ${index + 1}${state ? `, ${state}` : ''}`"
      :aria-pressed="command.id === subject.offered.command?.id"
      :title="commandText(command)"
      @click="player.open(command.id, undefined, subject.picture)"
    >
      <StateMark v-if="state" :mark="outcomeMarks[state]" :size="10" />{{ index + 1 }}
    </button>
  </div>
</template>

<style scoped>
.line {
  display: flex;
  flex: none;
  flex-wrap: wrap;
  align-items: center;
  gap: var(--space-1);
  /* Above the heading, so that a button stays under the pointer when the story changes. */
  order: -1;
  max-height: 92px;
  padding: 6px 14px;
  border-bottom: 1px solid var(--hairline);
  overflow: auto;
}
span {
  margin-right: var(--space-1);
}
button {
  display: flex;
  align-items: center;
  gap: 5px;
  height: 24px;
  padding: 0 8px;
  border: 1px solid var(--hairline-strong);
  border-radius: var(--radius);
}
button:hover {
  background: var(--depth-hover);
}
[aria-pressed='true'] {
  border-color: var(--accent);
  background: var(--depth-chosen);
}
</style>
