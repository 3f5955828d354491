<script setup lang="ts">
import { ref, useTemplateRef, watchPostEffect } from 'vue'
import { useTerminals } from '../../shared/stores/terminals.ts'
import { useToasts } from '../../shared/stores/toasts.ts'
import { call } from '../../shared/bridge/bridge.ts'
import { openLink } from '../../shared/bridge/open-link.ts'
import { markIndentedLines } from './indented-lines.ts'
import { renderMarkdown, trafficTarget } from './markdown.ts'
import TrafficSelector from './TrafficSelector.vue'
import { attachPunctuation, markUnbrokenWords } from './unbroken-words.ts'

const props = defineProps<{ markdown: string }>()
const root = useTemplateRef('root')
const terminals = useTerminals()
const toasts = useToasts()
const choosingPort = ref(false)
watchPostEffect(() => {
  const text = renderMarkdown(props.markdown)
  for (const picture of text.querySelectorAll('img')) void showPicture(picture)
  markIndentedLines(text)
  markUnbrokenWords(text)
  attachPunctuation(text)
  root.value?.replaceChildren(text)
})

/** A picture on the web becomes a link, since opening a page must not download anything. */
async function showPicture(picture: HTMLImageElement): Promise<void> {
  const source = picture.dataset['source'] ?? ''
  const name = picture.alt || source.split('/').at(-1)
  const replace = (tag: string, properties: object): void =>
    picture.replaceWith(Object.assign(document.createElement(tag), properties))
  if (/^https?:\/\//.test(source)) return replace('a', { href: source, textContent: `Picture: ${name}` })
  try {
    picture.src = source.startsWith('data:image/') ? source : await call('lesson.picture', { source })
    picture.setAttribute('alt', picture.alt)
  } catch (error) {
    replace('em', { textContent: `(Picture ${name} is not shown: ${(error as Error).message})` })
  }
}

async function openPort(host: number, port: number, path: string = '/'): Promise<void> {
  try {
    await openLink((await call('lesson.trafficUrl', { host, port })) + path)
  } catch (error) {
    toasts.failure('The port did not open', error)
  }
}

async function onClick(event: MouseEvent): Promise<void> {
  const clicked = event.target as Element
  const target =
    clicked.closest<HTMLElement>('a[href]') ?? clicked.closest<HTMLElement>(':is(button, code)[data-action]')
  // A click that ends a text selection inside inline code must not copy the whole snippet.
  if (!target || (target.tagName === 'CODE' && getSelection()?.isCollapsed === false)) return
  event.preventDefault()
  const traffic = target instanceof HTMLAnchorElement ? trafficTarget(target.href) : undefined
  if (traffic?.host) return openPort(traffic.host, traffic.port!, traffic.path)
  if (traffic) return void (choosingPort.value = !choosingPort.value)
  const { action } = target.dataset
  try {
    if (target instanceof HTMLAnchorElement) await openLink(target.href)
    else if (action === 'copy' || target.tagName === 'CODE') toasts.copy(target.textContent, '')
    else {
      const page = target.closest('[data-instructions]') ?? root.value!
      const shown = [...page.querySelectorAll('code')].map((code) => code.textContent)
      await terminals.run(target.textContent, { machine: '', lesson: { shown, interrupts: action === 'interrupt' } })
    }
  } catch (error) {
    toasts.failure('The action failed', error)
  }
}
</script>

<template>
  <div :hidden="markdown.trim() === ''">
    <div ref="root" class="text selectable" @click="onClick" />
    <TrafficSelector v-if="choosingPort" class="selector" @open="openPort" />
  </div>
</template>

<style scoped>
.text {
  line-height: 1.55;
  overflow-wrap: anywhere;
}
.selector {
  margin-top: 10px;
}
.text :deep(img) {
  max-width: 100%;
  height: auto;
}
.text :deep(code[data-action]) {
  /* A name or command that fits on a line is not broken at a hyphen. */
  display: inline-block;
  padding: 0 3px;
  border-radius: 4px;
  background: color-mix(in srgb, var(--text) 7%, transparent);
  cursor: copy;
}
.text :deep(code[data-action]:hover) {
  background: color-mix(in srgb, var(--text) 15%, transparent);
}
.text :deep(:is(p, ul, ol, pre, table, details, blockquote, h1, h2, h3, h4)) {
  margin: 0 0 var(--paragraph-gap, 10px);
}
.text > :deep(:last-child) {
  margin-bottom: 0;
}
.text :deep(:is(h1, h2, h3, h4)) {
  font-size: var(--size-lead);
}
.text :deep(:is(ul, ol)) {
  padding-left: 20px;
  list-style: revert;
}
.text :deep(a[href]) {
  text-decoration: underline;
}
.text :deep(a:not([href])) {
  color: inherit;
}
.text :deep(blockquote) {
  padding-left: 10px;
  border-left: 2px solid var(--hairline-strong);
}
.text :deep(table) {
  width: 100%;
  border-collapse: collapse;
  overflow-wrap: normal;
}
.text :deep(:is(td, th)) {
  padding: 3px 8px 3px 0;
  border-bottom: 1px solid var(--hairline);
  text-align: left;
  vertical-align: top;
}
.text :deep(code) {
  font: var(--size-text) / 1.5 var(--face-facts);
  white-space: pre-wrap;
}
.text :deep(:is(button, pre > code)) {
  max-width: 100%;
  padding: 0 6px;
  border: 1px solid var(--hairline-strong);
  border-radius: var(--radius);
  background: var(--depth-0);
}
.text :deep(.punctuated) {
  white-space: nowrap;
}
.text :deep(:is(:not(pre) > button, .punctuated > code)) {
  /* Leaves room for punctuation after a command that wraps. */
  max-width: calc(100% - 0.75em);
}
.text :deep(pre > :is(button, code)) {
  display: block;
  width: 100%;
  padding-block: 5px;
}
.text :deep(.indented) {
  display: inline-block;
  width: calc(100% - var(--columns) * 1ch - 1px);
  /* An odd number of columns, so that the rest of a line does not look like the next key. */
  padding-left: 3ch;
  text-indent: -3ch;
  vertical-align: top;
}
.text :deep(.word) {
  text-indent: 0;
}
.text :deep(button[data-action]) {
  position: relative;
  padding-right: 22px;
  cursor: pointer;
}
.text :deep(button:hover) {
  border-color: var(--accent);
}
.text :deep(button::after) {
  content: '▸' / '';
  position: absolute;
  top: 50%;
  right: 7px;
  color: var(--accent-text);
  transform: translateY(-50%);
}
.text :deep(pre > button:not([data-action='copy'])) {
  padding-block: var(--command-padding, 8px);
  padding-inline: 10px 54px;
}
.text :deep(pre > button:not([data-action='copy'])::after) {
  content: 'Run' / '';
  right: 6px;
  padding: 2px 8px;
  border: 1px solid var(--accent);
  border-radius: var(--radius);
  font: 600 var(--size-text) / 1.4 var(--face-words);
}
.text :deep(button[data-action='copy']::after) {
  content: '❐' / '';
}
</style>
