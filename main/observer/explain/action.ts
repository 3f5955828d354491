import type { Hop } from '../../../preload/contract/explain.ts'
import type { ObjectChange } from '../../api/contracts/object-change.ts'
import type { Span } from '../../kernel/trace.ts'

/** One action of a component. Actions with the same actor and title are merged into one step. */
export interface Action {
  readonly span: Span
  readonly actor: string
  readonly title: string
  /** The object of the action. A step counts distinct subjects. */
  readonly subject: string
  /** A value that the step's sentence lists, such as a node or an image. */
  readonly detail?: string
  readonly sentence: (group: Folded) => string
  readonly hops: readonly Hop[]
  readonly facts?: readonly (readonly [string, string])[]
  readonly nearestRule?: string
  /** Keeps actions with the same title apart, such as rejections for different causes. */
  readonly variant?: string
  readonly change?: ObjectChange
  readonly failed?: boolean
  /** Orders the step by its last occurrence, because only the final value matters. */
  readonly settles?: boolean
  /** Left out of a long explanation. */
  readonly minor?: boolean
}

export interface Folded {
  readonly count: number
  /** For example `a, b and c`. */
  readonly details: string
  /** For example `Pod web` or `3 Pods`. */
  readonly named: (kind: string) => string
}

export function plural(noun: string): string {
  if (/(ss|x|ch|us)$/.test(noun)) return `${noun}es`
  return noun.endsWith('s') ? noun : `${noun.replace(/([^aeiou])y$/, '$1ie')}s`
}

export function listed(values: readonly string[]): string {
  const all = [...new Set(values)]
  const shown = all.length > 4 ? [...all.slice(0, 3), `${all.length - 3} more`] : all
  return shown.length < 2 ? shown.join('') : `${shown.slice(0, -1).join(', ')} and ${shown.at(-1)}`
}

export const processOf = (where: string): string => where.slice(0, where.lastIndexOf('@'))
export const machineOf = (where: string): string => where.slice(where.lastIndexOf('@') + 1)
export const attribute = (span: Span, name: string): string => String(span.attributes[name] ?? '')
