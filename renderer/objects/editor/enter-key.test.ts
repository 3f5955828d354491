import { autocompletion, completionStatus, moveCompletionSelection, startCompletion } from '@codemirror/autocomplete'
import { defaultKeymap } from '@codemirror/commands'
import { yaml } from '@codemirror/lang-yaml'
import { EditorView, keymap } from '@codemirror/view'
import { expect, onTestFinished, test } from 'vitest'
import { eventually } from '../../testing/mount.ts'
import { enterKey } from './enter-key.ts'

/** `^` in the text is the cursor. */
function editor(text: string, options: readonly { label: string; apply?: string }[] = []): EditorView {
  const completion = autocompletion({
    override: [(context) => ({ from: context.matchBefore(/[\w/]*/)!.from, options })],
    interactionDelay: 0,
  })
  const view = new EditorView({
    parent: document.body,
    doc: text.replace('^', ''),
    selection: { anchor: text.indexOf('^') },
    extensions: [yaml(), enterKey, completion, keymap.of(defaultKeymap)],
  })
  onTestFinished(() => view.destroy())
  return view
}

function enter(view: EditorView): string {
  view.contentDOM.dispatchEvent(new KeyboardEvent('keydown', { key: 'Enter', cancelable: true }))
  const { head } = view.state.selection.main
  return `${view.state.sliceDoc(0, head)}^${view.state.sliceDoc(head)}`
}

test.each([
  ['kind: Pod', 0],
  ['spec:', 2],
  ['  podSelector:  # all of them', 4],
  ['  podSelector: {}', 2],
  ['  image: nginx:1.27', 2],
  ['  # ports:', 2],
  ['  labels: &labels', 4],
  ['  script: |-', 4],
  ['  - from:', 6],
  ['  - name: web', 4],
  ['  - "a b": c', 4],
  ['  - Ingress', 2],
  ['  - "echo a: b"', 2],
  ['  - http://web:80', 2],
  ['  - { port: 80 }', 2],
  ['  - |', 4],
  ['  -', 4],
  ['    ', 4],
  ['---', 0],
])('after %j, the next line starts in column %i', (line, column) => {
  expect(enter(editor(`${line}^`)).split('\n')[1]).toBe(`${' '.repeat(column)}^`)
})

test('a line that is pushed down keeps its indentation', () => {
  expect(enter(editor('spec:\n^    replicas: 1'))).toBe('spec:\n\n    ^replicas: 1')
})

test.each([
  ['a whole value', '- Ingress^', { label: 'Ingress' }, '- Ingress\n^'],
  ['a value that only resembles an option', 'apiVersion: v1^', { label: 'apps/v1' }, 'apiVersion: v1\n^'],
  ['the start of a value', 'protocol: tc^', { label: 'TCP' }, 'protocol: TCP^'],
  ['a field', 'spec^', { label: 'spec', apply: 'spec: ' }, 'spec: ^'],
])('Enter after %s', async (_, text, option, result) => {
  const view = editor(text, [option])
  startCompletion(view)
  await eventually(() => expect(completionStatus(view.state)).toBe('active'))
  expect(enter(view)).toBe(result)
})

test('Enter accepts the value that the user moved to', async () => {
  const view = editor('apiVersion: v1^', [{ label: 'apps/v1' }, { label: 'batch/v1' }])
  startCompletion(view)
  await eventually(() => expect(moveCompletionSelection(true)(view)).toBe(true))
  expect(enter(view)).toBe('apiVersion: batch/v1^')
})
