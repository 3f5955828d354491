import type { KubeObject } from '../../machinery/object.ts'
import type { Loop } from './loop.ts'

export type LoopComponent = 'scheduler' | 'controllers' | 'cloud' | 'kubelet' | 'kube-proxy'

export interface KindName {
  readonly group: string
  readonly kind: string
}

/** Receives what a stepped item does. */
export interface StepRecorder {
  readonly key: string
  /** Whether the running event belongs to the step. */
  isCurrent(): boolean
  read(kind: KindName, objects: readonly KubeObject[]): void
  /** Adds a sentence to the step's reason. */
  readonly explain: (sentence: string) => void
  changedRules(text: string): void
  failed(error: unknown): void
  requeued(afterMs: number): void
}

/** A cluster's running loops. Holds and delays belong to a loop's ID, so they outlast restarts and cover standbys. */
export class LoopRegistry {
  /** The IDs stay after their processes exit. */
  readonly byId = new Map<string, { readonly component: LoopComponent; readonly name: string; loops: Loop[] }>()
  readonly holds = new Map<string, { readonly since: number }>()
  readonly delays = new Map<string, { readonly since: number; readonly delayMs: number }>()
  /** Names the client whose write a watch delivers under the given span. */
  writerBehind: (spanId: number) => string | undefined = () => undefined

  loops(id: string): readonly Loop[] {
    return this.byId.get(id)?.loops ?? []
  }

  /** Returns a function that removes it. */
  add(loop: Loop): () => void {
    const { id, component, name } = loop
    const entry = this.byId.get(id) ?? { component, name, loops: [] }
    this.byId.set(id, entry)
    entry.loops = [...entry.loops, loop]
    return () => void (entry.loops = entry.loops.filter((each) => each !== loop))
  }
}

const byKernel = new WeakMap<object, LoopRegistry>()

export function loopsOf(kernel: object): LoopRegistry {
  let registry = byKernel.get(kernel)
  if (!registry) byKernel.set(kernel, (registry = new LoopRegistry()))
  return registry
}
