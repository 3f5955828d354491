import { randomInt } from 'node:crypto'
import { readingsOf } from '../../api/machinery/masking/readings.ts'
import { Random } from '../../kernel/random.ts'
import { createAuthority } from '../../node-commands/kubeadm/certificates.ts'

export const placeholder = 'placeholder'

/** Gives each value its replacement. Replacements are numbered, because a hash would let a reader guess the value. */
export class MadeUpValues {
  readonly #byValue = new Map<string, string>()
  readonly #areAllEqual: boolean
  #count = 0
  #authority: { readonly certificate: string; readonly key: string } | undefined

  constructor(areAllEqual: boolean) {
    this.#areAllEqual = areAllEqual
  }

  /** A value that is escaped, as in a URL, or that ends in a newline, is the same value. */
  of(value: string): string {
    const forms = readingsOf(value.trim()).map(({ text }) => text)
    const known = forms.map((form) => this.#byValue.get(form)).find(Boolean)
    const replacement = known ?? (this.#areAllEqual || ++this.#count === 1 ? placeholder : placeholder + this.#count)
    for (const form of forms) if (!this.#byValue.has(form)) this.#byValue.set(form, replacement)
    return replacement
  }

  /** Returns a value of the right format, for a Secret's entry that programs or the API server parse. */
  typed(key: string, value: string): string | undefined {
    if (key === '.dockerconfigjson') return '{"auths":{}}'
    if (key === '.dockercfg') return '{}'
    const isKey = ['tls.key', 'ssh-privatekey'].includes(key) || /^\s*-----BEGIN [A-Z ]*PRIVATE KEY/.test(value)
    if (!isKey && !['tls.crt', 'ca.crt'].includes(key) && !/^\s*-----BEGIN CERTIFICATE/.test(value)) return undefined
    this.#authority ??= createAuthority(placeholder, new Random(randomInt(2 ** 32)), Date.now())
    return isKey ? this.#authority.key : this.#authority.certificate
  }
}
