<script setup lang="ts">
import { useMutationObserver } from '@vueuse/core'
import { computed, onMounted, shallowRef, useTemplateRef } from 'vue'
import CauseText from '../../../shared/design/CauseText.vue'
import { onResize } from '../../../shared/design/on-resize.ts'
import { linkClick } from '../link-click.ts'
import { placeBeside, type LinkBoxes } from './link-boxes.ts'
import ObjectNote from './ObjectNote.vue'
import type { LinkMeaning } from './screen-links.ts'
import { stateMeaning } from './state-meanings.ts'

/** Explains a name, a state or a column, beside its row. */
const props = defineProps<{ text: string; meaning: LinkMeaning; boxes: LinkBoxes; isFocused: boolean }>()
const emit = defineEmits<{ says: [text: string] }>()
const card = useTemplateRef('card')
const body = useTemplateRef('body')

const explanation = computed(() => {
  const { text, meaning } = props
  if (meaning.type !== 'state') return meaning.type === 'column' ? meaning.description : ''
  return stateMeaning(meaning.kind, text, meaning.tone) ?? `The state that this ${meaning.kind} reports.`
})

const size = shallowRef<{ width: number; height: number }>()
function measure(): void {
  if (card.value) size.value = { width: card.value.offsetWidth, height: card.value.offsetHeight }
}
onResize(() => [card.value], measure)
const style = computed(() => {
  if (!size.value) return { opacity: 0 }
  const { left, top } = placeBeside(props.boxes, size.value, { width: innerWidth, height: innerHeight })
  return { translate: `${Math.round(left)}px ${Math.round(top)}px` }
})

function say(): void {
  const words = [...(body.value?.children ?? [])].map(({ textContent }) => textContent).join(' ')
  emit('says', props.meaning.type === 'object' ? `${props.text}. ${words}` : words)
}
onMounted(say)
useMutationObserver(body, () => (measure(), say()), { subtree: true, childList: true, characterData: true })
</script>

<template>
  <div ref="card" class="link-card" role="tooltip" :style="style">
    <div ref="body">
      <ObjectNote v-if="meaning.type === 'object'" :printed="meaning" :opens-with="isFocused ? 'Enter' : linkClick" />
      <p v-else>
        <b>{{ text }}.</b>{{ ' ' }}<CauseText :text="explanation" />
      </p>
    </div>
    <p v-if="isFocused" class="third">Arrow keys move. Esc goes back.</p>
  </div>
</template>

<style scoped>
.link-card {
  position: fixed;
  z-index: 200;
  top: 0;
  left: 0;
  width: max-content;
  max-width: min(420px, 100vw - 16px);
  padding: 10px 14px;
  border: 1px solid var(--hairline-strong);
  border-radius: var(--radius-large);
  background: var(--depth-2);
  box-shadow: var(--shadow-float);
  color: var(--text);
  font: var(--size-text) / 1.45 var(--face-words);
  overflow-wrap: anywhere;
  pointer-events: none;
}
.link-card,
.link-card > div {
  display: grid;
  gap: 4px;
}
</style>
