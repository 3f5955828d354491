import { byteCharacter } from '../../../kernel/byte-text.ts'
import { characterClasses, characterSource, controlEscapes, PatternError, UntranslatablePattern } from './nodes.ts'

/** The characters, escapes and sets of a Perl pattern. */

export class Cursor {
  readonly source: string
  at = 0

  constructor(source: string) {
    this.source = source
  }

  get atEnd(): boolean {
    return this.at >= this.source.length
  }

  /** Consumes a sticky token. */
  take(token: RegExp): RegExpExecArray | null {
    token.lastIndex = this.at
    const found = token.exec(this.source)
    if (found) this.at = token.lastIndex
    return found
  }
}

/** One character, or the source of an atom that matches one of several. */
export type Element = { readonly character: string } | { readonly source: string }

export const wordCharacters = 'a-zA-Z0-9_'
const classes: Readonly<Record<string, string>> = { ...characterClasses, word: wordCharacters, ascii: '\\x00-\\x7f' }
const shorthands: Readonly<Record<string, string>> = {
  d: '0-9',
  w: wordCharacters,
  s: characterClasses.space!,
  h: ' \\t\\xa0\\u1680\\u180e\\u2000-\\u200a\\u202f\\u205f\\u3000',
  v: '\\n-\\r\\x85\\u2028\\u2029',
}
const controls: Readonly<Record<string, string>> = { ...controlEscapes, b: '\b', e: '\x1b' }

const highBytes = Array.from({ length: 128 }, (_, index) => 128 + index)

const set = (members: string, negated: boolean): Element => ({ source: `[${negated ? '^' : ''}${members}]` })

function characterOf(code: number, utf8: boolean): Element {
  if (code > (utf8 ? 0x10ffff : 0xff))
    throw new PatternError('character code point value in \\x{} or \\o{} is too large')
  return { character: utf8 ? String.fromCodePoint(code) : byteCharacter(code) }
}

function property(name: string, negated: boolean, utf8: boolean): Element {
  if (/^[CLMNPSZ][a-z]?$/.test(name) || /^[A-Z][a-z]{3,}$/.test(name)) {
    const source = `\\p{${name.length > 2 ? 'Script_Extensions=' : ''}${name}}`
    try {
      const members = new RegExp(source, 'u')
      // Outside UTF-8, PCRE gives each byte the properties of its Latin-1 character.
      const bytes = utf8 ? [] : highBytes.filter((byte) => members.test(String.fromCharCode(byte)))
      return set(source + bytes.map((byte) => characterSource(byteCharacter(byte))).join(''), negated)
    } catch {
      // PCRE may know a name that JavaScript does not.
    }
  }
  throw new UntranslatablePattern(`\\p{${name}}`)
}

/** Reads the escape after a backslash. The caller has handled anchors and back-references. */
export function readEscape(cursor: Cursor, utf8: boolean): Element {
  if (cursor.atEnd) throw new PatternError('\\ at end of pattern')
  const hex = cursor.take(/x(?:\{([\da-fA-F]+)\}|(?!\{)([\da-fA-F]{0,2}))/y)
  if (hex) return characterOf(parseInt(`0${hex[1] ?? hex[2]}`, 16), utf8)
  const octal = cursor.take(/([0-7]{1,3})|o\{([0-7]+)\}/y)
  if (octal) return characterOf(parseInt(octal[1] ?? octal[2]!, 8), utf8)
  const control = cursor.take(/c([ -~])/y)
  if (control) return characterOf(control[1]!.toUpperCase().charCodeAt(0) ^ 0x40, utf8)
  const named = cursor.take(/([pP])(?:\{(\^?)([^}]*)\}|([A-Z]))/y)
  if (named) return property(named[3] ?? named[4]!, (named[1] === 'P') !== (named[2] === '^'), utf8)
  const [letter] = cursor.take(/./suy)!
  const members = shorthands[letter.toLowerCase()]
  if (members !== undefined) return set(members, letter < 'a')
  if (Object.hasOwn(controls, letter)) return { character: controls[letter]! }
  if (/[FLlUu]/.test(letter)) throw new PatternError('PCRE2 does not support \\F, \\L, \\l, \\N{name}, \\U, or \\u')
  if (/[IJMOTYijmqy]/.test(letter)) throw new PatternError('unrecognized character follows \\')
  if (/[a-zA-Z]/.test(letter)) throw new UntranslatablePattern(`\\${letter}`)
  return { character: letter }
}

/** Reads a set after its `[`, and returns the source of an atom. */
export function readSet(cursor: Cursor, utf8: boolean): string {
  if (cursor.take(/:\^?\w*:\]/y)) throw new PatternError('POSIX named classes are supported only within a class')
  if (cursor.take(/\[:[<>]:\]\]/y)) throw new UntranslatablePattern('[[:<:]] or [[:>:]]')
  const negated = cursor.take(/\^/y) !== null
  const element = (): Element => {
    if (cursor.atEnd) throw new PatternError('missing terminating ] for character class')
    if (cursor.take(/\[([.=])[^\]]*\1\]/y)) throw new PatternError('POSIX collating elements are not supported')
    const named = cursor.take(/\[:(\^?)([^\]]*):\]/y)
    if (named && !Object.hasOwn(classes, named[2]!)) throw new PatternError('unknown POSIX class name')
    if (named) return set(classes[named[2]!]!, named[1] === '^')
    return cursor.take(/\\/y) ? readEscape(cursor, utf8) : { character: cursor.take(/./suy)![0] }
  }
  let members = ''
  // A set cannot contain a negated one, so those become lookaheads.
  const others: string[] = []
  do {
    const low = element()
    if (cursor.take(/-(?=[^\]])/y)) {
      const high = element()
      if ('source' in low || 'source' in high) throw new PatternError('invalid range in character class')
      if (low.character.codePointAt(0)! > high.character.codePointAt(0)!)
        throw new PatternError('range out of order in character class')
      members += `${characterSource(low.character)}-${characterSource(high.character)}`
    } else if ('character' in low) members += characterSource(low.character)
    else if (low.source.startsWith('[^')) others.push(low.source)
    else members += low.source.replace(/^\[|\]$/g, '')
  } while (!cursor.take(/\]/y))
  if (others.length === 0) return `[${negated ? '^' : ''}${members}]`
  return `(?${negated ? '!' : '='}[${members}]|${others.join('|')})[^]`
}
