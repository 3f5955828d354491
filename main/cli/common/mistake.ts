/** What was wrong with a command line, as data. Hints read it, and it changes no output. */
export type Mistake =
  /** Too few or too many arguments. */
  | { readonly reason: 'arguments' }
  | { readonly reason: 'unknown-type'; readonly name: string }
  /** `subject` is a singular noun, such as `context`, or the flag that takes the value. */
  | {
      readonly reason: 'unknown-choice'
      readonly subject: string
      readonly value: string
      readonly known: readonly string[]
    }
  /** `form` is a pattern, such as `KEY=VALUE`. */
  | { readonly reason: 'wrong-form'; readonly value: string; readonly form: string }
  /** One of these flags is required. */
  | { readonly reason: 'missing-flag'; readonly names: readonly string[] }
  /** `flag` was given, and works only with `needs`. */
  | { readonly reason: 'lone-flag'; readonly flag: string; readonly needs: string }
  /** A name together with `--all-namespaces`. */
  | { readonly reason: 'named-everywhere' }
  /** The key has another value, and `--overwrite` is not set. */
  | { readonly reason: 'already-set'; readonly key: string }
  | { readonly reason: 'missing-file'; readonly path: string }
  /** The command does not work on this kind. */
  | { readonly reason: 'unsupported-kind'; readonly kind: string }
  | { readonly reason: 'other-namespace'; readonly own: string }
  | { readonly reason: 'no-objects' | 'timeout' | 'no-metrics' | 'no-earlier-revision' | 'undrainable' }
  | { readonly reason: 'unknown-release' | 'release-exists'; readonly name: string }
  /** `kubectl edit` ended with a file that is not valid YAML. */
  | { readonly reason: 'unparsed-edit' }
  /** The Deployment's rollouts are paused. */
  | { readonly reason: 'paused'; readonly name: string }
  | { readonly reason: 'port-in-use'; readonly port: number }
  /** A client certificate and a key that do not belong together. */
  | { readonly reason: 'key-mismatch' }
  /** The cluster cannot read the objects that a chart rendered. */
  | { readonly reason: 'wrong-rendering'; readonly manifest: string }
  | { readonly reason: 'chart-without-repository'; readonly name: string }

/** A property and not a WeakMap, so that it survives in the copies that add a prefix to the message. */
export function withMistake<E extends Error>(error: E, mistake: Mistake): E {
  return Object.assign(error, { mistake })
}

/** Finds the mistake of an error, of the error that it wraps, or of the first error that it collects. */
export function mistakeOf(error: unknown): Mistake | undefined {
  if (!(error instanceof Error)) return undefined
  const { mistake, errors = [] } = error as { readonly mistake?: Mistake; readonly errors?: readonly unknown[] }
  return mistake ?? mistakeOf(error.cause) ?? errors.map(mistakeOf).find(Boolean)
}

export const wrongArguments: Mistake = { reason: 'arguments' }

export const missingFlag = (...names: string[]): Mistake => ({ reason: 'missing-flag', names })

export const wrongForm = (value: string, form: string): Mistake => ({ reason: 'wrong-form', value, form })

export function unknownChoice(subject: string, value: string, known: readonly string[]): Mistake {
  return { reason: 'unknown-choice', subject, value, known }
}
