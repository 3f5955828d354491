/** Replaces the passwords in manifests that leave their cluster, so that the application still works without them. */
import { encodeBase64Text } from '../../api/machinery/codec/base64.ts'
import { isObject } from '../../api/machinery/json-value.ts'
import { commonWords } from '../../api/machinery/masking/common-words.ts'
import {
  isCredential,
  isLiteral,
  looksRandom,
  mayNameCredential,
  namesCredential,
} from '../../api/machinery/masking/credential-names.ts'
import { spansInHeader, type Span } from '../../api/machinery/masking/credential-patterns.ts'
import { replaceSpans, spansIn, spansInWords } from '../../api/machinery/masking/credentials.ts'
import { KnownValues, searchedLengthMin } from './known-values.ts'
import { MadeUpValues } from './made-up-values.ts'
import { withTexts, type TextPlace } from './object-texts.ts'

interface Manifest {
  readonly kind: string
  readonly metadata: { readonly name?: string; readonly namespace?: string; readonly annotations?: object }
}

export interface Redacted<T> {
  readonly object: T
  /** The paths of what was replaced or removed. */
  readonly fields: readonly string[]
}

/** Copies of earlier manifests, with passwords that the present one may no longer have. */
const earlierManifest = /last-applied|\/(original|applied)$/
/** A Secret's other annotations may hold its values. */
const secretAnnotation = /^helm\.sh\/|^kubernetes\.io\/service-account\.name$/
const switchValue = /^(?:true|false|yes|no|[01]|)$/i
const sourceFile = /\.(?:[cm]?[jt]s|py|rb|go|php|java|lua)$/
const keyStore = /\.(?:jks|jceks|p12|pfx|keystore|keytab)$/
/** A longer value is a file, which is not looked for in other texts. */
const searchedLengthMax = 4_096

const wordsIn = (text: string): string[] => text.match(/[\w-]+/g) ?? []
const isPasswordKey = (key: string): boolean => namesCredential(key) || mayNameCredential(key) || /pass|pw$/i.test(key)

/** Learns the passwords of a set of objects first, because one object can use what another one names. */
export class Redactor {
  readonly #values: MadeUpValues
  /** The names of objects, containers and images, and their words. They are never replaced. */
  readonly #names = new Set<string>()
  readonly #services = new Set<string>()
  /** The words that programs get in plain text, and the paths in any field. */
  readonly #words = new Set<string>()
  readonly #passwords = new Set<string>()
  readonly #known = new KnownValues()
  readonly #commandSpans = new WeakMap<readonly string[], Span[][]>()

  /** If some Secrets are unknown, pass `areAllEqual`: only equal replacements are then sure to match each other. */
  constructor(objects: readonly Manifest[], areAllEqual = false) {
    this.#values = new MadeUpValues(areAllEqual)
    for (const { kind, metadata } of objects) if (kind === 'Service') this.#services.add(String(metadata.name))
    this.#collectNames(objects)
    const others: string[] = []
    for (const object of objects)
      withTexts(withoutCopies(object).object, (text, place) => {
        const isValue = place.role === 'secret' && !/\n./.test(text.trim()) && !switchValue.test(text.trim())
        if (isValue && isPasswordKey(place.name) && !this.#serviceUrl(text)) this.#passwords.add(text.trim())
        else if (isValue && !this.#serviceUrl(text)) others.push(text.trim())
        if (place.role !== 'secret' && text.startsWith('/')) this.#words.add(text)
        if (place.role === 'text') for (const word of wordsIn(text)) this.#words.add(word)
        for (const span of this.#spansOf(text, place)) this.#passwords.add(text.slice(...span))
        return text
      })
    const names = [...this.#names].join('\n')
    for (const value of [...this.#passwords, ...others.filter((each) => looksRandom(each) && isLiteral(each))])
      this.#search(value, names)
  }

  redact<T extends Manifest>(original: T): Redacted<T> {
    const { object, fields } = withoutCopies(original)
    const changed = [...fields]
    const redacted = withTexts(object, (text, place) => {
      const result = place.role === 'secret' ? this.#secretValue(text, place.name) : this.#replaced(text, place)
      if (result !== text) changed.push(place.path)
      return result
    })
    return { object: redacted, fields: changed }
  }

  /** Redacts a sentence about the objects. */
  text(sentence: string): string {
    return this.#replaced(sentence, { path: '', name: '', role: 'field' })
  }

  #collectNames(value: unknown): void {
    if (Array.isArray(value)) for (const item of value) this.#collectNames(item)
    if (!isObject(value)) return
    for (const [field, child] of Object.entries(value)) {
      if (field === 'data' || field === 'stringData') continue
      if (typeof child !== 'string') this.#collectNames(child)
      else if (['name', 'namespace', 'image'].includes(field))
        for (const name of [child, ...wordsIn(child), ...child.split(/\W/)]) this.#names.add(name)
    }
  }

  #isName(value: string): boolean {
    return this.#names.has(value) || this.#isService(value.replace(/:\d{1,5}$/, ''))
  }

  #isService(host: string): boolean {
    const [, name = ''] = /^([^.]+)(?:\.[\w-]+(?:\.svc(?:\.cluster\.local)?)?)?$/.exec(host) ?? []
    const [, namespace] = host.split('.')
    return this.#services.has(name) && (namespace === undefined || host.includes('.svc') || this.#names.has(namespace))
  }

  /** Replacing a name or a common word wherever it occurs would break the application. */
  #search(value: string, names: string): void {
    const replacement = this.#values.of(value)
    const isOrdinary =
      this.#isName(value) ||
      (looksRandom(value) && names.includes(value)) ||
      commonWords.has(value.toLowerCase()) ||
      value.length < searchedLengthMin ||
      /^\d{1,5}$/.test(value)
    if (isOrdinary || value.length > searchedLengthMax || /\p{Surrogate}/u.test(value)) return
    for (const form of [value, encodeURIComponent(value), JSON.stringify(value).slice(1, -1)])
      this.#known.add(form, replacement)
    if (value.length >= 6) this.#known.add(encodeBase64Text(value), encodeBase64Text(replacement))
  }

  /** Finds credentials by their place and their look. */
  #spansOf(text: string, { name, role, path, command }: TextPlace): Span[] {
    if (command) {
      if (!this.#commandSpans.has(command.words)) this.#commandSpans.set(command.words, spansInWords(command.words))
      const spans = this.#commandSpans.get(command.words)![command.index] ?? []
      // Of `user:password`, the user stays.
      return spans
        .map(([start, end]): Span => [start + (start === 0 ? (/^[\w.@-]*:(?=.)/.exec(text)?.[0].length ?? 0) : 0), end])
        .filter((span) => !isSyntax(text.slice(...span)))
    }
    if (role !== 'secret' && path.includes('httpHeaders[')) return spansInHeader(name, text)
    // A chart's checksum of its Secret would let a reader test guesses.
    const isWhole = isCredential(name, text) || keyStore.test(name) || /^checksum\/.*secret/.test(name)
    // In stories these stand for a file or a gap, but a variable's value is what the program gets.
    const isPlain = namesCredential(name) && /^(?:@|password$)/i.test(text)
    if (role !== 'secret' && (isWhole || isPlain) && (role === 'text' || !this.#isName(text))) return [[0, text.length]]
    return spansIn(text, name).filter((span) =>
      sourceFile.test(name) ? !isExpression(text, span) : !isSyntax(text.slice(...span)),
    )
  }

  #replaced(text: string, place: TextPlace): string {
    const isWhole =
      place.role === 'text' && isPasswordKey(place.name) && this.#passwords.has(text) && !/name$/i.test(place.name)
    if (isWhole && text !== '') return this.#values.of(text)
    const inUrls = [...text.matchAll(/(?<=:\/\/[^\s:/@]*:)[^\s@]+(?=@)/g)].filter(([word]) => this.#passwords.has(word))
    const found = inUrls.map(({ 0: word, index }): Span => [index, index + word.length])
    const spans = [...this.#spansOf(text, place), ...this.#known.spansIn(text, place.role === 'text'), ...found]
    return replaceSpans(text, spans, (value, span) => {
      const quote = quoteForNumber(text, span)
      return quote + (this.#known.replacementOf(value) ?? this.#values.of(value)) + quote
    })
  }

  #secretValue(text: string, key: string): string {
    const value = text.trim()
    const typed = this.#values.typed(key, text)
    if (typed) return typed
    if (switchValue.test(value) || (/(?:^|[-_.])port$/i.test(key) && /^\d{1,5}$/.test(value))) return text
    const url = this.#serviceUrl(value)
    if (!url) return !isPasswordKey(key) && this.#isPublic(value) ? text : this.#values.of(value)
    const part = (word: string): string => (word === '' || this.#isPublic(word) ? word : this.#values.of(word))
    const password = url.password && `:${this.#values.of(url.password)}`
    const login = url.username || password ? `${part(url.username)}${password}@` : ''
    const path = url.pathname.replace(/[^/]+/g, (word) => (/^\d{1,2}$/.test(word) ? word : part(word)))
    const query = url.search.replace(/[^?&]+/g, (parameter) => {
      if (/^(?:sslmode=[a-z-]+|\w+=(?:true|false))$/.test(parameter)) return parameter
      const start = parameter.indexOf('=') + 1
      return parameter.slice(0, start) + this.#values.of(parameter.slice(start))
    })
    return `${url.protocol}//${login}${url.host}${path}${query}`
  }

  /** Whether the other objects show a value anyway, such as a database's host or user. */
  #isPublic(value: string): boolean {
    if (this.#known.replacementOf(value)) return false
    return this.#isName(value) || this.#words.has(value)
  }

  /** Parses a connection string for one of the Services. Its shape stays, so that its client still connects. */
  #serviceUrl(value: string): URL | undefined {
    const url = /^\S+$/.test(value.trim()) && URL.canParse(value) ? new URL(value) : undefined
    return url && this.#isService(url.hostname) ? url : undefined
  }
}

/** A shell's variable, or the header of a block in YAML. */
const isSyntax = (value: string): boolean => /^(?:\$[a-z_]+|[|>][-+]?)$/.test(value)

const lineBefore = (text: string, at: number): string => text.slice(text.lastIndexOf('\n', at) + 1, at)

/** In a program's source, what is assigned outside quotes is an expression, unless it is a key or a number of JSON. */
function isExpression(source: string, span: Span): boolean {
  if (source.startsWith('-----BEGIN', span[0]) || quoteForNumber(source, span)) return false
  return /^[^"'`]*(?:=|: ) *$/.test(lineBefore(source, span[0]).replace(/"[^"]*"|'[^']*'|`[^`]*`/g, ''))
}

/** Returns the quote of a number's key, because a word in place of a number of JSON needs quotes too. Otherwise ''. */
function quoteForNumber(text: string, [start, end]: Span): string {
  if (!/^\d+$/.test(text.slice(start, end))) return ''
  return /(\\?["']): *$/.exec(lineBefore(text, start))?.[1] ?? ''
}

function withoutCopies<T extends Manifest>(object: T): Redacted<T> {
  const entries = Object.entries(object.metadata.annotations ?? {})
  const isCopy = ([key]: [string, unknown]): boolean =>
    object.kind === 'Secret' ? !secretAnnotation.test(key) : earlierManifest.test(key)
  const fields = entries.filter(isCopy).map(([key]) => `metadata.annotations.${key}`)
  if (fields.length === 0) return { object, fields }
  const annotations = Object.fromEntries(entries.filter((entry) => !isCopy(entry)))
  return { object: { ...object, metadata: { ...object.metadata, annotations } }, fields }
}
