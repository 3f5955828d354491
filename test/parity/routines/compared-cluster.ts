import { isDeepStrictEqual } from 'node:util'
import type { Pod } from '../../../main/api/generated/types.ts'
import { declaredKinds } from '../../../main/api/kinds/registry.ts'
import type { KubeObject } from '../../../main/api/machinery/object.ts'
import { useNativeCrypto } from '../../../main/api/machinery/x509/native-crypto.node.ts'
import { Cluster } from '../../../main/cluster/cluster.ts'
import { imageCatalogue } from '../../../main/cluster/spec/image-catalogue.ts'
import type { ClusterSpec } from '../../../main/cluster/spec/spec.ts'
import { consoleLabel, ConsoleSessions, type ConsoleInput } from '../../../main/cluster/console/console-sessions.ts'
import { commandRunner, type RunCommand } from '../../../main/cluster/console/run-command.ts'
import { createPki } from '../../../main/control-plane/apiserver/pki/pki.node.ts'
import { requestSignatureProblem } from '../../../main/control-plane/apiserver/pki/request-signature.node.ts'
import { es256Tokens } from '../../../main/control-plane/apiserver/pki/tokens.node.ts'
import { windowSource } from '../../../main/cluster/external-input/external-inputs.ts'
import { nodeHost } from '../../../main/kernel/host.node.ts'
import { Random } from '../../../main/kernel/random.ts'
import { objectsOf } from '../../../main/cluster/lesson-history/grading/objects.ts'
import { onFinishedCommand } from '../../../main/node-commands/host/finished-commands.ts'
import type { ProcessContext, Program } from '../../../main/node/runtime/processes/program.ts'
import { runtimeState } from '../../../main/node/runtime/state.ts'
import { realHelm, realKubectl } from '../real-tools.ts'
import { Gateway } from './gateway.ts'
import { nodeTree } from './mirror.ts'
import { RealRun } from './real-run.ts'

export type Tool = 'real' | 'built-in'

/** A line typed into a terminal, or a run of kubectl or Helm in a script. */
export interface Outcome {
  readonly line: string
  readonly exitCode: number
  readonly output: string
  /** Standard error, in a script. */
  readonly errors?: string
}

/** What some work printed, and what it changed. */
export interface Observation {
  readonly outcomes: readonly Outcome[]
  /** By path: the mode and content, or null if it was deleted. */
  readonly files: Readonly<Record<string, string | null>>
  /** By kind, namespace and name: the object as JSON, or null if it was deleted. */
  readonly objects: Readonly<Record<string, string | null>>
  /** The runs of kubectl and Helm, and those of them for which the real tool cannot stand in. */
  readonly runs: number
  readonly notCompared: readonly string[]
}

/** A line to type, and keys for the program that it starts. Five virtual seconds pass before each group of keys. */
export type TypedLine = string | readonly [line: string, ...keys: string[]]

/** The exit code of a line that did not end. */
export const unfinished = -1

const dayMs = 24 * 3_600_000
/** In the recent past, because the real tools check certificates by the wall clock. */
const epoch = (Math.floor(Date.now() / dayMs) - 1) * dayMs
const executables = { kubectl: realKubectl, helm: realHelm }
const lineLimitMs = 120_000
/** Controllers write these by themselves. */
const ignoredKinds = new Set(['Event', 'Lease', 'Endpoints', 'EndpointSlice', 'IPAddress', 'VolumeAttachment'])

/** A cluster on the virtual clock whose nodes have either the built-in kubectl and Helm, or the real ones. */
export class ComparedCluster {
  readonly run: RunCommand
  readonly #cluster: Cluster
  readonly #sessions: ConsoleSessions
  readonly #gateway: Gateway | undefined
  #terminalId = 0

  private constructor(cluster: Cluster, gateway: Gateway | undefined) {
    this.#cluster = cluster
    this.#gateway = gateway
    this.#sessions = new ConsoleSessions(cluster)
    this.run = commandRunner(cluster, this.#sessions)
  }

  /** Both tools' clusters have the same seed, keys and time. */
  static async use<T>(spec: ClusterSpec, tool: Tool, work: (cluster: ComparedCluster) => Promise<T>): Promise<T> {
    useNativeCrypto()
    const pki = createPki({ now: epoch, nodeName: spec.machines[0]?.name, random: new Random(1) })
    const cluster = new Cluster({
      ...{ spec, epoch, host: nodeHost, images: imageCatalogue, unknownImages: 'fail' },
      ...{ tokens: es256Tokens(pki.tokenKey), caCertificate: pki.ca.certificate, keyPairs: pki },
      verifyRequest: requestSignatureProblem,
      keepsHistory: false,
    })
    const gateway = tool === 'real' ? await Gateway.open(cluster) : undefined
    try {
      cluster.observer.close()
      cluster.timeline.close()
      cluster.boot()
      await cluster.kernel.settle(cluster.ready)
      return await cluster.kernel.settle(work(new ComparedCluster(cluster, gateway)), dayMs)
    } finally {
      for (const machine of cluster.machines.values()) machine.powerOff()
      await gateway?.close()
    }
  }

  /** Observes each run of kubectl and Helm during `work`. */
  observeScript(work: () => Promise<unknown>): Promise<Observation> {
    const outcomes: Outcome[] = []
    const recorded = async (context: ProcessContext, program: Program): Promise<number> => {
      const printed = ['', '', '']
      const write = context.write.bind(context)
      context.write = (descriptor, data) => {
        printed[descriptor] += Buffer.from(data).toString()
        return write(descriptor, data)
      }
      // The tools take different times. Starting after controllers have reacted, and ending on a full second, keeps
      // the two clusters in step.
      await context.sleep(300)
      const exitCode = await program(context)
      await context.sleep(1_000 - (context.clock.now() % 1_000))
      outcomes.push({ line: context.argv.join(' '), exitCode, output: printed[1]!, errors: printed[2]! })
      return exitCode
    }
    return this.#observe(() => work().then(() => outcomes), recorded)
  }

  /** Types the lines into a new terminal, and observes what it shows. */
  observeTerminal(lines: readonly TypedLine[]): Promise<Observation> {
    return this.#observe(async () => {
      const outcomes: Outcome[] = []
      for (const line of lines) {
        if ((outcomes.at(-1)?.exitCode ?? unfinished) === unfinished) await this.#openTerminal()
        outcomes.push(await this.#type(typeof line === 'string' ? [line] : line))
      }
      this.#enter({ type: 'close', id: this.#terminalId })
      return outcomes
    })
  }

  /** Leaves time for what a step has started. Some pods are meant to stay pending. */
  async settle(): Promise<void> {
    const isPending = (): boolean | undefined =>
      objectsOf(this.#cluster.apiServers.serverFor(windowSource))
        ?.list<Pod>('', 'pods')
        .some(({ status }) => status?.phase === 'Pending')
    await this.sleep(10)
    if (isPending()) await this.sleep(20)
  }

  sleep(seconds: number): Promise<void> {
    const { kernel } = this.#cluster
    return new Promise((resolve) => kernel.scheduleOnClock(kernel.now() + seconds * 1_000, resolve))
  }

  async #observe(
    work: () => Promise<Outcome[]>,
    through = async (context: ProcessContext, program: Program): Promise<number> => program(context),
  ): Promise<Observation> {
    const before = { files: this.#files(), objects: this.#objects() }
    const notCompared: string[] = []
    let runs = 0
    const restores = [...this.#cluster.nodes.values()].flatMap(({ host }) =>
      Object.entries(executables).map(([name, executable]) => {
        const programs = host.programs as Map<string, Program>
        const builtIn = programs.get(name)!
        const gateway = this.#gateway
        const real: Program | undefined =
          gateway && ((context) => new RealRun(context, this.#cluster.kernel, gateway).run(executable()))
        programs.set(name, (context) => {
          runs++
          const obstacle = this.#obstacle(context)
          if (!obstacle) return through(context, real ?? builtIn)
          notCompared.push(`${context.argv.join(' ')}: ${obstacle}`)
          return builtIn(context)
        })
        return () => programs.set(name, builtIn)
      }),
    )
    const outcomes = await work().finally(() => restores.forEach((restore) => restore()))
    // A new control plane's controller manager has yet to get its Lease.
    await this.sleep(before.objects.size === 0 ? 20 : 3)
    const files = changes(before.files, this.#files())
    return { outcomes, files, objects: changes(before.objects, this.#objects(), isSameJson), runs, notCompared }
  }

  /** Why the real tool cannot stand in for this process. */
  #obstacle({ argv, env, files }: ProcessContext): string | undefined {
    if (this.#cluster.apiServers.machineFor(windowSource) === undefined) return 'the API server is down'
    const line = argv.join(' ').split(' -- ')[0]!
    if (/^kubectl (-n \S+ )?(proxy|port-forward .* \d+(:\w+)?$)/.test(line)) return "it listens on a node's port"
    const kubeconfigs = [env.get('KUBECONFIG'), `${env.get('HOME')}/.kube/config`, ...line.split(/[ =]/)]
      .flatMap((paths) => paths?.split(':') ?? [])
      .filter((path) => path.startsWith('/') && files.find(path)?.kind === 'file')
    // Go bypasses a proxy for these, and would dial this computer.
    const isLoopback = (text: string): boolean => /server[:= ]+(https?:\/\/)?(localhost|127\.|\[::1)/.test(text)
    return [line, ...kubeconfigs.map((path) => files.readText(path))].some(isLoopback)
      ? "it dials a node's loopback address"
      : undefined
  }

  #openTerminal(): Promise<void> {
    this.#enter({ type: 'close', id: this.#terminalId })
    this.#enter({ type: 'open', id: ++this.#terminalId, machine: '', tty: true, stdin: true, columns: 200 })
    return this.sleep(1)
  }

  async #type([line, ...keys]: Exclude<TypedLine, string>): Promise<Outcome> {
    const { kernel } = this.#cluster
    const write = (text: string): void =>
      this.#enter({ type: 'input', id: this.#terminalId, bytes: Buffer.from(text).toString('base64') })
    let isOver = false
    const finished = new Promise<Outcome>((resolve) => {
      const end = ({ exitCode, output }: Omit<Outcome, 'line'>): void => {
        isOver = true
        stop()
        timer.cancel()
        resolve({ line, exitCode, output })
      }
      const timer = kernel.scheduleOnClock(kernel.now() + lineLimitMs, () => end({ exitCode: unfinished, output: '' }))
      const stop = onFinishedCommand(kernel, end)
    })
    // The braces make several lines one command.
    write(`${line.includes('\n') ? `{ ${line}\n}` : line}\r`.replaceAll('\n', '\r'))
    for (const group of keys) {
      await this.sleep(5)
      if (!isOver) write(group)
    }
    const outcome = await finished
    // A person needs a moment for the next line, in which controllers catch up.
    await this.sleep(1)
    return outcome
  }

  #enter(input: ConsoleInput): void {
    this.#cluster.inputs.enter(consoleLabel, input, () => this.#sessions.apply(input))
  }

  #files(): Map<string, string> {
    return new Map(
      [...this.#cluster.machines].flatMap(([name, machine]) =>
        [...nodeTree(runtimeState(machine).files, ['/root', '/tmp'])].flatMap(([path, { mode, content }]) =>
          content === undefined || path.endsWith('/.bash_history')
            ? []
            : [[`${name}:${path}`, `mode ${mode.toString(8)}\n${content}`] as const],
        ),
      ),
    )
  }

  #objects(): Map<string, string> {
    const objects = objectsOf(this.#cluster.apiServers.serverFor(windowSource))
    if (!objects) return new Map()
    const custom = objects
      .list<KubeObject & { spec: { group: string; names: { kind: string; plural: string } } }>(
        'apiextensions.k8s.io',
        'customresourcedefinitions',
      )
      .map(({ spec }) => ({ group: spec.group, ...spec.names }))
    return new Map(
      [...declaredKinds, ...custom]
        .filter(({ kind }) => !ignoredKinds.has(kind))
        .flatMap(({ group, kind, plural }) =>
          objects
            .list(group, plural)
            // Their owners are compared, and they follow at their own pace.
            .filter(({ metadata }) => !metadata.ownerReferences?.length && !metadata.deletionTimestamp)
            .map(
              (object) =>
                [`${kind} ${object.metadata.namespace ?? ''}/${object.metadata.name}`, textOf(object)] as const,
            ),
        ),
    )
  }
}

/** Leaves out the status, which controllers write at their own pace. */
function textOf(object: KubeObject): string {
  const managedFields = object.metadata.managedFields
    ?.filter(({ subresource }) => subresource !== 'status')
    .map(({ manager, operation }) => `${manager} ${operation}`)
    .sort()
  const metadata = { ...object.metadata, managedFields, resourceVersion: undefined }
  return JSON.stringify({ ...object, metadata, status: undefined })
}

/** Whatever the order of their keys. */
const isSameJson = (one = 'null', other = 'null'): boolean =>
  one === other || isDeepStrictEqual(JSON.parse(one), JSON.parse(other))

function changes(
  before: Map<string, string>,
  after: Map<string, string>,
  isSame: (one?: string, other?: string) => boolean = Object.is,
): Record<string, string | null> {
  const keys = new Set([...before.keys(), ...after.keys()])
  const changed = [...keys].filter((key) => !isSame(before.get(key), after.get(key)))
  return Object.fromEntries(changed.map((key) => [key, after.get(key) ?? null]))
}
