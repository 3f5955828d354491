import type { Kernel, Timer } from '../../kernel/kernel.ts'
import { isWrite } from '../../api/machinery/is-write.ts'

const servedLabels = new Set([
  'console',
  'api',
  'api-cancel',
  'apiserver',
  'etcd',
  'etcd-range',
  'etcd-history',
  'debugger',
  'download',
  'load',
  'moment',
  'save-files',
])

interface InputData {
  readonly id?: number
  readonly type?: string
  readonly method?: string
  readonly path?: string
}

/**
 * Dispatches inputs while the cluster is paused: terminals and reads are served at once, and the rest waits for the
 * clock.
 */
export class PausedInputs {
  onChange: () => void = () => {}
  readonly #kernel: Kernel
  readonly #writes = new Map<string, Timer>()

  constructor(kernel: Kernel) {
    this.#kernel = kernel
  }

  get waitingWrites(): number {
    return this.#writes.size
  }

  enter(label: string, data: unknown, run: () => void, time: number): void {
    if (!servedLabels.has(label)) return void this.#kernel.input(label, data, run, time)
    const { id, type, method, path } = data as InputData
    const key = `${label === 'api-cancel' ? 'api' : label} ${id}`
    const waiting = this.#writes.get(key)
    if (method && path && isWrite(method, path)) {
      const start = (): void => {
        this.#forget(key)
        run()
      }
      this.#writes.set(key, this.#kernel.input(label, data, start, time))
      this.onChange()
    } else if (!waiting) this.#kernel.instantInput(label, data, run)
    else if (type === 'cancel' || label === 'api-cancel') {
      waiting.cancel()
      this.#forget(key)
    } else this.#kernel.input(label, data, run, time)
  }

  #forget(key: string): void {
    this.#writes.delete(key)
    this.onChange()
  }
}
