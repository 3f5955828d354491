<script setup lang="ts">
import { shallowRef, useTemplateRef, watch } from 'vue'
import { useSettings } from '../../shared/stores/settings.ts'
import { useToasts } from '../../shared/stores/toasts.ts'
import { openLink } from '../../shared/bridge/open-link.ts'
import type { ManualPage } from './pages.ts'
import PictureDialog from './PictureDialog.vue'
import { loadPicturesUpTo, stopAnimations } from './pictures.ts'
import { positionIn, scrollToPosition } from './position.ts'
import { renderPage } from './render.ts'
import { useManual } from './store.ts'

/** A page, and the heading or else the position at which it opens. */
export interface Visit {
  readonly page: ManualPage
  readonly anchor?: string
  readonly position?: number
}

/** The parent element scrolls. */
const props = defineProps<{ visit: Visit; isNarrow?: boolean }>()
const emit = defineEmits<{ moved: [position: number] }>()
const root = useTemplateRef('root')
const manual = useManual()
const settings = useSettings()
const toasts = useToasts()
const enlarged = shallowRef<HTMLImageElement>()

watch(
  [root, () => props.visit, () => manual.whyNoRun, () => settings.reducedMotion],
  async ([element, visit, whyNoRun, reducedMotion], [oldElement, oldVisit], onCleanup) => {
    if (!element) return
    const listening = new AbortController()
    onCleanup(() => listening.abort())
    const isSame = element === oldElement && visit === oldVisit
    const { anchor, position = 0 } = isSame ? { anchor: undefined, position: positionIn(element) } : visit
    element.innerHTML = renderPage(visit.page, whyNoRun)
    if (reducedMotion) stopAnimations(element)
    const headings = [...element.querySelectorAll<HTMLElement>('[data-anchor]')]
    const target = headings.find(({ dataset }) => dataset['anchor'] === anchor)
    const scroll = (): void => (target ? target.scrollIntoView() : scrollToPosition(element, position))
    scroll()
    const block = target ?? (position > 0 && element.children[Math.floor(position)])
    if (block) {
      await loadPicturesUpTo(element, block)
      if (listening.signal.aborted) return
      scroll()
    }
    const report = (): void => emit('moved', positionIn(element))
    if (target) report()
    element.parentElement!.addEventListener('scroll', report, { signal: listening.signal })
  },
  { flush: 'post' },
)

function onClick(event: MouseEvent): void {
  const target = (event.target as Element).closest('a[rel=external], .code button, .picture')
  if (!target) return
  event.preventDefault()
  if (target instanceof HTMLAnchorElement) {
    openLink(target.href).catch((error) => toasts.failure('The browser did not open', error))
    return
  }
  if (target.matches('.picture')) {
    enlarged.value = target.querySelector('img')!
    return
  }
  const block = target.closest('.code')!
  const text = block.querySelector('pre')!.textContent
  if (!target.matches('[data-run]')) return void toasts.copy(text, '')
  // The page moves to the panel, and opens there at the paragraph that introduces these commands.
  if (!props.isNarrow) emit('moved', [...root.value!.children].findIndex((each) => each.contains(block)) - 1)
  void manual.run(text)
}
</script>

<template>
  <article ref="root" class="selectable" :class="{ narrow: isNarrow }" @click="onClick" />
  <PictureDialog v-if="enlarged" :url="enlarged.src" :description="enlarged.alt" @close="enlarged = undefined" />
</template>

<style scoped>
article {
  font-size: 14px;
  line-height: 1.6;
  overflow-wrap: break-word;
}
article :deep(:is(p, ul, ol, table, blockquote, .code, h1)) {
  margin: 0 0 var(--space-3);
}
article :deep([data-anchor]) {
  scroll-margin-top: var(--space-5);
}
article :deep(h1) {
  font-size: var(--size-figure);
}
article :deep(h2) {
  margin: var(--space-5) 0 var(--space-2);
  font-size: var(--size-heading);
}
article :deep(:is(h3, h4)) {
  margin: var(--space-4) 0 var(--space-2);
  font-size: var(--size-lead);
}
article :deep(:is(ul, ol)) {
  padding-left: 22px;
  list-style: revert;
}
article :deep(a) {
  text-decoration: underline;
}
article :deep(.picture) {
  display: block;
  max-width: 100%;
  color: var(--accent-text);
  text-align: left;
  cursor: zoom-in;
}
article :deep(.picture :is(img, canvas):not([hidden])) {
  display: block;
  box-sizing: border-box;
  max-width: 100%;
  border: 1px solid var(--hairline-strong);
  border-radius: var(--radius);
}
article :deep(blockquote) {
  padding-left: var(--space-3);
  border-left: 2px solid var(--hairline-strong);
}
article :deep(table) {
  width: 100%;
  border-collapse: collapse;
  font-size: var(--size-text);
}
article :deep(:is(td, th)) {
  padding: 5px var(--space-3) 5px 0;
  border-bottom: 1px solid var(--hairline-strong);
  vertical-align: top;
}
article :deep(th:not([align])) {
  text-align: left;
}
article :deep(code) {
  padding: 1px 4px;
  border-radius: 4px;
  background: var(--depth-2);
  font: max(var(--size-text), 0.9em) var(--face-facts);
  font-variant-ligatures: none;
}
article :deep(.code) {
  display: flex;
  align-items: start;
  gap: var(--space-2);
  padding: 6px 6px 6px var(--space-3);
  border: 1px solid var(--hairline);
  border-radius: var(--radius);
  background: var(--depth-1);
}
article :deep(pre) {
  flex: 1;
  min-width: 0;
  margin: 2px 0;
  white-space: pre-wrap;
}
article :deep(pre code) {
  padding: 0;
  background: none;
}
article :deep(.actions) {
  display: flex;
  align-items: center;
  justify-content: end;
  gap: var(--space-2);
  color: var(--text-second);
  font-size: var(--size-text);
  line-height: 1.3;
  user-select: none;
}
article :deep([data-run]) {
  color: var(--accent-text);
}
.narrow {
  line-height: 1.5;
}
.narrow :deep(h1) {
  font-size: var(--size-heading);
}
.narrow :deep(h2) {
  font-size: var(--size-lead);
}
.narrow :deep(table) {
  display: block;
  overflow-x: auto;
}
.narrow :deep(.code) {
  flex-direction: column;
  align-items: stretch;
  gap: 2px;
  background: var(--depth-0);
}
/* The indent tells a wrapped line from the next command. */
article :deep(.line) {
  display: block;
  padding-left: 2ch;
  text-indent: -2ch;
}
/* A flag or a file name does not break at its hyphens. */
article :deep(.line span) {
  display: inline-block;
  max-width: 100%;
  text-indent: 0;
}
</style>
