<script setup lang="ts">
import { TriangleAlert } from '@lucide/vue'
import type { CommandPart, ExplainedPart } from '../../../preload/contract/anatomy.ts'
import { wordsText } from '../../../main/explain/story/share/command-text.ts'

type Part = CommandPart & Pick<ExplainedPart, 'text'>

/** `current` is the part at the cursor of a line that is being typed. */
const props = defineProps<{ parts: readonly Part[]; showsSecrets: boolean; current?: Part | undefined }>()

function textOf({ words, maskedWords, label, text }: Part): string {
  if (text !== undefined) return text
  if (words.length === 0) return label
  return wordsText(props.showsSecrets ? words : (maskedWords ?? words))
}

/** A flag that was typed in full needs no label. */
const labelOf = ({ words: [word], label }: CommandPart): string =>
  word === undefined || word.split('=')[0] === label ? '' : label

const isMissing = ({ words, role }: CommandPart): boolean => words.length === 0 && role === 'flag'
</script>

<template>
  <dl>
    <template v-for="(part, index) in parts" :key="index">
      <dt
        class="fact"
        :class="[part.role, { wrong: part.problem, missing: isMissing(part), current: part === current }]"
      >
        <bdi>{{ textOf(part) }}</bdi>
      </dt>
      <dd :class="{ current: part === current }">
        <span v-if="labelOf(part)" class="fact name">{{ labelOf(part) }}</span>
        <span v-if="part.help" class="help">{{ part.help }}</span>
        <span v-if="part.problem" class="problem"
          ><TriangleAlert :size="12" role="img" aria-label="Problem:" />{{ part.problem }}</span
        >
      </dd>
    </template>
  </dl>
</template>

<style scoped>
dl {
  display: grid;
  grid-template-columns: fit-content(45%) minmax(0, 1fr);
  align-items: baseline;
  gap: 2px var(--space-3);
  overflow-wrap: anywhere;
}
dt {
  white-space: pre-wrap;
}
.program,
.command {
  font-weight: 600;
}
.argument {
  color: var(--syntax-string);
}
.flag {
  color: var(--syntax-key);
}
.unread,
.name {
  color: var(--text-third);
}
.shell {
  color: var(--syntax-number);
}
.wrong {
  color: var(--danger);
  text-decoration: underline wavy;
  text-underline-offset: 3px;
}
.missing {
  font-style: italic;
}
dd > :not(:last-child) {
  margin-right: var(--space-2);
}
.help {
  color: var(--text-second);
}
.problem {
  color: var(--danger);
}
svg {
  margin-right: var(--space-1);
  vertical-align: -1px;
}
</style>
