import { parseSpec, type ClusterSpec } from '../../cluster/spec/spec.ts'
import type { Topic } from './curriculum.ts'

export const lessonKinds = ['tour', 'task', 'repair'] as const

/** An intro, step or finish. Fields hold contents, not file names, so code can build lessons too. */
export interface Page {
  readonly title?: string
  /** Markdown. */
  readonly text: string
  /** The Markdown's file in the lesson's folder, which pictures are relative to. */
  readonly file?: string
  readonly background?: string
  readonly foreground?: string
  /** A view and its path, such as `nodes/node01`. */
  readonly view?: string
}

export interface Step extends Page {
  readonly verify?: string
  /** Whether `verify` may run unasked. Default: true if the lesson has a `kind`. */
  readonly live?: boolean
  readonly solution?: string
  /** A plausible fix that `verify` must reject. */
  readonly wrong?: string
  /** Markdown. */
  readonly hints?: readonly string[]
}

export interface Asset {
  /** '' is the first control-plane node. */
  readonly machine: string
  readonly path: string
  readonly content: Uint8Array
  readonly chmod?: string
}

export interface Lesson {
  /** The key of its progress: `tasks/expose-deployment` for a built-in lesson, otherwise its folder. */
  readonly id: string
  readonly title: string
  readonly description: string
  readonly kind?: (typeof lessonKinds)[number]
  readonly topics: readonly Topic[]
  readonly spec: ClusterSpec
  readonly assets: readonly Asset[]
  readonly folder?: string
  /** Written for Killercoda, so it expects that cluster. */
  readonly isScenario?: boolean
  /** Shown above each page. */
  readonly notes?: readonly string[]
  readonly intro?: Page
  readonly steps: readonly Step[]
  readonly finish?: Page
}

/** `controlplane` and the workers `node01`, `node02`, …; `fields` are those of a spec file. */
export function lessonSpec(workers: number, fields: Readonly<Record<string, unknown>> = {}): ClusterSpec {
  const machines = Array.from({ length: workers }, (_, index) => ({ name: `node${`${index + 1}`.padStart(2, '0')}` }))
  return parseSpec('nodes' in fields ? fields : { machines, ...fields }, 'lesson', 1)
}
