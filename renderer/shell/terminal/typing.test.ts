import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import { effectScope, nextTick, ref, type EffectScope } from 'vue'
import { appCommands } from '../../../preload/contract/app-commands.ts'
import { provideCommands } from '../../shared/stores/app-commands.ts'
import { useTerminals } from '../../shared/stores/terminals.ts'
import { withLab } from '../../testing/mount.ts'
import { useCommandKeys } from '../menu/command-keys.ts'
import { useTyping, type TerminalPresence } from './typing.ts'

let scope: EffectScope
let fired: string[]
let terminal: 'shown' | 'hidden' | 'none'
let typed: () => string

beforeEach(async () => {
  const lab = withLab()
  await useTerminals().restore()
  ;[fired, terminal] = [[], 'shown']
  typed = () => lab.requestLog.flatMap((line) => (line.startsWith('type ') ? line.slice(5) : [])).join('')
  const ids = ['time.toggle', 'help.keys', 'time.next', 'time.slower', 'table.search', 'go.etcd', 'go.graph'] as const
  document.body.innerHTML = `<main></main><button></button><select></select><input><input type="checkbox">
    <aside data-instructions><a></a></aside><div role="dialog"><p></p></div>`
  scope = effectScope()
  scope.run(() => {
    useCommandKeys()
    for (const id of ids) provideCommands({ [id]: { run: () => fired.push(appCommands[id].keys![0]!) } })
    useTyping(() => terminal)
  })
})
afterEach(() => scope.stop())

const click = (selector: string) =>
  ['pointerdown', 'click'].forEach((type) =>
    document.querySelector(selector)!.dispatchEvent(new Event(type, { bubbles: true })),
  )

/** Types slowly: each key comes long after the last one, unless `gapMs` says otherwise. */
let now = 0
function press(selector: string, keys: Iterable<string>, gapMs = 5_000) {
  for (const key of keys) {
    const event = new KeyboardEvent('keydown', { key, bubbles: true, cancelable: true })
    Object.defineProperty(event, 'timeStamp', { value: (now += gapMs) })
    document.querySelector(selector)!.dispatchEvent(event)
  }
}
const expectTyped = (text: string) => vi.waitFor(() => expect(typed()).toBe(text))

test.each(['main', 'button', 'select', '[type=checkbox]', 'a'])(
  'text after a click on %s goes to the terminal',
  async (on) => {
    click(on)
    press(on, [...'./grep -e a?b', 'Backspace', 'Enter'])
    await expectTyped('./grep -e a?b\x7f\r')
    expect(fired).toEqual([])
  },
)

test('Space and ? are shortcuts while the command line is empty, and fields and dialogs keep their text', async () => {
  click('main')
  press('main', ' ?')
  press('input', 'abc')
  press('p', 'abc')
  press('main', 'x ')
  await expectTyped('x ')
  expect(fired).toEqual([' ', '?'])
})

test('Tab turns the shortcuts on, until text is typed or a lesson button is pressed', async () => {
  press('main', ['Tab', '.', ...'ge', ...'git -'], 100)
  await expectTyped('git -')
  press('main', ['Tab'])
  document.querySelector('a')!.dispatchEvent(new Event('click', { bubbles: true }))
  press('a', 'gr')
  await expectTyped('git -gr')
  expect(fired).toEqual(['.', 'g then e'])
})

test.each(['hidden', 'none'] as const)(
  'with the terminal %s, shortcuts work, but not inside a command',
  async (state) => {
    terminal = state
    click('main')
    press('main', '-kubectl get -A', 100)
    await expectTyped(state === 'none' ? '' : 'kubectl get -A')
    expect(fired).toEqual(['-'])
  },
)

function paste(on: string, text: string): void {
  const element = document.querySelector<HTMLElement>(on)!
  element.tabIndex = -1
  element.focus()
  const event = new Event('paste', { bubbles: true, cancelable: true })
  element.dispatchEvent(Object.assign(event, { clipboardData: { getData: () => text } }))
}

test.each([
  ['a', 'shown', 'ls'],
  ['input', 'shown', undefined],
  ['[role=dialog] p', 'shown', undefined],
  ['a', 'hidden', undefined],
] as const)('a command that is pasted on %s, with the terminal %s, gives it %s', (on, state, pasted) => {
  terminal = state
  paste(on, 'ls')
  expect(useTerminals().pasted).toBe(pasted)
})

test.each([
  ['shown', 'ls -l\r'],
  ['none', ''],
] as const)('text waits until the window knows that the terminal is %s', async (known, expected) => {
  scope.stop()
  const state = ref<TerminalPresence>('unknown')
  const forward = vi.spyOn(useTerminals(), 'forward')
  scope = effectScope()
  scope.run(() => useTyping(() => state.value))
  press('main', [...'ls -l', 'Enter'])
  expect(forward).not.toHaveBeenCalled()
  state.value = known
  await nextTick()
  expect(forward.mock.calls.join('')).toBe(expected)
})

test('text that waits outlasts a switch of labs', async () => {
  scope.stop()
  const state = ref<TerminalPresence>('unknown')
  const mount = () => (scope = effectScope()).run(() => useTyping(() => state.value))
  mount()
  press('a', 'ls')
  scope.stop()
  mount()
  press('main', [...' -l', 'Enter'])
  state.value = 'shown'
  await expectTyped('ls -l\r')
})

test('in a Russian layout, the keys in the same places are shortcuts, and other letters are text', async () => {
  terminal = 'hidden'
  for (const [key, code] of [
    ['ю', 'Period'],
    ['п', 'KeyG'],
    ['у', 'KeyE'],
    ['я', 'KeyZ'],
  ])
    document.querySelector('main')!.dispatchEvent(new KeyboardEvent('keydown', { key, code, bubbles: true }))
  await expectTyped('я')
  expect(fired).toEqual(['.', 'g then e'])
})
