/** A lab in this process that can be branched and searched, without the cost of a thread for each branch. */
import { bisectCalls } from '../../../main/experiments/bisect/calls.ts'
import { Cluster } from '../../../main/cluster/cluster.ts'
import { labReport } from '../../../main/cluster/lab-problems.ts'
import { imageCatalogue } from '../../../main/cluster/spec/image-catalogue.ts'
import { standardSpec, type ClusterSpec } from '../../../main/cluster/spec/spec.ts'
import { entriesOf, type Entry } from '../../../main/experiments/bisect/symptom.ts'
import { consoleLabel, ConsoleSessions } from '../../../main/cluster/console/console-sessions.ts'
import { createPki } from '../../../main/control-plane/apiserver/pki/pki.node.ts'
import { es256Tokens, generateTokenKey } from '../../../main/control-plane/apiserver/pki/tokens.node.ts'
import type { HostReading } from '../../../main/kernel/host-readings.ts'
import { nodeHost } from '../../../main/kernel/host.node.ts'
import { Search } from '../../../main/lab/bisect/search.ts'
import type { HiddenBranch } from '../../../main/lab/branches/hidden-branch.ts'
import { digestSample } from '../../../main/experiments/replay/recording.ts'
import { momentLabel } from '../../../main/experiments/replay/replay.ts'
import { VerifiedReplay } from '../../../main/experiments/replay/verified-replay.ts'
import { commandText } from '../../../main/text/shell-command.ts'
import type { Recovery, Undo } from '../../../preload/contract/bisect.ts'
import { trialLimits } from '../../../preload/contract/fixes.ts'
import type { ExactMoment } from '../../../preload/contract/moment.ts'
import { epoch } from '../support/simulated-lab.ts'

const pki = createPki({ now: epoch })
const tokenKey = generateTokenKey()

const newCluster = (spec: ClusterSpec): Cluster =>
  new Cluster({
    spec,
    host: nodeHost,
    epoch,
    tokens: es256Tokens(tokenKey),
    caCertificate: pki.ca.certificate,
    keyPairs: pki,
    images: imageCatalogue,
    unknownImages: 'fail',
    freeze: false,
    keepsHistory: false,
  })

class Driver {
  readonly cluster: Cluster
  readonly #sessions: ConsoleSessions
  #nextId: number

  constructor(cluster: Cluster, firstId: number) {
    this.cluster = cluster
    this.#sessions = new ConsoleSessions(cluster)
    this.#nextId = firstId
  }

  /** Runs a script as the user's login does. The exit code is undefined if it does not end in time. */
  async shell(command: string, limitMs = 3_600_000): Promise<{ exitCode: number | undefined; output: string }> {
    const open = { type: 'open', id: this.#nextId++, machine: '', command, tty: false, stdin: false } as const
    let output = ''
    const ended = new Promise<number>((onExit) => {
      const onOutput = (_: unknown, bytes: Uint8Array): void => void (output += Buffer.from(bytes).toString())
      this.cluster.inputs.enter(consoleLabel, open, () => this.#sessions.apply(open, { onOutput, onExit }))
    })
    const exitCode = await this.cluster.kernel.settle(ended, limitMs).catch(() => undefined)
    return { exitCode, output }
  }

  async must(script: string): Promise<void> {
    const { exitCode, output } = await this.shell(`set -e\n${script}`)
    if (exitCode !== 0) throw new Error(`${script.slice(0, 300)}\n${output}`)
  }

  async wait(durationMs: number): Promise<void> {
    await this.cluster.kernel.runFor(durationMs)
  }

  recover({ call, argument }: Recovery): Promise<void> {
    this.cluster.fault({ type: call.slice('faults.'.length), ...argument } as never)
    return this.wait(1_000)
  }
}

export class RecordedLab extends Driver {
  readonly #digests: number[] = []
  readonly #readings: HostReading[] = []

  static async start(spec = standardSpec('bisect', 1, 2)): Promise<RecordedLab> {
    const lab = new RecordedLab(newCluster(spec), 1)
    const { kernel } = lab.cluster
    kernel.beforeEvent = () => void lab.#digests.push(digestSample(kernel.digest.value))
    kernel.readings.onReading = (reading) => void lab.#readings.push(reading)
    lab.cluster.boot()
    await kernel.settle(lab.cluster.ready)
    return lab
  }

  now(): number {
    return this.cluster.kernel.now()
  }

  problems(): Entry[] {
    return entriesOf(labReport(this.cluster).report)
  }

  /** Fixes what is searched. The lab may run on before the result is called. */
  async prepare(findingId = this.problems()[0]!.id): Promise<() => ReturnType<Search['run']>> {
    const { kernel, inputs } = this.cluster
    const now = await kernel.settle(
      inputs.call(momentLabel, {}, () => ({ time: kernel.now(), events: kernel.executed - 1 })),
    )
    const calls = bisectCalls(this.cluster)
    const start = calls['bisect.start']({ findingId })!
    const lab = {
      now,
      inBranch: <T>(moment: ExactMoment, work: (branch: HiddenBranch) => Promise<T>) => this.#inBranch(moment, work),
      describe: ({ id }: { id: number }) => Promise.resolve(calls['bisect.describe']({ id })!),
    }
    return () => new Search(lab, start, () => {}).run()
  }

  async search(findingId?: string): ReturnType<Search['run']> {
    return (await this.prepare(findingId))()
  }

  async apply({ recoveries, commands }: Undo): Promise<void> {
    for (const recovery of recoveries) await this.recover(recovery)
    for (const command of commands) await this.must(commandText(command))
  }

  #turn: Promise<unknown> = Promise.resolve()

  /** One at a time, because a kernel drains the process's promises between its events. */
  #inBranch<T>(moment: ExactMoment, work: (branch: HiddenBranch) => Promise<T>): Promise<T> {
    const result = this.#turn.then(() => this.#runBranch(moment, work))
    this.#turn = result.catch(() => {})
    return result
  }

  async #runBranch<T>(moment: ExactMoment, work: (branch: HiddenBranch) => Promise<T>): Promise<T> {
    const cluster = newCluster(this.cluster.options.spec)
    const inputs = [...this.cluster.kernel.inputs.recorded]
    const replay = new VerifiedReplay(cluster, {
      inputs,
      readings: [...this.#readings],
      digests: [Uint16Array.from(this.#digests)],
    })
    cluster.boot()
    const reached = await replay.runTo(moment, Infinity, () => true)
    if ('refusal' in reached) throw new Error(reached.message)
    await replay.disconnectClients(reached)
    cluster.network.downloads.useLive()
    cluster.outsideCalls.useLive()
    const [driver, calls] = [new Driver(cluster, 2 ** 40), bisectCalls(cluster)]
    try {
      const result = await work({
        ask: (name, request) => Promise.resolve(calls[name](request as never) as never),
        step: (durationMs) => driver.wait(durationMs),
        run: (line) =>
          driver.shell(line, trialLimits.commandMs).then((ended) => (ended.exitCode === 0 ? undefined : ended)),
        recover: (recovery) => driver.recover(recovery),
      })
      if (process.env.BISECT_VERBOSE)
        console.log(
          `      from ${(moment.time - epoch) / 1_000} s to ${(cluster.kernel.now() - epoch) / 1_000} s`,
          JSON.stringify(result, (key, value) =>
            key === 'commands' ? value.map((each) => commandText(each).slice(0, 50)) : value,
          ),
        )
      return result
    } finally {
      await cluster.stop()
    }
  }
}
