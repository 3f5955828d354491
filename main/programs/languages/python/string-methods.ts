import { raise } from './exceptions.ts'
import type { Machine } from './machine.ts'
import { itemOf } from './operators.ts'
import { format, repr, str } from './text.ts'
import { Dict, Tuple, type Native, type Steps, type Value } from './values.ts'

type Methods = Readonly<Record<string, Native['act']>>

const text = (value: Value | undefined): string =>
  typeof value === 'string' ? value : raise('TypeError', 'a string is required')
const simple =
  (act: (self: string) => Value): Native['act'] =>
  (_, [self]) =>
    act(text(self))
const capital = (word: string): string => word.slice(0, 1).toUpperCase() + word.slice(1).toLowerCase()
/** The characters to strip, escaped for a regular expression character class. The default is white space. */
const letters = (given: Value | undefined): string =>
  given === undefined || given === null ? '\\s' : text(given).replace(/[\]\\^-]/g, '\\$&')
const part = (self: string, [from, to]: readonly (Value | undefined)[]): string =>
  from === undefined ? self : self.slice(Number(from ?? 0), to === undefined || to === null ? undefined : Number(to))

function split(self: string, separator: Value | undefined, most: Value | undefined): string[] {
  const limit = Number(most ?? -1)
  if (separator === undefined || separator === null) {
    const words = self
      .trim()
      .split(/\s+/)
      .filter((word) => word !== '')
    if (limit < 0 || words.length <= limit + 1) return words
    const rest = new RegExp(`^\\s*(?:\\S+\\s+){${limit}}`).exec(self)![0].length
    return [...words.slice(0, limit), self.slice(rest)]
  }
  if (separator === '') raise('ValueError', 'empty separator')
  const parts = self.split(text(separator))
  return limit < 0 || parts.length <= limit + 1
    ? parts
    : [...parts.slice(0, limit), parts.slice(limit).join(text(separator))]
}

/** Implements `str.format`, as in `"{} is {name:>5}".format(…)`. */
function* formatted(
  machine: Machine,
  template: string,
  given: readonly Value[],
  named: ReadonlyMap<string, Value>,
): Steps<string> {
  let result = ''
  let last = 0
  let next = 0
  for (const match of template.matchAll(
    /\{\{|\}\}|\{([^{}!:.[]*)((?:\.\w+|\[[^\]]+\])*)(?:!([rsa]))?(?::((?:[^{}]|\{[^{}]*\})*))?\}/g,
  )) {
    const [whole, name = '', path = '', conversion, spec = ''] = match
    result += template.slice(last, match.index)
    last = match.index + whole.length
    if (whole === '{{' || whole === '}}') {
      result += whole[0]
      continue
    }
    const index = name === '' ? next++ : Number(name)
    let value = Number.isNaN(index) ? named.get(name) : given[index]
    if (value === undefined)
      raise(
        Number.isNaN(index) ? 'KeyError' : 'IndexError',
        Number.isNaN(index) ? name : `Replacement index ${index} out of range for positional args tuple`,
      )
    for (const [, attribute, key] of path.matchAll(/\.(\w+)|\[([^\]]+)\]/g))
      value =
        attribute === undefined
          ? yield* itemOf(machine, value, /^\d+$/.test(key!) ? BigInt(key!) : key!)
          : yield* machine.attribute(value, attribute)
    const inner = spec.includes('{') ? yield* formatted(machine, spec, given.slice(next), named) : spec
    result += yield* format(
      machine,
      conversion === undefined ? value : conversion === 's' ? yield* str(machine, value) : yield* repr(machine, value),
      inner,
    )
  }
  return result + template.slice(last)
}

function starts(method: 'startsWith' | 'endsWith'): Native['act'] {
  return (_, [self, what = null, ...range]) => {
    const options = what instanceof Tuple ? what.items : [what]
    if (self instanceof Uint8Array)
      return options.some((each) => latin(part(latin(self), range))[method](latin(each as Uint8Array)))
    return options.some((each) => part(text(self), range)[method](text(each)))
  }
}

function latin(bytes: Uint8Array | string): string {
  return typeof bytes === 'string' ? bytes : Array.from(bytes, (byte) => String.fromCharCode(byte)).join('')
}

/** Adapts a str method to work on bytes. */
function ofBytes(name: string): Native['act'] {
  const back = (value: Value): Value =>
    typeof value === 'string'
      ? Uint8Array.from(value, (letter) => letter.charCodeAt(0))
      : Array.isArray(value)
        ? value.map(back)
        : value
  return (machine, given, named) =>
    back(
      strings[name]!(
        machine,
        given.map((value) => (value instanceof Uint8Array ? latin(value) : value)),
        named,
      ) as Value,
    )
}

const strings: Methods = {
  upper: simple((self) => self.toUpperCase()),
  lower: simple((self) => self.toLowerCase()),
  casefold: simple((self) => self.toLowerCase()),
  title: simple((self) => self.replace(/\p{L}+/gu, capital)),
  capitalize: simple(capital),
  swapcase: simple((self) =>
    [...self].map((letter) => (letter === letter.toUpperCase() ? letter.toLowerCase() : letter.toUpperCase())).join(''),
  ),
  isdigit: simple((self) => /^\d+$/.test(self)),
  isnumeric: simple((self) => /^\p{N}+$/u.test(self)),
  isdecimal: simple((self) => /^\d+$/.test(self)),
  isalpha: simple((self) => /^\p{L}+$/u.test(self)),
  isalnum: simple((self) => /^[\p{L}\p{N}]+$/u.test(self)),
  isspace: simple((self) => /^\s+$/.test(self)),
  isupper: simple((self) => /\p{L}/u.test(self) && self === self.toUpperCase()),
  islower: simple((self) => /\p{L}/u.test(self) && self === self.toLowerCase()),
  isidentifier: simple((self) => /^[\p{L}_][\p{L}\p{N}_]*$/u.test(self)),
  strip: (_, [self, which]) => text(self).replace(new RegExp(`^[${letters(which)}]+|[${letters(which)}]+$`, 'g'), ''),
  lstrip: (_, [self, which]) => text(self).replace(new RegExp(`^[${letters(which)}]+`), ''),
  rstrip: (_, [self, which]) => text(self).replace(new RegExp(`[${letters(which)}]+$`), ''),
  removeprefix: (_, [self, prefix]) =>
    text(self).startsWith(text(prefix)) ? text(self).slice(text(prefix).length) : text(self),
  removesuffix: (_, [self, suffix]) =>
    text(suffix) !== '' && text(self).endsWith(text(suffix)) ? text(self).slice(0, -text(suffix).length) : text(self),
  split: (_, [self, separator, most], named) =>
    split(text(self), separator ?? named.get('sep'), most ?? named.get('maxsplit')),
  rsplit: (_, [self, separator, most], named) => {
    const limit = Number(most ?? named.get('maxsplit') ?? -1)
    const parts = split(text(self), separator ?? named.get('sep'), undefined)
    return limit < 0 || parts.length <= limit + 1
      ? parts
      : [
          parts
            .slice(0, parts.length - limit)
            .join(separator === undefined || separator === null ? ' ' : text(separator)),
          ...parts.slice(parts.length - limit),
        ]
  },
  splitlines: (_, [self, keep], named) =>
    (text(self).match(/[^\n\r]*(?:\r\n|\n|\r)|[^\n\r]+$/g) ?? []).map((line) =>
      (keep ?? named.get('keepends')) === true ? line : line.replace(/[\r\n]+$/, ''),
    ),
  partition: (_, [self, separator]) => {
    const at = text(self).indexOf(text(separator))
    return new Tuple(
      at < 0
        ? [text(self), '', '']
        : [text(self).slice(0, at), text(separator), text(self).slice(at + text(separator).length)],
    )
  },
  rpartition: (_, [self, separator]) => {
    const at = text(self).lastIndexOf(text(separator))
    return new Tuple(
      at < 0
        ? ['', '', text(self)]
        : [text(self).slice(0, at), text(separator), text(self).slice(at + text(separator).length)],
    )
  },
  join: function* (machine, [self, values = null]) {
    const parts = yield* machine.list(values)
    for (const [index, each] of parts.entries())
      if (typeof each !== 'string')
        raise('TypeError', `sequence item ${index}: expected str instance, ${machine.typeName(each)} found`)
    return parts.join(text(self))
  },
  replace: (_, [self, from, to, most]) => {
    if (most === undefined) return text(self).replaceAll(text(from), () => text(to))
    const parts = split(text(self), from, most)
    return parts.join(text(to))
  },
  startswith: starts('startsWith'),
  endswith: starts('endsWith'),
  find: (_, [self, what, from]) => BigInt(text(self).indexOf(text(what), Number(from ?? 0))),
  rfind: (_, [self, what]) => BigInt(text(self).lastIndexOf(text(what))),
  index: (_, [self, what]) =>
    text(self).includes(text(what))
      ? BigInt(text(self).indexOf(text(what)))
      : raise('ValueError', 'substring not found'),
  count: (_, [self, what]) => BigInt(text(self).split(text(what)).length - 1),
  format: (machine, [self, ...given], named) => formatted(machine, text(self), given, named),
  center: (machine, [self, width, fill = ' ']) => format(machine, text(self), `${text(fill)}^${String(width)}`),
  ljust: (machine, [self, width, fill = ' ']) => format(machine, text(self), `${text(fill)}<${String(width)}`),
  rjust: (machine, [self, width, fill = ' ']) => format(machine, text(self), `${text(fill)}>${String(width)}`),
  zfill: (_, [self, width]) =>
    text(self).replace(
      /^([-+]?)(.*)$/s,
      (_whole, sign: string, rest: string) => sign + rest.padStart(Number(width) - sign.length, '0'),
    ),
  expandtabs: simple((self) => self.replaceAll('\t', '        ')),
  encode: (_, [self, encoding = 'utf-8']) =>
    /^(?:ascii|latin)/i.test(text(encoding))
      ? Uint8Array.from(text(self), (letter) => letter.charCodeAt(0))
      : new TextEncoder().encode(text(self)),
  translate: (_, [self, table]) =>
    [...text(self)]
      .map((letter) => {
        const found = (table as Dict).get(BigInt(letter.codePointAt(0)!))
        return found === undefined
          ? letter
          : found === null
            ? ''
            : typeof found === 'bigint'
              ? String.fromCodePoint(Number(found))
              : text(found)
      })
      .join(''),
  maketrans: (_, [from, to, drop]) =>
    Dict.of([
      ...[...text(from)].map((letter, index) => [BigInt(letter.codePointAt(0)!), [...text(to)][index]!] as const),
      ...[...text(drop ?? '')].map((letter) => [BigInt(letter.codePointAt(0)!), null] as const),
    ]),
}

export const stringMethods: Readonly<Record<'str' | 'bytes', Methods>> = {
  str: strings,
  bytes: {
    ...Object.fromEntries(
      ['upper', 'lower', 'strip', 'lstrip', 'rstrip', 'split', 'splitlines', 'replace', 'find', 'count', 'isdigit'].map(
        (name) => [name, ofBytes(name)],
      ),
    ),
    decode: (_, [self, encoding = 'utf-8', errors], named) => {
      if (/^(?:ascii|latin)/i.test(text(encoding))) return latin(self as Uint8Array)
      try {
        return new TextDecoder('utf-8', { fatal: (errors ?? named.get('errors') ?? 'strict') === 'strict' }).decode(
          self as Uint8Array,
        )
      } catch {
        return raise('UnicodeDecodeError', "'utf-8' codec can't decode byte: invalid start byte")
      }
    },
    join: function* (machine, [self, values = null]) {
      const parts = (yield* machine.list(values)).map((each) =>
        each instanceof Uint8Array
          ? latin(each)
          : raise('TypeError', `sequence item: expected a bytes-like object, ${machine.typeName(each)} found`),
      )
      return Uint8Array.from(parts.join(latin(self as Uint8Array)), (letter) => letter.charCodeAt(0))
    },
    hex: (_, [self]) => Array.from(self as Uint8Array, (byte) => byte.toString(16).padStart(2, '0')).join(''),
    startswith: starts('startsWith'),
    endswith: starts('endsWith'),
  },
}
