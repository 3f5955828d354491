import { checkItemCount, checkTextLength } from '../../../node/runtime/processes/budget/limits.ts'
import { spend } from '../../../node/runtime/processes/budget/operation.ts'

export interface Field {
  text: string
  /** The start and end of each quoted stretch. */
  readonly quoted: number[]
  /** Whether it has an unquoted character that may make it a pattern. */
  special: boolean
}

/** A field's text, with `escape` applied to its quoted stretches. */
export function escaped({ text, quoted }: Field, escape: (text: string) => string): string {
  let result = ''
  for (let index = 0; index < quoted.length; index += 2)
    result += text.slice(quoted[index - 1] ?? 0, quoted[index]) + escape(text.slice(quoted[index], quoted[index + 1]))
  return result + text.slice(quoted.at(-1) ?? 0)
}

/** Collects the fields of a word during expansion. Without `splits`, it builds one field. */
export class FieldBuilder {
  /** Set when `"$@"` had no elements, so that its quotes do not leave an empty field. */
  sawEmptyList = false
  /** Set in the value of an assignment, where a tilde after a colon is expanded, even inside `${…}`. */
  inAssignment = false
  readonly #separators: string
  readonly #splits: boolean
  readonly #fields: Field[] = []
  #current: Field | undefined
  #afterBlank = false
  #length = 0
  #allocatedBytes = 0

  constructor(separators: string, splits: boolean) {
    this.#separators = separators
    this.#splits = splits
  }

  takeAllocatedBytes(): number {
    const bytes = this.#allocatedBytes
    this.#allocatedBytes = 0
    return bytes
  }

  /** Appends text without splitting it. */
  add(text: string, quoted: boolean): void {
    if (text === '') return
    checkTextLength((this.#length += text.length))
    spend(0.0004 + text.length / 300_000)
    this.#allocatedBytes += text.length + 32
    const field = this.keep()
    if (quoted) field.quoted.push(field.text.length, field.text.length + text.length)
    else field.special ||= this.#splits && /[*?[(]/.test(text)
    field.text += text
  }

  /** Makes the current field exist even if it stays empty, as a quoted empty string does. */
  keep(): Field {
    this.#afterBlank = false
    return (this.#current ??= { text: '', quoted: [], special: false })
  }

  /** Appends the result of an expansion, with field splitting unless it is quoted. */
  value(text: string, quoted: boolean): void {
    const separators = this.#separators
    if (quoted || !this.#splits || separators === '') return this.add(text, quoted)
    spend(text.length / 100_000)
    let [start, at] = [0, 0]
    for (const character of text) {
      at += character.length
      if (!separators.includes(character)) continue
      this.add(text.slice(start, at - character.length), false)
      start = at
      const blank = ' \t\n'.includes(character)
      // Two consecutive separators other than blanks delimit an empty field.
      if (!blank && !this.#afterBlank) this.keep()
      this.#afterBlank = blank && (this.#afterBlank || this.#current !== undefined)
      this.#split()
    }
    this.add(text.slice(start), false)
  }

  /** Appends the elements of `$@` or, with `star`, of `$*`. */
  list(values: readonly string[], star: boolean, quoted: boolean): void {
    const [first = ''] = this.#separators
    if (!this.#splits || (star && quoted)) return this.add(values.join(star ? first : ' '), quoted)
    if (!quoted && !' \t\n'.includes(first)) return this.value(values.join(first), false)
    if (values.length === 0 && quoted) this.sawEmptyList = true
    values.forEach((value, index) => {
      if (index > 0) this.#split()
      if (quoted) this.keep()
      this.value(value, quoted)
    })
  }

  #split(): void {
    checkItemCount(this.#fields.length)
    if (this.#current) this.#fields.push(this.#current)
    this.#current = undefined
  }

  fields(): Field[] {
    this.#split()
    return this.#fields
  }
}
