import { keysOf, type CommandId } from '../../../preload/contract/app-commands.ts'
import { chordsOf, isKeptByBrowsers, keyTextOn, passesTerminal } from '../../../preload/contract/key-chords.ts'
import { hostHas } from '../bridge/host.ts'

export const isMac = /mac|iphone|ipad/i.test(navigator.platform)
const isWindows = /^win/i.test(navigator.platform)

/** The time for the second key of `g then m`. */
export const chordMs = 900

/** Whether the event's modifiers choose a character, such as `|` or `ł`, and so make no shortcut. */
export function isThirdLevel(event: KeyboardEvent): boolean {
  const { key, ctrlKey, altKey, metaKey } = event
  // Autofill sends events without a key.
  if (!key || metaKey || ([...key].length !== 1 && key !== 'Dead')) return false
  if (isMac) return altKey && !ctrlKey
  // On Windows, AltGr is Ctrl and Alt, and those two keys do the same. A plain letter means that the key has no third level.
  return event.getModifierState('AltGraph') || (isWindows && ctrlKey && altKey && !/^[a-z\d ]$/i.test(key))
}

/** The chords that an event can mean, best first. */
export function eventChords(event: KeyboardEvent): string[] {
  const isTyped = isThirdLevel(event)
  const { key, code, ctrlKey, altKey, metaKey: meta, shiftKey: shift } = event
  return key ? chordsOf({ key, code, control: ctrlKey && !isTyped, alt: altKey && !isTyped, meta, shift }, isMac) : []
}

export const pressesKeyOf = (id: CommandId, event: KeyboardEvent): boolean =>
  eventChords(event).some((chord) => keysOf(id, isMac).includes(chord))

export const keyText = (keys: string): string => keyTextOn(keys, isMac)

/** Those of a command's keys that reach this window. */
export const shownKeysOf = (id: CommandId): readonly string[] =>
  keysOf(id, isMac).filter((keys) => hostHas('nativeWindow') || !isKeptByBrowsers(keys))

/** A command's first key, or the first that works in a terminal. Empty if it has none. */
export function commandKeyText(id: CommandId, place?: 'terminal'): string {
  const keys = shownKeysOf(id).find((chord) => !place || passesTerminal(chord, isMac))
  return keys ? keyText(keys) : ''
}
