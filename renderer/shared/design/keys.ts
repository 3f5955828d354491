import { keysOf, type CommandId } from '../../../preload/contract/app-commands.ts'
import { chordParts, chordsOf, passesTerminal } from '../../../preload/contract/key-chords.ts'

export const isMac = /mac/i.test(navigator.platform)

/** The time for the second key of `g then m`. */
export const chordMs = 900

/** The chords that an event can mean, best first. */
export function eventChords(event: KeyboardEvent): string[] {
  // Windows reports AltGr, which types characters such as `[`, as Ctrl and Alt.
  const isAltGr = !isMac && event.getModifierState('AltGraph')
  const { key, code, ctrlKey, altKey, metaKey: meta, shiftKey: shift } = event
  // Autofill sends events without a key.
  return key ? chordsOf({ key, code, control: ctrlKey && !isAltGr, alt: altKey && !isAltGr, meta, shift }, isMac) : []
}

export const pressesKeyOf = (id: CommandId, event: KeyboardEvent): boolean =>
  eventChords(event).some((chord) => keysOf(id, isMac).includes(chord))

const labels: Readonly<Record<string, string>> = {
  mod: isMac ? '⌘' : 'Ctrl',
  ctrl: '⌃',
  alt: isMac ? '⌥' : 'Alt',
  shift: isMac ? '⇧' : 'Shift',
  Enter: isMac ? '↩' : 'Enter',
  ArrowRight: '→',
  ArrowLeft: '←',
  ArrowUp: '↑',
  ArrowDown: '↓',
  Escape: 'Esc',
  ' ': 'Space',
}

/** A key as this platform writes it, such as `Ctrl+K`, `⌘K` or `G then M`. */
export const keyText = (keys: string): string =>
  keys
    .split(' then ')
    .map((chord) =>
      chordParts(chord)
        .map((part) => labels[part] ?? part.toUpperCase())
        .join(isMac ? '' : '+'),
    )
    .join(' then ')

/** A command's first key, or the first that works in a terminal. Empty if it has none. */
export function commandKeyText(id: CommandId, place?: 'terminal'): string {
  const keys = keysOf(id, isMac).find((chord) => !place || passesTerminal(chord, isMac))
  return keys ? keyText(keys) : ''
}
