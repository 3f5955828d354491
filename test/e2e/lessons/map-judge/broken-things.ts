/** Says from the lab's own history what was really broken, so that the judge knows what may be red. */
import type { EndpointSlice, Node, Pod } from '../../../../main/api/generated/types.ts'
import type { Bridge } from '../../../../preload/contract/bridge.ts'

/** The cluster at one instant. */
export interface Instant {
  /** `name@machine`. */
  readonly workingProcesses: readonly string[]
  /** `Pod/namespace/name` and `Node/name`. */
  readonly broken: readonly string[]
  /** The names of the Services that have a ready endpoint. */
  readonly serving: readonly string[]
}

const usualWaits = new Set(['ContainerCreating', 'PodInitializing'])

/** No pod of a lesson takes this long to start, unless something holds it. */
const startMaxMs = 15_000

function hasFailed({ metadata, status = {} }: Pod, at: number): boolean {
  const { phase, conditions = [], containerStatuses = [], initContainerStatuses = [] } = status
  const isBroken = [...initContainerStatuses, ...containerStatuses].some(
    ({ state: { waiting, terminated } = {} }) =>
      (waiting && !usualWaits.has(waiting.reason ?? '')) || (terminated && terminated.exitCode !== 0),
  )
  const isUnready = phase === 'Running' && conditions.some(({ type, status }) => type === 'Ready' && status !== 'True')
  const isStuck = phase === 'Pending' && at - Date.parse(metadata!.creationTimestamp!) > startMaxMs
  return (
    phase === 'Failed' ||
    isStuck ||
    isBroken ||
    isUnready ||
    conditions.some(({ reason }) => reason === 'Unschedulable')
  )
}

export async function instantAt(bridge: Bridge, at: number): Promise<Instant> {
  async function list<T>(path: string): Promise<T[]> {
    return (JSON.parse(await bridge.call('time.listAt', { at, path, table: false })) as { items: T[] }).items
  }
  const [{ machines }, pods, nodes, slices] = await Promise.all([
    bridge.call('time.machineryAt', { at }),
    list<Pod>('/api/v1/pods'),
    list<Node>('/api/v1/nodes'),
    list<EndpointSlice>('/apis/discovery.k8s.io/v1/endpointslices'),
  ])
  const isReady = ({ status }: Node): boolean =>
    status?.conditions?.some(({ type, status }) => type === 'Ready' && status === 'True') ?? false
  return {
    workingProcesses: machines.flatMap(({ processes }) => processes.map(({ id }) => id)),
    broken: [
      ...pods.filter((pod) => hasFailed(pod, at)).map(({ metadata }) => `Pod/${metadata!.namespace}/${metadata!.name}`),
      ...nodes.filter((node) => !isReady(node)).map(({ metadata }) => `Node/${metadata!.name}`),
    ],
    serving: slices
      .filter(({ endpoints }) => endpoints?.some(({ conditions }) => conditions?.ready))
      .flatMap(({ metadata }) => metadata?.labels?.['kubernetes.io/service-name'] ?? []),
  }
}
