/**
 * A chord is a key with its modifiers, such as `mod+shift+k`, `alt+ArrowLeft` or `?`. `mod` is Command on a Mac and
 * Control elsewhere. Shift is part of typing a symbol, so it is only named with a letter, a digit or a named key.
 */
export interface KeyPress {
  readonly key: string
  /** The physical key, such as `KeyK`. */
  readonly code: string
  readonly control: boolean
  readonly meta: boolean
  readonly alt: boolean
  readonly shift: boolean
}

/** What a US keyboard types without and with Shift. */
const usSymbols: Readonly<Record<string, string>> = {
  Backquote: '`~',
  Minus: '-_',
  Equal: '=+',
  BracketLeft: '[{',
  BracketRight: ']}',
  Comma: ',<',
  Period: '.>',
  Slash: '/?',
}

const usKeyOf = ({ code, shift }: KeyPress): string | undefined =>
  /^(?:Key|Digit)(.)$/.exec(code)?.[1]?.toLowerCase() ?? usSymbols[code]?.[Number(shift)]

/**
 * The chords that a press can mean, best first. The layout decides, as on Dvorak. Where it has no such character, as in
 * Russian or on AZERTY's digit row, the key's place on a US keyboard does.
 */
export function chordsOf(press: KeyPress, isMac: boolean): string[] {
  const isCharacter = [...press.key].length === 1
  const hasCommandKey = press.control || press.meta
  const isForeign = hasCommandKey
    ? press.key === 'Dead' || (isCharacter && (/[^ -~]/.test(press.key) || press.code.startsWith('Digit')))
    : isCharacter && /[^ -~\p{Script=Latin}]/u.test(press.key)
  const keys = [isCharacter ? press.key.toLowerCase() : press.key, isForeign && usKeyOf(press)]
  return [...new Set(keys.flatMap((key) => (key ? chordOf(press, key, isMac) : [])))]
}

function chordOf({ control, meta, alt, shift }: KeyPress, key: string, isMac: boolean): string {
  const hasCommandKey = control || meta
  const parts = [
    (isMac ? meta : control) && 'mod',
    (isMac ? control : meta) && (isMac ? 'ctrl' : 'meta'),
    // Option types characters on a Mac.
    alt && (hasCommandKey || !isMac || key.length > 1) && 'alt',
    shift && (key.length > 1 || (hasCommandKey && /[a-z\d]/.test(key))) && 'shift',
    key,
  ]
  return parts.filter(Boolean).join('+')
}

/** `mod++` is `['mod', '+']`. */
export const chordParts = (chord: string): string[] => chord.split(/\+(?=.)/)

/** Whether a text field leaves the chord to the window: it neither types nor moves the caret. */
export const passesFields = (chord: string): boolean => /^(mod\+|ctrl\+|F\d)/.test(chord)

/** Whether a terminal leaves the chord to the window. Ctrl with a letter belongs to the shell. */
export const passesTerminal = (chord: string, isMac: boolean): boolean =>
  passesFields(chord) && (isMac || !/^mod\+[a-z]$/.test(chord))

/** Whether a browser acts on the chord without telling the page. Ctrl+Shift+P is Firefox's private window. */
export const isKeptByBrowsers = (chord: string): boolean => /^mod\+((shift\+)?[wtnq]|shift\+p)$/.test(chord)

const labelsOn = (isMac: boolean): Readonly<Record<string, string>> => ({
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
})

/** A key as a platform writes it, such as `Ctrl+K`, `⌘K` or `G then M`. */
export const keyTextOn = (keys: string, isMac: boolean): string =>
  keys
    .split(' then ')
    .map((chord) =>
      chordParts(chord)
        .map((part) => labelsOn(isMac)[part] ?? part.toUpperCase())
        .join(isMac ? '' : '+'),
    )
    .join(' then ')
