<script setup lang="ts">
import type { Terminal } from '@xterm/xterm'
import { computed, defineAsyncComponent, onScopeDispose, ref, watch, type CSSProperties } from 'vue'
import { provideCommands } from '../../../shared/stores/app-commands.ts'
import { useTerminals } from '../../../shared/stores/terminals.ts'
import { useToasts } from '../../../shared/stores/toasts.ts'
import { isEditorFocused } from '../../menu/work-focus.ts'
import { boxesOf, type Box } from './link-boxes.ts'
import { openObject } from './open-object.ts'
import { firstLink, type ScreenLink } from './screen-links.ts'
import type { SpanIndex } from './span-index.ts'
import { coveredRows, useFocusedLink } from './use-focused-link.ts'
import { usePointedLink } from './use-pointed-link.ts'

/** Makes a terminal's names, states and columns links, for the pointer and for the keyboard. */
const props = defineProps<{
  terminal: Terminal
  spans: SpanIndex
  /** Whether the key that enters the links is meant for this terminal. */
  active: boolean
  /** The first row of the last output. */
  lastOutput?: () => number | undefined
}>()
/** `visit` tells when the keyboard enters and leaves the links. */
const emit = defineEmits<{ visit: [isVisiting: boolean] }>()
const LinkCard = defineAsyncComponent(() => import('./LinkCard.vue'))
const { terminal, spans } = props
const terminals = useTerminals()
const toasts = useToasts()

function open({ meaning }: ScreenLink): void {
  if (meaning.type === 'object') void openObject(meaning)
}
const pointed = usePointedLink(terminal, spans, open)
const { link: focused, focus } = useFocusedLink(terminal, spans, open)
const link = computed(() => focused.value ?? pointed.value)
watch(
  () => focused.value !== undefined,
  (isVisiting) => emit('visit', isVisiting),
)

function enter(): void {
  const { viewportY } = terminal.buffer.normal
  const start = props.lastOutput?.() ?? 0
  const first = firstLink(spans, start < viewportY ? viewportY + coveredRows : start)
  if (!first) return void toasts.note('The output has no links', 'Run a command such as kubectl get pods first.')
  terminal.focus()
  focus(first)
}
const isFullScreen = ref(terminal.buffer.active.type === 'alternate')
provideCommands({
  'terminal.links': {
    when: () => props.active && terminals.isShown && !isFullScreen.value && !isEditorFocused(),
    run: enter,
  },
})

const renders = ref(0)
const subscriptions = [
  terminal.onRender(() => link.value && renders.value++),
  terminal.buffer.onBufferChange(({ type }) => (isFullScreen.value = type === 'alternate')),
]
onScopeDispose(() => subscriptions.forEach((each) => each.dispose()))
const boxes = computed(() => (void renders.value, link.value && boxesOf(terminal, spans, link.value)))
const styleOf = ({ left, top, right, bottom }: Box): CSSProperties => ({
  left: `${left}px`,
  top: `${top}px`,
  width: `${right - left}px`,
  height: `${bottom - top}px`,
})

/** A pointer that only crosses the output opens no cards. */
const restMs = 120
const hasRested = ref(false)
watch([() => link.value?.meaning, () => link.value?.text], ([meaning], _, onCleanup) => {
  hasRested.value = false
  const timer = meaning && setTimeout(() => (hasRested.value = true), restMs)
  onCleanup(() => clearTimeout(timer))
})
const said = ref('')
</script>

<template>
  <div class="visually-hidden" aria-live="polite" aria-atomic="true" data-link-speech>{{ focused && said }}</div>
  <Teleport v-if="link && boxes" to="body">
    <i
      v-for="(box, index) in boxes.link"
      :key="index"
      class="link-box"
      :class="[link.meaning.type, { focused }]"
      :style="styleOf(box)"
    />
    <LinkCard
      v-if="focused || hasRested"
      :text="link.text"
      :meaning="link.meaning"
      :boxes="boxes"
      :is-focused="!!focused"
      @says="said = $event"
      @vue:unmounted="said = ''"
    />
  </Teleport>
</template>

<style scoped>
.link-box {
  position: fixed;
  z-index: 199;
  border-bottom: 1px dotted var(--text-second);
  pointer-events: none;
}
.link-box.object {
  border-bottom: 1px solid var(--accent);
  background: color-mix(in srgb, var(--accent) 14%, transparent);
}
.link-box.focused {
  border: 0;
  border-radius: 3px;
  outline: 2px solid var(--accent);
  outline-offset: 1px;
}
</style>
