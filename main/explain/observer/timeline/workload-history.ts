import type {
  PodEnd,
  PodLife,
  RolloutBounds,
  WorkloadHistory,
  WorkloadQuery,
} from '../../../../preload/contract/topics/pod-lives.ts'
import type { Deployment, Pod, ReplicaSet } from '../../../api/generated/types.ts'
import { kindFor } from '../../../api/kinds/registry.ts'
import { controllerOf, type KubeObject } from '../../../api/machinery/object.ts'
import { isPodActive, podCondition } from '../../../api/machinery/pod.ts'
import { timeOr0 } from '../../../api/machinery/time.ts'
import { rolloutBounds } from '../../../api/workloads/deployment/replicas.ts'
import { pinnedNode } from '../../../api/workloads/node-pin.ts'
import { statesFromTimestamps, withVersion } from '../../../api/workloads/pod-states.ts'
import { revisionHashLabel } from '../../../api/workloads/pod-template.ts'
import type { ObjectHistory, ObjectVersion } from './object-history.ts'

/** Each version of each pod is parsed, so a larger workload has no history. */
const podsMax = 600
/** generateName keeps this much of the owner's name. */
const namePrefixMax = 57
/** A first version that is later than this after the creation is not the creation. */
const creationLagMs = 2_000

/** The owners of pods share the fields that are read here. */
type Owner = Pick<ReplicaSet, 'metadata' | 'spec'>

interface Life extends PodLife {
  /** A replacement takes the same one: a StatefulSet's name, or a DaemonSet's node. */
  readonly slot: string | undefined
  readonly startedAt: number
  readonly isAdopted: boolean
}

/** Null if the workload has too many pods. */
export function workloadHistory(
  history: ObjectHistory,
  { group, kind, namespace, name, uid }: WorkloadQuery,
  from: number,
  at: number,
): WorkloadHistory | null {
  const keyPrefix = `${namespace}/${name.slice(0, namePrefixMax)}`
  const versionsOf = <T extends KubeObject>(ofGroup: string, ofKind: string): ObjectVersion<T>[][] | undefined =>
    history.versionsOf<T>(kindFor(ofGroup, ofKind)?.storagePrefix ?? '', keyPrefix, at, podsMax)
  const pods = versionsOf<Pod>('', 'Pod')
  if (!pods) return null
  const own = (versionsOf(group, kind) ?? []).flat().filter(({ object }) => object?.metadata.uid === uid)
  const isDeployment = kind === 'Deployment'
  const ownerVersions = isDeployment
    ? (versionsOf('apps', 'ReplicaSet') ?? [])
        .flat()
        .filter(({ object }) => object && controllerOf(object)?.uid === uid)
    : own
  const owners = new Map<string, ObjectVersion<Owner>[]>()
  for (const version of ownerVersions) {
    const ownerUid = version.object?.metadata.uid ?? ''
    if (!owners.has(ownerUid)) owners.set(ownerUid, [])
    owners.get(ownerUid)?.push(version)
  }
  const lives = pods.flatMap((versions) => livesOf(versions, owners, kind)).sort((a, b) => a.startedAt - b.startedAt)
  return { from, at, lives: withReplacements(lives, owners), bounds: isDeployment ? boundsOf(own) : [] }
}

/** One name can belong to several pods in turn. */
function livesOf(
  versions: readonly ObjectVersion<Pod>[],
  owners: ReadonlyMap<string, readonly ObjectVersion<Owner>[]>,
  kind: string,
): Life[] {
  const lives: Life[] = []
  let life: Life | undefined
  let previous: Pod | undefined
  for (const { time, object: pod } of versions) {
    const ownerUid = (pod && controllerOf(pod)?.uid) ?? ''
    const isSamePod = pod?.metadata.uid === previous?.metadata.uid
    previous = pod
    if (life && (!isSamePod || ownerUid !== life.ownerUid)) {
      const end: PodEnd = life.end ?? { time, how: isSamePod ? 'released' : 'deleted' }
      lives.push({ ...life, end, states: withVersion(life.states, undefined, time, 0) })
      life = undefined
    }
    const owner = owners.get(ownerUid)
    if (!pod || !owner) continue
    const minReadySeconds =
      (owner.findLast((each) => each.time <= time) ?? owner[0])?.object?.spec?.minReadySeconds ?? 0
    life ??= firstSeen(pod, time, isSamePod, minReadySeconds, kind)
    life = { ...life, states: withVersion(life.states, pod, time, minReadySeconds), end: life.end ?? endOf(pod, time) }
  }
  return life ? [...lives, life] : lives
}

function firstSeen(pod: Pod, time: number, isAdopted: boolean, minReadySeconds: number, kind: string): Life {
  const { uid = '', name, labels, creationTimestamp } = pod.metadata
  const isOlder = !isAdopted && time - timeOr0(creationTimestamp) > creationLagMs
  const slots: Record<string, string | undefined> = { StatefulSet: name, DaemonSet: pinnedNode(pod.spec) }
  return {
    uid,
    name,
    ownerUid: controllerOf(pod)?.uid ?? '',
    ownerName: controllerOf(pod)?.name ?? '',
    revision: labels?.[revisionHashLabel],
    states: isOlder ? statesFromTimestamps(pod, minReadySeconds) : [],
    slot: slots[kind],
    startedAt: isOlder ? timeOr0(creationTimestamp) : time,
    isAdopted,
  }
}

function endOf(pod: Pod, time: number): PodEnd | undefined {
  if (isPodActive(pod)) return undefined
  const disruption = podCondition(pod, 'DisruptionTarget')
  return {
    time,
    how: pod.metadata.deletionTimestamp ? 'deleted' : 'exited',
    disruption: disruption?.status === 'True' ? disruption.reason : undefined,
  }
}

/** A new pod replaces the last one that ended in its slot, unless the owner was scaled between the two. */
function withReplacements(
  lives: readonly Life[],
  owners: ReadonlyMap<string, readonly ObjectVersion<Owner>[]>,
): PodLife[] {
  const scalings = new Map([...owners].map(([uid, versions]) => [uid, scalingTimes(versions)]))
  const vacant = lives.filter(({ end }) => end).sort((a, b) => (a.end?.time ?? 0) - (b.end?.time ?? 0))
  return lives.map(({ slot, startedAt, isAdopted, ...life }) => {
    const scaledAt = scalings.get(life.ownerUid)?.findLast((time) => time <= startedAt) ?? -Infinity
    const isPredecessor = ({ uid, ownerUid, end, slot: itsSlot }: Life): boolean =>
      uid !== life.uid &&
      ownerUid === life.ownerUid &&
      itsSlot === slot &&
      !!end &&
      end.time >= scaledAt &&
      end.time <= startedAt
    const index = isAdopted ? -1 : vacant.findLastIndex(isPredecessor)
    return index < 0 ? life : { ...life, replaces: vacant.splice(index, 1)[0]?.uid }
  })
}

function scalingTimes(versions: readonly ObjectVersion<Owner>[]): number[] {
  const replicasAt = (index: number): number | undefined => versions[index]?.object?.spec?.replicas
  return versions.filter((_, index) => index > 0 && replicasAt(index) !== replicasAt(index - 1)).map(({ time }) => time)
}

function boundsOf(versions: readonly ObjectVersion<KubeObject>[]): RolloutBounds[] {
  const bounds: RolloutBounds[] = []
  for (const { time, object } of versions) {
    const [last, next] = [bounds.at(-1), rolloutBounds(object as Deployment)]
    if (last?.podsMax !== next.podsMax || last.availableMin !== next.availableMin) bounds.push({ time, ...next })
  }
  return bounds
}
