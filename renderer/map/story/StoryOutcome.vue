<script setup lang="ts">
import { useTemplateRef, watch } from 'vue'
import type { Outcome } from '../../../preload/contract/story.ts'
import { prose, type Prose } from '../../../main/text/marked-text.ts'
import CauseText from '../../shared/design/CauseText.vue'
import { useNavigation } from '../../shared/stores/navigation.ts'
import { usePlayer } from '../../shared/stores/player.ts'

/** The reason for a story's result, and what to do about it. It is also the player's position after the last chapter. */
defineProps<{
  outcome: Outcome
  /** Replaces the outcome's sentence. */
  reason?: Prose | undefined
}>()
const navigation = useNavigation()
const player = usePlayer()
const button = useTemplateRef('button')
watch(
  () => !player.step,
  (isAtEnd) => {
    if (!isAtEnd) return
    button.value?.scrollIntoView?.({ block: 'nearest' })
    if (document.activeElement?.matches('[data-chapter]')) button.value?.focus()
  },
  { flush: 'post' },
)
</script>

<template>
  <div role="group" aria-label="Outcome">
    <button
      v-if="reason || outcome.sentence || outcome.ended"
      ref="button"
      data-chapter
      :aria-current="!player.step && 'step'"
      :tabindex="player.step ? -1 : 0"
      @click="player.go()"
    >
      <CauseText v-if="reason" :text="reason" />
      <template v-else>
        <span v-if="outcome.sentence"><CauseText :text="outcome.sentence" />{{ ' ' }}</span>
        <span v-if="outcome.ended" class="ended" :class="{ first: outcome.ended.isFirst }"
          ><b><CauseText :text="outcome.ended.label" />:</b> <CauseText :text="outcome.ended.sentence"
        /></span>
      </template>
    </button>
    <p v-if="outcome.problem" class="second selectable">
      <CauseText :text="prose`${outcome.problem.advice}.`" />{{ ' ' }}
      <button class="link" @click="navigation.go('problems')">Show the fix in Problems</button>
    </p>
  </div>
</template>

<style scoped>
[data-chapter] {
  display: grid;
  grid-template-columns: minmax(0, 1fr);
  width: 100%;
  padding: 4px 14px;
  text-align: left;
  outline-offset: -2px;
  overflow-wrap: anywhere;
}
.ended b {
  font-weight: 600;
}
.ended.first {
  order: -1;
}
[data-chapter]:hover {
  background: var(--depth-hover);
}
[data-chapter][aria-current='step'] {
  background: var(--depth-chosen);
}
p {
  padding: 0 14px 4px;
  overflow-wrap: anywhere;
}
.link {
  text-decoration: underline;
  text-decoration-color: var(--text-third);
  text-underline-offset: 3px;
}
.link:hover {
  color: var(--text);
}
</style>
