<script setup lang="ts">
import { useEventListener } from '@vueuse/core'
import type { IMarker, Terminal } from '@xterm/xterm'
import { computed, defineAsyncComponent, ref, shallowRef, watch } from 'vue'
import type { EditedLine } from '../../../../preload/contract/terminal-marks.ts'
import { provideCommands } from '../../../shared/stores/app-commands.ts'
import { useShells } from '../../../shared/stores/shells.ts'
import { useTerminals } from '../../../shared/stores/terminals.ts'
import type { MarkedWriter } from '../marked-writer.ts'

/** Opens and closes the card that explains the typed line. A terminal without marks, as in an exam, has no prompt. */
const props = defineProps<{ terminal: Terminal; writer: MarkedWriter; sessionId: string; active: boolean }>()
const LineCard = defineAsyncComponent(() => import('./LineCard.vue'))
const terminals = useTerminals()
const shells = useShells()
const emptyLine: EditedLine = { type: 'line', text: '', cursor: 0 }
/** Ctrl+G. Esc could be taken for the start of another key. */
const closeList = '\x07'

const isOpen = ref(false)
const announcement = ref('')
const shell = ref('')
/** The first row of a command, which is above the edited line if the command is continued. */
const start = shallowRef<IMarker>()
const prompt = computed(() => (props.active && terminals.isShown ? shells.prompts.get(props.sessionId) : undefined))
const line = computed(() => prompt.value?.line ?? emptyLine)
/** Tab's list stands in the same place, and has its own use for Esc and Enter. */
const isShown = computed(() => isOpen.value && !line.value.list)

props.writer.onMoment((moment) => {
  if (moment.type !== 'prompt') return
  shell.value = moment.shell
  if (moment.isContinued) return
  start.value?.dispose()
  start.value = props.terminal.registerMarker()
})

function toggle(): void {
  isOpen.value = !isShown.value
  if (line.value.list) props.terminal.input(closeList)
  props.terminal.scrollToBottom()
  props.terminal.focus()
}

provideCommands({ 'terminal.explainLine': { when: () => prompt.value !== undefined, run: toggle } })
watch(prompt, (now) => (isOpen.value &&= now !== undefined))
watch(isOpen, () => (announcement.value = ''))
props.terminal.onData((keys) => {
  if (isShown.value && (keys === '\r' || keys === '\x03')) isOpen.value = false
})
const isOwn = ({ target }: Event): boolean =>
  target instanceof Element && Boolean(props.terminal.element?.contains(target) || target.closest('.cell-card'))
// The card would cover whatever the user has turned to.
useEventListener(
  () => (isOpen.value ? window : undefined),
  ['focusin', 'pointerdown'],
  (event) => (isOpen.value &&= isOwn(event)),
  { capture: true },
)
useEventListener(
  () => (isShown.value ? window : undefined),
  'keydown',
  (event: KeyboardEvent) => {
    if (event.key !== 'Escape' || !isOwn(event)) return
    // The shell would read it as the start of a key such as Alt+B.
    event.preventDefault()
    event.stopPropagation()
    toggle()
  },
  { capture: true },
)
</script>

<template>
  <p class="visually-hidden" aria-live="polite">{{ announcement }}</p>
  <LineCard
    v-if="isShown"
    :terminal="terminal"
    :shell="shell"
    :line="line"
    :start="prompt?.isContinued ? start : undefined"
    @announce="announcement = $event"
  />
</template>
