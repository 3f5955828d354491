import type {
  ContainerInterior,
  PodInterior,
  PodInteriorQuery,
} from '../../../../preload/contract/topics/pod-interior.ts'
import type { ConfigMap, Container, Pod, Secret } from '../../../api/generated/types.ts'
import { containersOf } from '../../../api/machinery/pod.ts'
import type { Machine } from '../../../kernel/machine.ts'
import { Kubelet } from '../../../node/kubelet/kubelet.ts'
import { nodeFacts } from '../../../node/kubelet/kuberuntime/container-starter.ts'
import { backOffKey } from '../../../node/kubelet/kuberuntime/pod-starter.ts'
import type { Container as RuntimeContainer } from '../../../node/runtime/container.ts'
import type { Sandbox } from '../../../node/runtime/sandbox.ts'
import { knownRuntimeState } from '../../../node/runtime/state.ts'
import { withoutSecrets } from '../../../node/runtime/without-secrets.ts'
import type { ObjectCache } from '../../../api/kinds/object-cache.ts'
import { commandFacts } from './command.ts'
import { imageFacts } from './image.ts'
import { staleMounts } from './mounts.ts'
import type { KubeletContext } from './pod-context.ts'
import { UsageMeter } from './usage-meter.ts'
import { environmentNow, variablesOf } from './variables.ts'

const containersMax = 40

/** Reads one pod from its node's kubelet and runtime. */
export class PodReader {
  readonly #machine: Machine
  readonly #machines: ReadonlyMap<string, Machine>
  readonly #objects: ObjectCache
  readonly #query: PodInteriorQuery
  readonly #usage = new UsageMeter()

  constructor(machine: Machine, machines: ReadonlyMap<string, Machine>, objects: ObjectCache, query: PodInteriorQuery) {
    this.#machine = machine
    this.#machines = machines
    this.#objects = objects
    this.#query = query
  }

  async read(): Promise<PodInterior> {
    const { uid, name } = this.#query
    const program = this.#machine.process('kubelet')?.program
    const { worker, dependencies } = (program instanceof Kubelet && program.partsFor(uid)) || {}
    const state = knownRuntimeState(this.#machine)
    const sandboxes = [...(state?.sandboxes.values() ?? [])].filter(({ config }) => config.uid === uid)
    const created = [...(state?.containers.values() ?? [])].filter(({ sandboxId }) =>
      sandboxes.some(({ id }) => id === sandboxId),
    )
    const pod = worker?.allocated ?? this.#get<Pod>('Pod', name)
    if (!pod) return { hasKubelet: false, containers: [], history: [] }
    const sandbox = sandboxes.at(-1)
    const kubelet: KubeletContext | undefined = dependencies && {
      pod,
      dependencies,
      sources: {
        configMap: (source) => Promise.resolve(this.#get<ConfigMap>('ConfigMap', source)),
        secret: (source) => Promise.resolve(this.#get<Secret>('Secret', source)),
        token: () => Promise.resolve(''),
        facts: nodeFacts(dependencies, pod.spec?.hostNetwork ? dependencies.hostIps() : (sandbox?.ips ?? [])),
      },
    }
    const specs: Container[] = [...containersOf(pod), ...(pod.spec?.ephemeralContainers ?? [])]
    const containers: ContainerInterior[] = []
    for (const spec of specs.slice(0, containersMax)) {
      const newest = created.findLast(({ config }) => config.name === spec.name)
      containers.push(await this.#container(pod, spec, newest, sandbox, kubelet))
    }
    // A process can print a Secret into a probe's output, a hook's error or its termination message.
    const environment = created.flatMap(({ config }) => config.env)
    const masked = (text: string | undefined): string | undefined => text && withoutSecrets(text, environment)
    const shutdown = worker?.progress.facts.shutdown?.facts
    const isOutdated = containers.some((each) => each.staleMounts.some((mount) => mount.state === 'pending'))
    return {
      hasKubelet: kubelet !== undefined,
      containers: containers.map((each) => ({
        ...each,
        startError: masked(each.startError),
        probes: each.probes.map((probe) => ({
          ...probe,
          lastOutput: probe.failing ? (masked(probe.lastOutput) ?? '') : '',
        })),
      })),
      history: (dependencies?.status.historyOf(uid) ?? []).map(({ exits, events, ...entry }) => ({
        ...entry,
        exits: exits.map((exit) => ({ ...exit, message: undefined })),
        events: events
          .filter(({ reason }) => reason !== 'Unhealthy')
          .map((event) => ({ ...event, times: [...event.times] })),
      })),
      refreshAt: isOutdated && worker?.state === 'sync' ? worker.view().nextSyncAt : undefined,
      obstacle: worker?.view().obstacle ?? worker?.progress.facts.sandboxProblem,
      shutdown: shutdown && {
        ...shutdown,
        containers: shutdown.containers.map((stop) => ({
          ...stop,
          preStop: stop.preStop && { ...stop.preStop, error: masked(stop.preStop.error) },
        })),
      },
    }
  }

  async #container(
    pod: Pod,
    spec: Container,
    created: RuntimeContainer | undefined,
    sandbox: Sandbox | undefined,
    kubelet: KubeletContext | undefined,
  ): Promise<ContainerInterior> {
    const now = this.#machine.kernel.now()
    const isRunning = created?.state === 'running'
    const next = kubelet && (await environmentNow(spec, kubelet))
    const stored = knownRuntimeState(this.#machine)?.images.find(spec.image ?? '')
    const pullSecrets = (pod.spec?.imagePullSecrets ?? []).flatMap(
      ({ name = '' }) => this.#get<Secret>('Secret', name) ?? [],
    )
    const basis = isRunning ? 'running' : 'ended'
    return {
      name: spec.name,
      basis: created ? basis : 'planned',
      image: imageFacts({
        spec,
        created,
        stored,
        pullSecrets,
        kubelet,
        machine: this.#machine,
        machines: this.#machines,
      }),
      command: commandFacts(spec, created, stored, next?.variables),
      ...variablesOf(created, sandbox, next?.variables),
      environmentProblem: next?.problem,
      staleMounts: kubelet && isRunning ? await staleMounts(spec, created.config, kubelet) : [],
      usage: created && this.#usage.read(created, now),
      probes: kubelet?.dependencies.prober.historyOf(this.#query.uid, spec.name) ?? [],
      stopSignal: created && `SIG${created.stopSignal}`,
      startError: created && !created.startedAt && created.state === 'exited' ? created.message : undefined,
      restartAt:
        created?.state === 'exited'
          ? kubelet?.dependencies.crashBackOff.waitsUntil(backOffKey(pod, spec), created.finishedAt, now)
          : undefined,
    }
  }

  #get<T extends Pod | ConfigMap | Secret>(kind: string, name: string): T | undefined {
    return this.#objects.get<T>({ group: '', kind }, this.#query.namespace, name)
  }
}
