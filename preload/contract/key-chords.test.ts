import { expect, test } from 'vitest'
import { appCommands, commandIds, keysOf, menus } from './app-commands.ts'
import { chordsOf, passesFields, passesTerminal } from './key-chords.ts'

const press = (key: string, code: string, held: string) => ({
  key,
  code,
  control: held.includes('ctrl'),
  meta: held.includes('cmd'),
  alt: held.includes('alt'),
  shift: held.includes('shift'),
})

test.each([
  ['US', 'K', 'KeyK', 'ctrl shift', ['mod+shift+k']],
  ['US', '?', 'Slash', 'shift', ['?']],
  ['US', '+', 'Equal', 'ctrl shift', ['mod++']],
  ['US', '_', 'Minus', 'ctrl shift', ['mod+_']],
  ['US', '%', 'Digit5', 'ctrl shift', ['mod+%', 'mod+shift+5']],
  ['US', 'Enter', 'Enter', 'ctrl shift', ['mod+shift+Enter']],
  ['US', 'k', 'KeyK', 'cmd', ['meta+k']],
  ['Russian', 'С', 'KeyC', 'ctrl shift', ['mod+с', 'mod+shift+c']],
  ['Russian', 'ю', 'Period', 'ctrl', ['mod+ю', 'mod+.']],
  ['Russian', 'Ю', 'Period', 'shift', ['ю', '>']],
  ['Greek', 'γ', 'KeyG', '', ['γ', 'g']],
  ['Dvorak', 'K', 'KeyV', 'ctrl shift', ['mod+shift+k']],
  ['AZERTY', 'à', 'Digit0', 'ctrl', ['mod+à', 'mod+0']],
  ['AZERTY', '-', 'Digit6', 'ctrl', ['mod+-', 'mod+6']],
  ['AZERTY', '.', 'Comma', 'ctrl shift', ['mod+.']],
  ['German', 'ü', 'BracketLeft', '', ['ü']],
  ['German', 'Dead', 'Backquote', 'ctrl', ['mod+Dead', 'mod+`']],
])('%s: %s on %s with "%s"', (_, key, code, held, chords) => {
  expect(chordsOf(press(key, code, held), false)).toEqual(chords)
})

test.each([
  ['k', 'KeyK', 'cmd', 'mod+k'],
  ['k', 'KeyK', 'ctrl', 'ctrl+k'],
  ['[', 'Digit5', 'alt', '['],
  ['Dead', 'KeyI', 'cmd alt', 'mod+alt+i'],
  ['f', 'KeyF', 'cmd ctrl', 'mod+ctrl+f'],
])('on a Mac: %s on %s with "%s"', (key, code, held, chord) => {
  expect(chordsOf(press(key, code, held), true)).toContain(chord)
})

test.each([false, true])('a key that works in a field has a twin for the terminal (Mac: %s)', (isMac) => {
  const lacking = commandIds.filter((id) => {
    const keys = keysOf(id, isMac).filter((chord) => !appCommands[id].builtInKeys?.includes(chord))
    return keys.some(passesFields) && !keys.some((chord) => passesTerminal(chord, isMac))
  })
  expect(lacking).toEqual([])
})

test.each([false, true])('no two commands share a name, nor a key outside an exam (Mac: %s)', (isMac) => {
  const keys = commandIds
    .filter((id) => !id.startsWith('exam.'))
    .flatMap((id) => keysOf(id, isMac).filter((chord) => !appCommands[id].builtInKeys?.includes(chord)))
  const titles = commandIds.map((id) => appCommands[id].title)
  for (const all of [keys, titles, Object.values(menus).flat(2)]) expect(all).toEqual([...new Set(all)])
})

test('the main process takes no key of the shell', () => {
  const keys = commandIds.filter((id) => appCommands[id].inMain).flatMap((id) => keysOf(id, false))
  expect(keys.filter((chord) => !passesTerminal(chord, false))).toEqual([])
})
