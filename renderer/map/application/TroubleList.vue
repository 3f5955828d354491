<script setup lang="ts">
import { computed, useTemplateRef } from 'vue'
import type { Application, Call } from '../../../main/explain/application/application.ts'
import { textWidth } from '../../../main/explain/story/storyboard/text-width.ts'
import { countText } from '../../../main/text/number.ts'
import { useSize } from '../../dashboards/picture/use-size.ts'
import MoreItems from '../../shared/design/MoreItems.vue'
import StateMark from '../../shared/design/StateMark.vue'
import { isFailing, labelForms } from './call-words.ts'
import { isBroken } from './card-words.ts'
import type { DrawnLine } from './drawn-lines.ts'

/** What is broken and cannot be read in the picture: a line or card without room for its reason, or one out of view. */
const props = defineProps<{
  application: Application
  cardWidth: number
  lines: readonly DrawnLine[]
  outOfView: readonly { readonly id: string }[]
}>()
const emit = defineEmits<{ open: [call: Call]; reveal: [card: string] }>()
const shownMax = 3
/** A button's mark, padding and gap. */
const frameWidth = 44
const moreWidth = textWidth('and 999 more')
const size = useSize(useTemplateRef('row'))

const entries = computed(() => {
  const { cards, calls } = props.application
  const hidden = new Set(props.outOfView.map(({ id }) => id))
  const nameOf = (id: string): string => cards.find((card) => card.id === id)?.name ?? id
  const isReadable = (call: Call): boolean =>
    !hidden.has(call.from) &&
    !hidden.has(call.to) &&
    props.lines.some((each) => each.call.id === call.id && each.label?.join(' ') === labelForms(call)[0]![0])
  return [
    ...cards
      .filter((card) => isBroken(card) && (hidden.has(card.id) || textWidth(card.trouble ?? '') > props.cardWidth - 36))
      .map(({ id, name, trouble }) => ({ id, text: `${name}: ${trouble ?? 'failed'}`, run: () => emit('reveal', id) })),
    ...calls
      .filter(
        (call) => isFailing(call) && call.stop?.label !== '' && (call.seen || !call.background) && !isReadable(call),
      )
      .map((call) => ({
        id: call.id,
        text: `${nameOf(call.from)} → ${nameOf(call.to)}: ${labelForms(call)[0]![0]}`,
        run: () => emit('open', call),
      })),
  ]
})
/** Only whole entries are shown. */
const shownCount = computed(() => {
  let room = size.width
  const left = entries.value.slice(0, shownMax).map(({ text }) => (room -= textWidth(text) + frameWidth))
  return left.findLastIndex((rest, index) => rest >= (index + 1 < entries.value.length ? moreWidth : 0)) + 1
})
</script>

<template>
  <div ref="row" class="troubles" role="group" aria-label="What is broken">
    <button v-for="{ id, text, run } in entries.slice(0, shownCount)" :key="id" class="button" @click="run">
      <StateMark mark="failed" :size="11" />{{ text }}
    </button>
    <MoreItems
      :count="entries.length - shownCount"
      :text="shownCount === 0 ? `${countText(entries.length)} broken` : undefined"
      label="What else is broken"
    >
      <button v-for="{ id, text, run } in entries.slice(shownCount)" :key="id" class="link" @click="run">
        {{ text }}
      </button>
    </MoreItems>
  </div>
</template>

<style scoped>
.troubles {
  display: flex;
  flex: 1;
  align-items: center;
  gap: var(--space-1);
  min-width: 80px;
  white-space: nowrap;
}
.button {
  border-color: transparent;
  color: var(--danger);
}
</style>
