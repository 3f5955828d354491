import { HighlightStyle, syntaxHighlighting } from '@codemirror/language'
import type { Extension } from '@codemirror/state'
import { EditorView } from '@codemirror/view'
import { tags } from '@lezer/highlight'

const look = EditorView.theme({
  '&': { height: '100%', backgroundColor: 'var(--depth-1)', color: 'var(--text)', fontSize: 'var(--size-text)' },
  '&.cm-focused': { outline: 'none' },
  '.cm-scroller': { fontFamily: 'var(--face-facts)', lineHeight: '1.5' },
  '.cm-gutters': { backgroundColor: 'var(--depth-1)', color: 'var(--text-third)', border: 'none' },
  '.cm-lineNumbers .cm-gutterElement': { padding: '0 6px 0 16px', minWidth: '24px' },
  '.cm-activeLine': { backgroundColor: 'color-mix(in srgb, var(--depth-hover) 60%, transparent)' },
  '.cm-activeLineGutter': { backgroundColor: 'transparent' },
  '.cm-cursor': { borderLeftColor: 'var(--accent)' },
  '&.cm-focused > .cm-scroller > .cm-selectionLayer .cm-selectionBackground, .cm-selectionBackground': {
    background: 'var(--accent-quiet)',
  },
  '.cm-panels': { backgroundColor: 'var(--depth-2)', color: 'var(--text)' },
  '.cm-tooltip': { backgroundColor: 'var(--depth-2)', border: '1px solid var(--hairline-strong)', borderRadius: '4px' },
  '.cm-tooltip.cm-tooltip-autocomplete > ul': { fontFamily: 'var(--face-facts)' },
  '.cm-tooltip.cm-tooltip-autocomplete > ul > li': { padding: '3px 8px' },
  '.cm-tooltip-autocomplete ul li[aria-selected]': { background: 'var(--depth-chosen)', color: 'var(--accent-text)' },
  // The field help has the whole description. A tall card would cover it, and a mistake's note.
  '.cm-tooltip.cm-completionInfo': {
    display: '-webkit-box',
    '-webkit-box-orient': 'vertical',
    '-webkit-line-clamp': '4',
    paddingBlock: '0',
    overflow: 'hidden',
    overflowWrap: 'anywhere',
  },
  '.cm-completionDetail': { color: 'var(--text-second)', fontStyle: 'normal', marginLeft: '12px' },
  '.cm-textfield, .cm-button': { background: 'var(--depth-0)', border: '1px solid var(--hairline-strong)' },
  '.cm-searchMatch': { backgroundColor: 'var(--accent-quiet)' },
})
const colours = HighlightStyle.define([
  { tag: [tags.propertyName, tags.definition(tags.propertyName)], color: 'var(--syntax-key)' },
  { tag: [tags.string, tags.content], color: 'var(--syntax-string)' },
  { tag: [tags.number, tags.bool, tags.null, tags.keyword], color: 'var(--syntax-number)' },
  { tag: tags.comment, color: 'var(--text-third)' },
  { tag: tags.punctuation, color: 'var(--text-third)' },
])

export const theme: Extension = [look, syntaxHighlighting(colours)]
