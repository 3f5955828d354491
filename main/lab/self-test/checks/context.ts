import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import type { LabState } from '../../../../preload/contract/lab.ts'
import type { ConsoleBridge } from '../../../cluster/console/console-services.ts'
import { productFolder } from '../../host/paths.ts'
import { openLab, type OpenLab } from '../../open-lab.ts'
import { defaultSeed, singleSpec } from '../../specs/specs.ts'

/** Throws if it fails. It may return a note for the report. */
export type Check = (context: CheckContext) => Promise<string | void>

/** The throwaway lab that the checks of one process share. It is stored like a user's, in a home of its own. */
export class CheckContext {
  readonly home: string
  readonly product = productFolder()
  /** Names what the check does next, to follow the word "while". */
  readonly step: (text: string) => void
  readonly #host: LabState['host']
  #open: OpenLab | undefined

  constructor(folder: string, host: LabState['host'], step: (text: string) => void) {
    this.home = join(folder, 'data')
    this.#host = host
    this.step = step
  }

  /** Starts the lab at the first call. */
  async open(): Promise<OpenLab> {
    if (this.#open) return this.#open
    this.step('starting the lab')
    const name = 'self-test'
    this.#open = openLab(
      {
        name,
        spec: singleSpec(name, defaultSeed),
        home: this.home,
        product: this.product,
        ephemeral: false,
        // Nothing is downloaded.
        unknownImages: 'fail',
        port: 0,
        speed: 1,
        host: this.#host,
        launchedAt: Date.now(),
      },
      { openExternal: () => Promise.reject(new Error('the self-test opens no browser')) },
    )
    const { phase, cause } = await this.#open.lab.start()
    if (phase !== 'ready') throw new Error(`the lab is ${phase}: ${cause}`)
    return this.#open
  }

  /** Runs a shell script on the lab's node, with the clock at full speed, and returns its output. */
  async onNode(step: string, script: string): Promise<string> {
    const { lab } = await this.open()
    this.step(step)
    const bridge = lab.bridge as unknown as ConsoleBridge | undefined
    if (!bridge) throw new Error(`the lab has stopped: ${lab.state.failure}`)
    const { exitCode, output } = await bridge
      .call('console.run', { machine: '', argv: ['bash', '-c', script], fast: true })
      .catch((error: unknown) => Promise.reject(lab.error ?? (error as Error)))
    if (exitCode !== 0) throw new Error(`exit code ${exitCode}\n${output}`)
    return output.trim()
  }

  /** Starts a pod, and waits until it is Ready. `flags` are those of `kubectl run`. */
  async runPod(name: string, flags: string): Promise<void> {
    const script = `kubectl run ${name} ${flags} && kubectl wait --for=condition=Ready pod/${name} --timeout=5m`
    await this.onNode(`starting the pod ${name}`, script)
  }

  async close(): Promise<void> {
    const open = this.#open
    this.#open = undefined
    await open?.close()
  }
}

export function expectEqual(actual: unknown, expected: unknown): void {
  const [found, wanted] = [actual, expected].map((value) => JSON.stringify(value))
  if (found !== wanted) throw new Error(`expected ${wanted}, but got ${found}`)
}

/** Has no limit of its own: the supervisor ends a check that takes too long. */
export async function until<T>(read: () => T | undefined | false): Promise<T> {
  for (; ; await sleep(50)) {
    const value = read()
    if (value) return value
  }
}
