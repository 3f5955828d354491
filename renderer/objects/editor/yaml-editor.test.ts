import { undo } from '@codemirror/commands'
import { EditorView } from '@codemirror/view'
import { flushPromises } from '@vue/test-utils'
import { expect, onTestFinished, test, vi } from 'vitest'
import type { ManifestMistake } from '../../../preload/contract/manifest-check.ts'
import { bridge } from '../../shared/bridge/bridge.ts'
import { useLab } from '../../shared/stores/lab.ts'
import { eventually, show, withLab } from '../../testing/mount.ts'
import { pauseMs, unfinishedLineMs, unfinishedObjectMs } from './marks/checker.ts'
import YamlEditor from './YamlEditor.vue'

const manifest = 'kind: Pod\nspek:\n  port: 80800\n  image: nginx\n'

function mistake(text: string, word: string, rest: Partial<ManifestMistake> = {}): ManifestMistake {
  const from = text.indexOf(word)
  const range = { from, to: from + word.length }
  return { ...range, type: 'invalid', severity: 'error', topic: 'syntax', text: `\`${word}\` is wrong.`, ...rest }
}

function findMistakes(text: string): ManifestMistake[] {
  const typo = mistake(text, 'spek', { type: 'unknown-field' })
  const fix = { title: 'Change to `spec`', edits: [{ from: typo.from, to: typo.to, insert: 'spec' }] }
  return [{ ...typo, fix }, mistake(text, '80800')].filter(({ from }) => from >= 0)
}

// happy-dom fires this event during CodeMirror's update. A browser fires it later.
document.addEventListener('selectionchange', (event) => event.stopImmediatePropagation())

const wait = (ms: number) => vi.advanceTimersByTimeAsync(ms)

async function open(props: object = {}, answer: (text: string) => unknown = findMistakes) {
  withLab()
  await eventually(() => expect(useLab().state?.phase).toBe('ready'))
  const check = vi.fn(async (question) => answer(question.text))
  const { call } = bridge()
  vi.spyOn(bridge(), 'call').mockImplementation((name, argument) =>
    name === 'manifest.check' ? check(argument) : call(name, argument),
  )
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'performance'] })
  onTestFinished(() => void vi.useRealTimers())
  const editor = show(YamlEditor, { props: { modelValue: manifest, ...props }, slots: { empty: 'Examples' } })
  const view = EditorView.findFromDOM(editor.get('.cm-editor').element)!
  await wait(0)
  const text = () => view.state.doc.toString()
  return {
    editor,
    view,
    check,
    text,
    underlined: () => editor.findAll('.cm-mistake-error, .cm-mistake-warning').map((each) => each.text()),
    note: () => editor.get('[aria-label=Mistakes]').text(),
    spoken: () => editor.get('.cm-announced').text(),
    cursorLine: () => view.state.doc.lineAt(view.state.selection.main.head).number,
    press: (key: string, held = {}) => editor.get('.cm-content').trigger('keydown', { key, code: '', ...held }),
    /** Types after the first `after` in the text. */
    async type(after: string, insert: string) {
      const from = text().indexOf(after) + after.length
      view.dispatch({ changes: { from, insert }, selection: { anchor: from + insert.length }, userEvent: 'input' })
      await flushPromises()
    },
  }
}

test('underlines each mistake, marks its line, and explains the first', async () => {
  const { editor, check, underlined, note } = await open({ namespace: 'shop', base: 'kind: Pod' })
  expect(check.mock.calls).toEqual([[{ text: manifest, namespace: 'shop', base: 'kind: Pod', syntaxOnly: false }]])
  expect(underlined()).toEqual(['spek', '80800'])
  expect(editor.findAll('.cm-line-error').map((each) => each.text())).toEqual(['2', '3'])
  expect(note()).toMatch(/Line 2.*spek is wrong.*1 of 2/)
})

test.each([{ readOnly: true }, { plain: true }])('marks nothing with %j', async (props) => {
  const { check, underlined } = await open({ ...props, refusals: findMistakes(manifest) })
  await wait(unfinishedObjectMs)
  expect([check.mock.calls, underlined()]).toEqual([[], []])
})

test('the buttons show their keys', async () => {
  const { editor } = await open()
  expect(editor.findAll('.note button kbd').map((each) => each.text())).toEqual(['Ctrl+.', 'F8'])
})

test('a long name can wrap after a dot, and between its words', async () => {
  const text = '`spec.requiredDuringScheduling[0].topologyKey` is required.'
  const { editor } = await open({}, () => [mistake(manifest, 'spek', { text })])
  const pieces = editor
    .get('.note bdi')
    .element.innerHTML.replaceAll(/<!--.*?-->/g, '')
    .split(/<wbr.*?>/)
  expect(pieces).toEqual(['spec.', 'required', 'During', 'Scheduling[0].', 'topologyKey'])
})

test('shows markup in a sentence as text', async () => {
  const text = '`<img src=x>` and <b>this</b>'
  const { note } = await open({}, () => [mistake(manifest, 'spek', { text })])
  expect(note()).toContain('<img src=x> and <b>this</b>')
})

test('asks once after a pause, one request at a time, and drops a stale answer', async () => {
  const answers: (() => void)[] = []
  const { check, type, text, underlined } = await open(
    {},
    (asked) => new Promise((resolve) => answers.push(() => resolve(findMistakes(asked)))),
  )
  for (const key of 'abc') await type('Pod', key).then(() => wait(pauseMs * 2))
  expect(check).toHaveBeenCalledTimes(1)
  answers[0]!()
  await wait(unfinishedObjectMs)
  expect(underlined()).toEqual([])
  expect(check.mock.calls.map(([question]) => question.text)).toEqual([manifest, text()])
  answers[1]!()
  await wait(0)
  expect(underlined()).toEqual(['spek', '80800'])

  for (const key of 'def') await type('Pod', key).then(() => wait(pauseMs / 2))
  expect(check).toHaveBeenCalledTimes(2)
})

test('asks again for another namespace, and after a failure when the lab is ready', async () => {
  const { editor, check, type, underlined } = await open()
  await editor.setProps({ namespace: 'shop' })
  await wait(0)
  expect(check.mock.lastCall![0].namespace).toBe('shop')

  const lab = useLab()
  check.mockRejectedValue(new Error('The lab is stopped.'))
  lab.port = 'closed'
  await type('Pod', 's')
  await wait(pauseMs)
  expect(editor.emitted('update:modelValue')).toEqual([[manifest.replace('Pod', 'Pods')]])
  expect(underlined()).toEqual([])
  check.mockReset()
  lab.port = 'open'
  await wait(unfinishedLineMs)
  expect(underlined()).toEqual(['spek', '80800'])
})

test('waits with the line that is being typed, until the user stops or leaves it', async () => {
  const { view, type, underlined } = await open({ modelValue: 'a:\nb:\nc: 1' })
  await type('a:', ' 80800')
  await wait(unfinishedLineMs - 1)
  expect(underlined()).toEqual([])
  await wait(1)
  expect(underlined()).toEqual(['80800'])

  await type('b:', ' spek')
  await wait(pauseMs)
  expect(underlined()).toEqual(['80800'])
  view.dispatch({ selection: { anchor: 0 } })
  await wait(0)
  expect(underlined()).toEqual(['80800', 'spek'])
})

test('waits longer with what an object lacks while it is written from the top', async () => {
  const lacks = (text: string) => (text.includes('spec') ? [mistake(text, 'kind')] : [])
  const { type, underlined } = await open({ modelValue: 'kind: Pod' }, lacks)
  await type('Pod', '\nspec:')
  await wait(unfinishedObjectMs - 1)
  expect(underlined()).toEqual([])
  await wait(1)
  expect(underlined()).toEqual(['kind'])
})

test('F8 and Shift+F8 reach every mistake, also two at one place, and say it', async () => {
  const twin = mistake(manifest, '80800', { severity: 'warning', text: 'Another.' })
  const { press, note, spoken, cursorLine } = await open({}, (text) => [...findMistakes(text), twin])
  const visited = []
  for (const shiftKey of [false, false, false, false, true, true]) {
    await press('F8', { shiftKey })
    visited.push([cursorLine(), /\d of 3/.exec(note())![0]].join())
  }
  expect(visited).toEqual(['2,1 of 3', '3,2 of 3', '3,3 of 3', '2,1 of 3', '3,3 of 3', '3,2 of 3'])
  expect(spoken()).toBe('Error in line 3. 80800 is wrong.')
})

test('a fix follows an edit elsewhere, applies once, returns the focus, and is one undo step', async () => {
  const { editor, view, type, text } = await open()
  await type('Pod', '\n# note')
  const before = text()
  const button = editor.get('button.fix').element
  button.click()
  button.click()
  expect(text()).toBe(before.replace('spek', 'spec'))
  expect(document.activeElement).toBe(view.contentDOM)
  undo(view)
  expect(text()).toBe(before)
})

test('Ctrl+. applies the fix, but not after a line that it changes was edited', async () => {
  const from = manifest.indexOf('nginx')
  const fix = { title: 'Use `httpd`', edits: [{ from, to: from + 5, insert: 'httpd' }] }
  const { view, press, type, text } = await open({}, () => [mistake(manifest, 'spek', { fix })])
  await type('ngi', 'i')
  await press('.', { ctrlKey: true })
  expect(text()).toContain('ngiinx')
  undo(view)
  await wait(pauseMs)
  await press('.', { ctrlKey: true })
  expect(text()).toBe(manifest.replace('nginx', 'httpd'))
})

test('a refusal takes the cursor, follows its line, and goes when that is edited', async () => {
  const { editor, type, underlined, note, cursorLine } = await open({}, () => [])
  const refusal = mistake(manifest, 'nginx', { serverMessage: 'denied by policy' })
  await editor.setProps({ refusals: [refusal] })
  await wait(0)
  expect(cursorLine()).toBe(4)
  expect(editor.get('details').text()).toContain('denied by policy')

  await type('Pod', '\n# note')
  await type('nginx', '\n')
  await editor.setProps({ refusals: [refusal] })
  await wait(unfinishedObjectMs)
  expect(underlined()).toEqual(['nginx'])
  expect(note()).toContain('Line 5')

  await type('image', 's')
  await editor.setProps({ refusals: [refusal] })
  expect(underlined()).toEqual([])
})

test('a refusal of a checked mistake is shown once, with its fix and the server’s words', async () => {
  const refusals = [mistake(manifest, 'spek:', { text: 'Refused.', serverMessage: 'unknown field' })]
  const { editor, note, underlined } = await open({ refusals })
  expect(underlined()).toEqual(['spek', '80800'])
  expect(note()).toMatch(/spek is wrong.*unknown field.*Change to spec.*1 of 2/)
  await editor.setProps({ refusals: [] })
  await wait(0)
  expect(note()).not.toContain('unknown field')
})

test('puts the cursor on a line, or on the last if there are fewer', async () => {
  const { editor, cursorLine } = await open({ line: 3 })
  expect(cursorLine()).toBe(3)
  await editor.setProps({ line: 99 })
  expect(cursorLine()).toBe(5)
})

test('shows its slot only while the text is blank, and follows a text that is set', async () => {
  const { editor, type, text } = await open({ modelValue: ' \n' })
  expect(editor.text()).toContain('Examples')
  await type('', 'a')
  expect(editor.text()).not.toContain('Examples')
  await editor.setProps({ modelValue: manifest })
  expect(text()).toBe(manifest)
})
