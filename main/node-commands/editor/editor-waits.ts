import type { EditorWait } from '../../../preload/contract/terminal-marks.ts'
import type { Kernel } from '../../kernel/kernel.ts'
import type { Scope } from '../../kernel/scope.ts'

/** The commands that wait for the window's editor. They are the lab's state, so a reloaded window finds them again. */
export class EditorWaits {
  readonly #open = new Map<number, { readonly wait: EditorWait; readonly resume: (isCancelled: boolean) => void }>()
  readonly #listeners = new Set<(waits: readonly EditorWait[]) => void>()
  #nextId = 1

  /** Resolves with whether the user cancelled. It never does if `scope` closes first. */
  wait(facts: Omit<EditorWait, 'id'>, scope: Scope): Promise<boolean> {
    const id = this.#nextId++
    scope.onClose(() => this.#remove(id))
    return new Promise((resume) => {
      this.#open.set(id, { wait: { ...facts, id }, resume })
      this.#publish()
    })
  }

  /** Call inside the event of a recorded input. */
  end(id: number, isCancelled: boolean): void {
    this.#open.get(id)?.resume(isCancelled)
    this.#remove(id)
  }

  get all(): EditorWait[] {
    return [...this.#open.values()].map(({ wait }) => wait)
  }

  listen(emit: (waits: readonly EditorWait[]) => void): () => void {
    this.#listeners.add(emit)
    emit(this.all)
    return () => this.#listeners.delete(emit)
  }

  #remove(id: number): void {
    if (this.#open.delete(id)) this.#publish()
  }

  #publish(): void {
    for (const emit of this.#listeners) emit(this.all)
  }
}

const byKernel = new WeakMap<Kernel, EditorWaits>()

export function editorWaits(kernel: Kernel): EditorWaits {
  if (!byKernel.has(kernel)) byKernel.set(kernel, new EditorWaits())
  return byKernel.get(kernel)!
}
