<script setup lang="ts">
import { CircleHelp, Eye, Pencil } from '@lucide/vue'
import type { IMarker, Terminal } from '@xterm/xterm'
import { computed, shallowRef, useTemplateRef, watch } from 'vue'
import type { LineAnatomy } from '../../../../preload/contract/anatomy.ts'
import type { EditedLine } from '../../../../preload/contract/terminal-marks.ts'
import { unmarked } from '../../../../main/text/marked-text.ts'
import CommandParts from '../../../map/story/CommandParts.vue'
import CauseText from '../../../shared/design/CauseText.vue'
import { call } from '../../../shared/bridge/bridge.ts'
import { commandKeyText } from '../../../shared/design/keys.ts'
import CellCard from '../cells/CellCard.vue'
import { editedCells } from '../cells/cells.ts'
import { partAt, spokenEffects, spokenPart } from './line-words.ts'

/** What the typed line would change, and what each of its words means. */
const props = defineProps<{ terminal: Terminal; shell: string; line: EditedLine; start: IMarker | undefined }>()
const emit = defineEmits<{ announce: [text: string] }>()
const root = useTemplateRef('root')
const key = commandKeyText('terminal.explainLine', 'terminal')
const purpose = `Type or paste a command. ${key} explains each word, and says what the command would change, before it runs.`
const failure = 'The lab could not explain this line.'
const signs = {
  reads: { icon: Eye, label: 'Reads' },
  changes: { icon: Pencil, label: 'Changes' },
  unknown: { icon: CircleHelp, label: 'Not known' },
}

/** Undefined until the first answer, and null if there is none. The last answer stays while the next is on its way. */
const anatomy = shallowRef<LineAnatomy | null>()
watch(
  [() => props.shell, () => props.line.text],
  async ([shell, text], _, onCleanup) => {
    let isStale = false
    onCleanup(() => (isStale = true))
    const answer = await call('observe.line', { shell, text }).catch(() => null)
    if (!isStale) anatomy.value = answer
  },
  { immediate: true },
)

const isEmpty = computed(() => props.line.text.trim() === '' && !props.start)
const shown = computed(() => (isEmpty.value ? undefined : anatomy.value))
const note = computed(() => (isEmpty.value ? purpose : anatomy.value === null ? failure : 'Reading the line…'))
const current = computed(() => partAt(shown.value?.parts ?? [], props.line.cursor))
const cells = computed(() => {
  const { firstRow, lastRow } = editedCells(props.terminal.buffer.active, props.line)
  return { column: 0, firstRow: Math.min(firstRow, props.start?.line ?? firstRow), lastRow }
})

// A screen reader hears the whole card once, and then only what has changed.
let heard: { effects: string; part: string } | undefined
watch(
  [shown, current, note],
  ([now, part]) => {
    if (!now) return emit('announce', note.value)
    const next = { effects: spokenEffects(now), part: part ? spokenPart(part) : '' }
    const news = heard
      ? [next.part !== heard.part && next.part, next.effects !== heard.effects && next.effects]
      : [next.effects, ...now.parts.map(spokenPart)]
    heard = next
    if (news.some(Boolean)) emit('announce', news.filter(Boolean).join(' '))
  },
  { immediate: true },
)
watch(current, () => requestAnimationFrame(showCurrent), { flush: 'post' })

/** The card gets its height a frame after its content. */
function showCurrent(): void {
  requestAnimationFrame(() => root.value?.querySelector('dd.current')?.scrollIntoView({ block: 'nearest' }))
}
</script>

<template>
  <CellCard :terminal="terminal" :cells="cells">
    <section ref="root" class="line-card selectable" aria-label="The line, explained" tabindex="0">
      <header>
        <ul v-if="shown">
          <li v-for="{ kind, text } in shown.effects" :key="unmarked(text)" :class="kind">
            <component :is="signs[kind].icon" :size="14" role="img" :aria-label="`${signs[kind].label}:`" />
            <CauseText :text="text" />
          </li>
          <li v-if="shown.remark" class="remark">{{ shown.remark }}</li>
        </ul>
        <p v-else>{{ note }}</p>
        <span class="closing">Esc closes</span>
      </header>
      <CommandParts v-if="shown?.parts.length" :parts="shown.parts" :shows-secrets="false" :current="current" />
    </section>
  </CellCard>
</template>

<style scoped>
.line-card {
  width: 820px;
  max-width: 100%;
  outline-offset: -2px;
}
header {
  display: flex;
  align-items: baseline;
  justify-content: space-between;
  gap: var(--space-4);
  padding: var(--space-2) 14px;
  background: var(--depth-2);
}
/* A long list of changes would leave no room for the words. */
header:not(:has(li:nth-child(4))) {
  position: sticky;
  top: 0;
}
header:not(:last-child) {
  border-bottom: 1px solid var(--hairline);
}
ul,
p {
  margin: 0;
  padding: 0;
}
li {
  display: flex;
  gap: var(--space-2);
  font-weight: 600;
}
li svg {
  flex: none;
  margin-top: 3px;
  color: var(--text-second);
}
.changes svg {
  color: var(--traffic-write);
}
.remark {
  padding-left: 22px;
  color: var(--text-second);
  font-weight: 400;
}
.closing {
  flex: none;
  color: var(--text-third);
}
dl {
  margin: 0;
  padding: 6px 0;
}
.line-card dl {
  align-items: stretch;
  gap: 0;
}
dl :deep(dt) {
  min-width: 120px;
  padding: 2px var(--space-3) 2px 14px;
}
dl :deep(dd) {
  margin: 0;
  padding: 2px 14px 2px 0;
  scroll-margin: 90px 0 var(--space-2);
}
dl :deep(.current) {
  background: var(--depth-chosen);
}
dl :deep(dt.current) {
  box-shadow: inset 3px 0 var(--accent);
}
</style>
