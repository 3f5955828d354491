import { unmarked } from '../../../main/text/marked-text.ts'
import type { Countdown } from '../../../preload/contract/topics/countdown.ts'
import type * as Api from '../../../main/api/generated/types.ts'
import { objectKey } from '../../../main/api/machinery/component-record.ts'
import { conditionOf } from '../../../main/api/machinery/conditions.ts'
import { controllerOf, keyOf, type KubeObject } from '../../../main/api/machinery/object.ts'
import type { Cluster } from '../../../main/cluster/cluster.ts'
import type { CacheChange } from '../../../main/control-plane/apiserver/storage/cache-change.ts'
import type { Span } from '../../../main/kernel/trace.ts'
import { runtimeState } from '../../../main/node/runtime/state.ts'

export interface Happening {
  readonly time: number
  readonly container: string | undefined
}

type Test<T> = (object: T, before: T) => boolean

/** Whether `holds` has just become true. */
const becomes =
  <T>(holds: (object: T) => unknown): Test<T> =>
  (object, before) =>
    Boolean(holds(object)) && !holds(before)

const isDeleted = becomes<KubeObject>(({ metadata }) => metadata.deletionTimestamp)
/** A rollout or a user may delete a pod too, but only a disruption sets this condition. */
const isEvicted: Test<Api.Pod> = (pod, before) =>
  isDeleted(pod, before) && conditionOf(pod.status?.conditions, 'DisruptionTarget')?.status === 'True'
const isUnknown = becomes<Api.Node>(({ status }) => conditionOf(status?.conditions, 'Ready')?.status === 'Unknown')
const desired = ({ status }: Api.V2HorizontalPodAutoscaler): number => status?.desiredReplicas ?? 0

/** For each kind, the change of an object that each label announces. */
const changes: Readonly<Record<string, Readonly<Record<string, Test<never>>>>> = {
  Node: { NotReady: isUnknown, Unknown: isUnknown },
  Pod: { evicted: isEvicted, stopped: becomes<Api.Pod>(({ status }) => status?.reason === 'DeadlineExceeded') },
  Job: {
    deleted: isDeleted,
    fails: becomes<Api.Job>(({ status }) => status?.conditions?.some(({ reason }) => reason === 'DeadlineExceeded')),
  },
  Deployment: {
    'times out': becomes<Api.Deployment>(
      ({ status }) => conditionOf(status?.conditions, 'Progressing')?.reason === 'ProgressDeadlineExceeded',
    ),
  },
  HorizontalPodAutoscaler: {
    'scales down': (now: Api.V2HorizontalPodAutoscaler, before: Api.V2HorizontalPodAutoscaler) =>
      desired(now) < desired(before),
    'scales up': (now: Api.V2HorizontalPodAutoscaler, before: Api.V2HorizontalPodAutoscaler) =>
      desired(now) > desired(before),
  },
  Lease: { expires: (now: Api.Lease, before: Api.Lease) => now.spec?.holderIdentity !== before.spec?.holderIdentity },
}

const containerChanges: Readonly<Record<string, Test<Api.ContainerStatus>>> = {
  killed: (now, before) =>
    !!before.state?.running &&
    [now.state, now.lastState].some(
      (state) => state?.terminated?.exitCode === 137 && state.terminated.containerID === before.containerID,
    ),
  'grace ends': (now, before) =>
    !!before.state?.running && (!now.state?.running || now.containerID !== before.containerID),
}

const labels: ReadonlySet<string> = new Set([
  ...[...Object.values(changes), containerChanges].flatMap(Object.keys),
  ...['available', 'probed', 'pulls again', 'restarts', 'retries', 'runs', 'unit restarts'],
])

const statusesOf = ({ status }: Api.Pod): Api.ContainerStatus[] => [
  ...(status?.initContainerStatuses ?? []),
  ...(status?.containerStatuses ?? []),
]

/** A status is late while the API is down, and then tells of two runs. A start time is rounded down to a second. */
function restartsOf(status: Api.ContainerStatus, before: Api.ContainerStatus, now: number): number[] {
  const runs = [status.state, status.lastState].flatMap((state) => state?.running ?? state?.terminated ?? [])
  return Array.from({ length: Math.min(2, status.restartCount - before.restartCount) }, (_, index) => {
    const started = Date.parse(runs[index]?.startedAt ?? '')
    return started > 0 ? Math.min(now, started + 1_000) : now
  })
}

/** The events that countdowns announce, as the API's watch events show them. A component is asked only for the rest. */
export class Happenings {
  readonly #cluster: Cluster
  readonly #byKey = new Map<string, Happening[]>()
  /** The key of each pod's controller. */
  readonly #owners = new Map<string, string>()

  constructor(cluster: Cluster) {
    this.#cluster = cluster
  }

  of({ object, label, sentence }: Countdown): readonly Happening[] {
    if (!labels.has(label)) throw new Error(`No event is known for the countdown “${label}”.`)
    const all = this.#byKey.get(`${label === 'available' ? this.#owners.get(object) : object} ${label}`) ?? []
    return all.filter(({ container }) => !container || unmarked(sentence).includes(`container ${container} `))
  }

  addChange({ kind: { kind }, event }: CacheChange): void {
    if (!event || kind === 'Event') return
    const { type, object, previous } = event
    const key = objectKey(kind, keyOf(object))
    const owner = controllerOf(object)
    const ownerKey = owner && `${owner.kind}/${object.metadata.namespace}/${owner.name}`
    if (ownerKey && kind === 'Pod') this.#owners.set(key, ownerKey)
    if (type === 'ADDED' && ownerKey) this.#add(ownerKey, kind === 'Job' ? 'runs' : 'retries')
    if (type === 'DELETED' && !object.metadata.deletionTimestamp) this.#add(key, kind === 'Pod' ? 'evicted' : 'deleted')
    if (type !== 'MODIFIED' || !previous) return
    for (const [label, test] of Object.entries(changes[kind] ?? {}))
      if (test(object as never, previous as never)) this.#add(key, label)
    const available = (each: KubeObject): number => (each as Api.ReplicaSet).status?.availableReplicas ?? 0
    if (available(object) > available(previous)) this.#add(key, 'available')
    if (kind === 'Pod') this.#addContainers(key, object as Api.Pod, previous as Api.Pod)
  }

  /** A pull that fails as the last one did changes no status, and its Events are rate-limited. */
  addSpan({ name, parent }: Span): void {
    const { trace } = this.#cluster.kernel
    let span = name === 'pull image' ? trace.get(parent) : undefined
    while (span && span.name !== 'sync pod') span = trace.get(span.parent)
    if (span) this.#add(`Pod/${String(span.attributes.pod)}`, 'pulls again')
  }

  /** Call soon after a countdown's end. The API has no trace of a unit's restart, nor of each probe. */
  askComponent({ object, label, process, sentence, at }: Countdown): void {
    const [name, host] = process.split('@') as [string, string]
    if (label === 'unit restarts') {
      const unit = this.#cluster.nodes
        .get(host)
        ?.systemd.services()
        .find((each) => unmarked(sentence).includes(` ${each.name}.service`))
      const line = unit?.journal
        .lines()
        .find(({ time, text }) => time >= at - 1 && text.includes('Scheduled restart job'))
      if (line) this.#add(object, label, undefined, line.time)
    }
    const machine = this.#cluster.machines.get(host)
    // A kubelet whose own API server is down reports no restart.
    if (label === 'restarts' && machine) {
      const { containers, sandboxes } = runtimeState(machine)
      for (const { config, sandboxId, startedAt } of containers.values()) {
        const pod = sandboxes.get(sandboxId)?.config
        if (startedAt && object === `Pod/${pod?.namespace}/${pod?.name}`)
          this.#add(object, label, config.name, startedAt)
      }
    }
    if (label !== 'probed') return
    for (const { pod, container, type, lastAt } of machine?.process(name)?.view('probes') ?? [])
      if (`Pod/${pod}` === object && sentence.includes(type) && lastAt) this.#add(object, label, container, lastAt)
  }

  #addContainers(key: string, pod: Api.Pod, previous: Api.Pod): void {
    for (const status of statusesOf(pod)) {
      const before = statusesOf(previous).find(({ name }) => name === status.name)
      if (!before) continue
      for (const [label, test] of Object.entries(containerChanges))
        if (test(status, before)) this.#add(key, label, status.name)
      for (const time of restartsOf(status, before, this.#cluster.kernel.now()))
        this.#add(key, 'restarts', status.name, time)
      // The next attempt pulls nothing if the image has come in another way.
      if (/Image/.test(before.state?.waiting?.reason ?? '') && !status.state?.waiting) this.#add(key, 'pulls again')
      if (status.ready && !before.ready) this.#add(key, 'probed', status.name)
    }
  }

  #add(object: string, label: string, container?: string, time = this.#cluster.kernel.now()): void {
    const key = `${object} ${label}`
    this.#byKey.set(key, [...(this.#byKey.get(key) ?? []), { time, container }])
  }
}
