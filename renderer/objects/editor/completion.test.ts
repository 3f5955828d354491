import { acceptCompletion, currentCompletions, setSelectedCompletion, startCompletion } from '@codemirror/autocomplete'
import { EditorView } from '@codemirror/view'
import { expect, test, vi } from 'vitest'
import { eventually, show, withLab } from '../../testing/mount.ts'
import { SchemaReader } from './schema.ts'
import YamlEditor from './YamlEditor.vue'

// happy-dom fires this event during CodeMirror's update. A browser fires it later.
document.addEventListener('selectionchange', (event) => event.stopImmediatePropagation())

const field = { type: 'string', required: false, description: '', values: [], hasFields: false }
const fields = [
  { ...field, name: 'matchLabels', type: 'object' },
  { ...field, name: 'policy', values: ['Always', 'Never'] },
  {
    ...field,
    name: 'operator',
    description: 'A relationship. Valid operators are In, NotIn, Exists and DoesNotExist.',
  },
]

/** Presses Ctrl+Space at the `|`. */
async function complete(line: string) {
  withLab()
  vi.spyOn(SchemaReader.prototype, 'fields').mockResolvedValue(fields)
  const text = `spec:\n${line}`
  const editor = show(YamlEditor, { props: { modelValue: text.replace('|', '') } })
  const view = EditorView.findFromDOM(editor.get('.cm-editor').element)!
  view.dispatch({ selection: { anchor: text.indexOf('|') } })
  startCompletion(view)
  const labels = () => currentCompletions(view.state).map(({ label }) => label)
  await eventually(() => expect(labels()).not.toEqual([]))
  return { view, labels: labels() }
}

test.each([
  ['  |app: api', 'matchLabels', '  matchLabels:\n    app: api'],
  ['|  app: api', 'matchLabels', '  matchLabels:\n    app: api'],
  ['  |matchLabel:\n    app: api', 'matchLabels', '  matchLabels:\n    app: api'],
  ['  |labels: {}', 'matchLabels', '  matchLabels: {}'],
  ['  pol|cy: Never', 'policy', '  policy: Never'],
  ['|  - "polcy": Never', 'policy', '  - policy: Never'],
  ['  pol|', 'policy', '  policy: '],
  ['  |', 'matchLabels', '  matchLabels:\n    '],
  ['  policy: |Sometimes # why', 'Never', '  policy: Never # why'],
  ['  policy: | # why', 'Never', '  policy: Never # why'],
  ['  policy: |', 'Never', '  policy: Never'],
])('%j completed with %s is %j', async (line, label, expected) => {
  const { view, labels } = await complete(line)
  view.dispatch({ effects: setSelectedCompletion(labels.indexOf(label)) })
  acceptCompletion(view)
  expect(view.state.doc.toString()).toBe(`spec:\n${expected}`)
})

test('offers the values that only a description names', async () => {
  const { labels } = await complete('  operator: |Equals')
  expect(labels.toSorted()).toEqual(['DoesNotExist', 'Exists', 'In', 'NotIn'])
})
