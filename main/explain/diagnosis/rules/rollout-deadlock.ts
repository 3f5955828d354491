/** A rolling update whose new pod needs what an old pod holds, while the old pod stays until the new one is available. */
import { jsonEqual } from '../../../api/machinery/equality.ts'
import { isPodActive } from '../../../api/machinery/pod.ts'
import { maxUnavailableOf } from '../../../api/workloads/deployment/replicas.ts'
import { prose, type Prose } from '../../../text/marked-text.ts'
import { perObject } from '../../objects/memo.ts'
import { code, type Finding } from '../diagnosis.ts'
import { nodeChoice, type Unfit } from '../judges/pending.ts'
import { isKind, type Snapshot, type Stored } from '../snapshot.ts'
import { fieldOf, workloadOf } from '../suspects.ts'
import { titleOf } from '../wording.ts'
import { fixStep } from './advice.ts'
import type { Rivalry } from './rival-pods.ts'

type Pod = Stored<'Pod'>

export interface Deadlock extends Required<Pick<Finding, 'suspects' | 'next'>> {
  /** A sentence, which starts with a space. */
  readonly more: Prose
}

/** Lists a ReplicaSet's scheduled pods. The result is cached, because every pending replica asks for it. */
const placedOf = perObject((pods: readonly Pod[]) => pods.filter((pod) => isPodActive(pod) && pod.spec?.nodeName))

/** Detects a rolling update that waits for itself. `holds` says whether an old pod has what `pod` needs. */
export function rolloutDeadlock(pod: Pod, holds: (old: Pod) => boolean, snapshot: Snapshot): Deadlock | undefined {
  const workload = workloadOf(pod, snapshot)
  if (!isKind(workload, 'Deployment') || workload.spec?.strategy?.type !== 'RollingUpdate') return undefined
  if (maxUnavailableOf(workload) > 0) return undefined
  const own = pod.metadata.ownerReferences?.[0]?.uid
  const sets = snapshot
    .ownedBy('ReplicaSet', workload)
    .map((set) => ({ isOwn: set.metadata.uid === own, placed: placedOf(snapshot.ownedBy('Pod', set)) }))
  // With fewer pods than replicas, there was no room before the rollout either.
  if (sets.reduce((sum, { placed }) => sum + placed.length, 0) < (workload.spec.replicas ?? 1)) return undefined
  if (!sets.some(({ isOwn, placed: [old] }) => !isOwn && old && holds(old))) return undefined
  const suspect = fieldOf(workload, 'spec.strategy.rollingUpdate.maxUnavailable')
  return {
    more: prose` The rolling update of ${titleOf(workload)} does not stop an old pod until a new pod is available, because ${code('maxUnavailable')} works out to 0 pods.`,
    suspects: [suspect],
    next: fixStep(suspect, 'Set `maxUnavailable` to 1, or use the `Recreate` strategy', pod, snapshot),
  }
}

const hostPortsOf = ({ spec }: Pod): unknown =>
  spec?.containers.flatMap(({ ports = [] }) => ports.flatMap(({ hostPort }) => hostPort ?? []))

export const claimNamesOf = ({ spec }: Pod): string[] =>
  (spec?.volumes ?? []).flatMap(({ persistentVolumeClaim }) => persistentVolumeClaim?.claimName ?? [])

/** Describes what the pod is missing, with a test for whether an old pod holds it. */
function needOf(
  pod: Pod,
  { filter, detail }: Unfit['obstacles'][number],
): readonly [text: string, holds: (old: Pod) => boolean] | undefined {
  const same = (part: (each: Pod) => unknown) => (old: Pod) => jsonEqual(part(old), part(pod))
  if (filter === 'NodePorts') return ['an old pod still uses the same host port', same(hostPortsOf)]
  if (filter === 'VolumeRestrictions')
    return ['an old pod still uses a volume that only one pod can use at a time', same(claimNamesOf)]
  if (filter === 'InterPodAffinity' && detail !== 'affinity')
    return ['its pod anti-affinity keeps it away from the old pods', same(({ spec }) => spec?.affinity)]
  // Any other workload may have taken a node's CPU or memory, so the history judges those.
  return undefined
}

/** Blames the rollout if an old pod holds what an unschedulable pod needs. */
export function heldByOldPod(pod: Pod, { obstacles }: Unfit, snapshot: Snapshot): Rivalry | undefined {
  const [why, holds] = (obstacles[0] && needOf(pod, obstacles[0])) ?? []
  if (!why || !holds) return undefined
  const { byName } = nodeChoice(pod, snapshot.list('Node'))
  const isOpen = ({ spec }: Pod): boolean => byName.get(spec?.nodeName ?? '')?.failures.length === 0
  const deadlock = rolloutDeadlock(pod, (old) => isOpen(old) && holds(old), snapshot)
  return deadlock && { isConflict: true, why, ...deadlock }
}
