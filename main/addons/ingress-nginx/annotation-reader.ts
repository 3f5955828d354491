import type { Ingress } from '../../api/generated/types.ts'
import { ownAnnotations } from '../../api/kinds/ingress-nginx-support.ts'
import { parseBool } from '../../api/machinery/go-strconv.ts'
import { keyOf } from '../../api/machinery/object.ts'
import type { Report } from './inputs.ts'
import { isInteger } from './values.ts'

/** The webhook denies the Ingress. Without a webhook, the controller does not load this version of it. */
export class InvalidIngress extends Error {}

export type Validator = RegExp | ((value: string) => boolean)

const aliases: Readonly<Record<string, string>> = {
  'allowlist-source-range': 'whitelist-source-range',
  'limit-allowlist': 'limit-whitelist',
}

/** Reads annotations by their names without the prefix. A missing, empty or invalid one is undefined. */
export class AnnotationReader {
  readonly values: ReadonlyMap<string, string>
  readonly #ingress: Ingress
  readonly #prefix: string
  readonly #report: Report
  readonly #strict: boolean

  constructor(ingress: Ingress, prefix: string, report: Report, strict = false) {
    this.values = ownAnnotations(ingress.metadata.annotations, prefix)
    this.#ingress = ingress
    this.#prefix = prefix
    this.#report = report
    this.#strict = strict
  }

  /** A reader that throws InvalidIngress for an invalid value. Upstream's parsers differ in which they do. */
  strict(): AnnotationReader {
    return new AnnotationReader(this.#ingress, this.#prefix, this.#report, true)
  }

  text(name: string, validator: Validator): string | undefined {
    const alias = aliases[name]
    const used = !this.values.get(name) && alias && this.values.get(alias) ? alias : name
    const value = this.values.get(used)
    if (!value) return undefined
    if (validator instanceof RegExp ? validator.test(value) : validator(value)) return value.trim() || undefined
    this.#report.warning(
      `validation error on ingress ${keyOf(this.#ingress)}: annotation ${name} contains invalid value ${value}`,
    )
    if (this.#strict) throw new InvalidIngress(`annotation ${this.#prefix}/${used} contains invalid value`)
    return undefined
  }

  flag(name: string): boolean | undefined {
    return parseBool(this.text(name, (value) => parseBool(value) !== undefined) ?? '')
  }

  integer(name: string): number | undefined {
    const text = this.text(name, isInteger)
    return text === undefined ? undefined : Number(text)
  }

  option(name: string, ...options: string[]): string | undefined {
    return this.text(name, (value) => options.includes(value.trim()))
  }
}
