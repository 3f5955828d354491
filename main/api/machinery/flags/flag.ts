import type { Lifetime } from '../releases.ts'

/** `list` and `pairs` (`key=value`) split at commas and are repeatable; `array` is repeatable but does not split. */
export type FlagType = 'bool' | 'string' | 'int' | 'float' | 'duration' | 'list' | 'array' | 'pairs'

/** A flag of a program that uses Go's spf13/pflag. A Kubernetes flag's lifetime tells the releases that have it. */
export interface FlagDeclaration extends Lifetime {
  readonly name: string
  readonly short?: string
  /** Other long names. */
  readonly aliases?: readonly string[]
  readonly type: FlagType
  readonly default?: string
  /** The value when the flag is given without one (pflag's NoOptDefVal): `--dry-run` means `--dry-run=unchanged`. */
  readonly bare?: string
  readonly required?: boolean
  /** Validates a value. Returns an error message, or undefined if it is valid. */
  readonly check?: (value: string) => string | undefined
  /** The deprecation message, printed when the flag is used. */
  readonly deprecated?: string
}

/** A flag that a help page describes. */
export interface Flag extends FlagDeclaration {
  readonly help: string
  readonly hidden?: boolean
  /** What some releases of kubectl declare differently. */
  readonly changes?: readonly (Lifetime & Partial<Pick<Flag, 'default' | 'deprecated' | 'short' | 'type'>>)[]
}
