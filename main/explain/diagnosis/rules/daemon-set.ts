import { isSystemNamespace } from '../../../api/machinery/system-namespace.ts'
import { prose } from '../../../text/marked-text.ts'
import { podOf } from '../../objects/relations/pod-template.ts'
import { code, evidence, type Finding } from '../diagnosis.ts'
import { nodeChoice } from '../judges/pending.ts'
import type { Snapshot, Stored } from '../snapshot.ts'
import { barrierOf } from './node-choice.ts'
import { startSeconds } from './status.ts'

/** Warns of a DaemonSet that no node suits, since it has no pod to show that. It may be waiting for a new node. */
export function withoutNodes(set: Stored<'DaemonSet'>, snapshot: Snapshot): Finding | undefined {
  const { name, namespace = '', uid = '', generation, creationTimestamp } = set.metadata
  const template = podOf(set)
  const isIdle = set.status?.desiredNumberScheduled === 0 && set.status.observedGeneration === generation
  if (!template || !isIdle || isSystemNamespace(namespace) || snapshot.list('Node').length === 0) return undefined
  if (snapshot.secondsSince(creationTimestamp) < startSeconds) return undefined
  const ownerReferences = [{ apiVersion: set.apiVersion, kind: set.kind, name, uid, controller: true }]
  const pod = { ...template, metadata: { ...template.metadata, ownerReferences } }
  const {
    open,
    barred: [nearest],
  } = nodeChoice(pod, snapshot.list('Node'))
  const node = open.length === 0 ? snapshot.get('Node', nearest?.node ?? '') : undefined
  const obstacle = node && barrierOf(pod, node, nearest?.failures.at(-1)?.plugin ?? '', snapshot)
  return (
    obstacle && {
      code: 'no-nodes',
      reason: 'No nodes',
      warning: true,
      cause: prose`DaemonSet ${code(name)} has no pod on any node, because ${obstacle.why}.${obstacle.more ?? ''}`,
      suspects: obstacle.suspects,
      evidence: evidence('status.desiredNumberScheduled', 0),
      next: obstacle.next,
    }
  )
}
