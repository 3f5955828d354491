import { onScopeDispose, watch } from 'vue'
import { chordMs, eventChords, isThirdLevel } from '../../shared/design/keys.ts'
import { useAppCommands } from '../../shared/stores/app-commands.ts'
import { useShells } from '../../shared/stores/shells.ts'
import { useTerminals } from '../../shared/stores/terminals.ts'
import { takePaste } from '../files/paste.ts'

/** With `none`, such as on a real cluster, typed text is dropped. While it is `unknown`, the text waits. */
export type TerminalPresence = 'shown' | 'hidden' | 'none' | 'unknown'

const takesText = `textarea, [contenteditable=true], .xterm, .cm-editor,
  input:not([type=checkbox], [type=radio], [type=range], [type=file], [type=button])`
/** Menus and dialogs keep the focus until they are closed. In a form, typing chooses a select's option. */
const takesKeys = `${takesText}, form select, [role=menu], [role=dialog], [role=alertdialog]`
/** No command starts with these, so they keep their meaning while the command line is empty. */
const neverFirst = [' ', '?']
const editingKeys: Readonly<Record<string, string>> = { Enter: '\r', Backspace: '\x7f' }

/** It outlasts the window's stores, so that text typed while a lesson closes reaches the lab that follows. */
let typedAhead = ''

/**
 * Sends text that is typed or pasted outside any field to the terminal, until the calling scope is disposed. A command is full of
 * single-key shortcuts, so those work only while the user moves through the window by keyboard, or sees no terminal.
 * A pasted manifest opens for review instead.
 * In an element marked `data-instructions`, a click or a pressed button means that a command comes next.
 */
export function useTyping(terminal: () => TerminalPresence): void {
  const commands = useAppCommands()
  const terminals = useTerminals()
  const shells = useShells()
  /** The terminal in which the last key was text. It stands in for the line of a program that sends no marks. */
  let typingIn: string | undefined
  const isMidLine = (): boolean =>
    shells.prompts.has(terminals.activeId) ? terminals.isMidLine : typingIn === terminals.activeId
  let clicked: Node | undefined
  let typedAt = -Infinity
  /** The first key of a two-key shortcut, which is text after all if the second does not fit. */
  let held: { readonly key: string; readonly chord: string; readonly at: number } | undefined

  watch(terminal, (state) => {
    if (state === 'unknown') return
    if (typedAhead && state !== 'none') terminals.forward(typedAhead)
    typedAhead = ''
  })

  function textOf(event: KeyboardEvent, target: Element): string | undefined {
    const { key, timeStamp } = event
    const first = held && timeStamp - held.at < chordMs ? held : undefined
    const isMidText = timeStamp - typedAt < chordMs || typedAhead !== ''
    const inInstructions = target.closest('[data-instructions]') !== null
    const isAway = terminal() === 'hidden' || terminal() === 'none'
    const isNavigating = terminals.isLeft || (isAway && !inInstructions)
    held = undefined

    if (Object.hasOwn(editingKeys, key) && !hasModifier(event)) {
      const afterClick = !isNavigating && target.contains(clicked ?? null)
      return isMidText || (afterClick && (isMidLine() || inInstructions)) ? editingKeys[key] : undefined
    }
    if ([...key].length !== 1 || hasModifier(event)) return undefined
    if (isMidText) return key
    if (!isNavigating) {
      const pressesButton = key === ' ' && inInstructions && target.contains(clicked ?? null)
      return neverFirst.includes(key) && !isMidLine() && !pressesButton ? undefined : key
    }
    // A select has its own type-ahead.
    if (target.matches('select')) return undefined
    const chords = eventChords(event)
    if (first)
      return commands.boundTo(chords.map((chord) => `${first.chord} then ${chord}`)) ? undefined : first.key + key
    const chord = chords.find(commands.startsSequence)
    if (!chord) return /\p{L}/u.test(key) && !commands.boundTo(chords) ? key : undefined
    held = { key, chord, at: timeStamp }
    return undefined
  }

  function noteKey(event: KeyboardEvent): void {
    if (event.key === 'Enter') typingIn = undefined
    else if ([...event.key].length === 1) typingIn = hasModifier(event) ? undefined : terminals.activeId
  }

  function onKey(event: KeyboardEvent): void {
    const target = event.target instanceof Element ? event.target : document.body
    if (target.closest('.xterm')) {
      noteKey(event)
      terminals.isLeft = false
      typedAt = -Infinity
      return
    }
    if (event.key === 'Tab') {
      terminals.isLeft = true
      typedAt = -Infinity
    }
    const text = target.closest(takesKeys) ? undefined : textOf(event, target)
    if (text === undefined) return
    event.preventDefault()
    event.stopImmediatePropagation()
    noteKey(event)
    typedAt = event.timeStamp
    terminals.isLeft = false
    if (terminal() === 'unknown') typedAhead += text
    else if (terminal() !== 'none') terminals.forward(text)
  }

  function onPaste(event: ClipboardEvent): void {
    // The event's target is the selected text, which may be far from the focus.
    const focused = document.activeElement ?? document.body
    if (focused.closest(takesText)) return
    const isForTerminal = terminal() === 'shown' && !focused.closest(takesKeys)
    const text = event.clipboardData?.getData('text/plain')
    if (takePaste(event, isForTerminal) || !isForTerminal || !text) return
    event.preventDefault()
    event.stopPropagation()
    terminals.paste(text)
  }

  const listening = new AbortController()
  const options = { capture: true, signal: listening.signal }
  window.addEventListener('keydown', onKey, options)
  window.addEventListener('paste', onPaste, options)
  window.addEventListener(
    'pointerdown',
    ({ target }) => {
      clicked = target instanceof Node ? target : undefined
      terminals.isLeft = false
      typedAt = -Infinity
    },
    options,
  )
  window.addEventListener(
    'click',
    ({ target }) => target instanceof Element && target.closest('[data-instructions]') && (terminals.isLeft = false),
    options,
  )
  onScopeDispose(() => listening.abort())
}

function hasModifier(event: KeyboardEvent): boolean {
  return (event.ctrlKey || event.metaKey || event.altKey) && !isThirdLevel(event)
}
