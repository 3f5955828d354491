/** Why the scheduler leaves a pod Pending, in a story's words. */
import type { DeviceShortage, FilterRejection } from '../../../preload/contract/object-failure.ts'
import type { ObjectKey } from '../../../preload/contract/topics/records.ts'
import type { PreemptionTrial } from '../../../preload/contract/topics/scheduler.ts'
import type { Pod } from '../../api/generated/types.ts'
import { objectKey, objectKeyOf, type OwnDecision } from '../../api/machinery/component-record.ts'
import { victimsText } from '../../api/machinery/decision-reason.ts'
import { shortageText } from '../../api/machinery/device-shortage.ts'
import { controllerOf } from '../../api/machinery/object.ts'
import { proseList } from '../../api/machinery/prose-list.ts'
import { code, joined, literal, prose, type Prose } from '../../text/marked-text.ts'
import type { Selection } from './cycle.ts'
import type { DeviceSources } from './devices/device-sources.ts'
import type { NodeInfo } from './framework/node-info.ts'
import type { PodInfo } from './framework/pod-info.ts'
import { amountOf } from './framework/resources.ts'
import { isKeptOffControlPlane, nodesText, obstacleText, type NodeOf } from './obstacles.ts'
import { claimsOfPod } from './volumes/pod-claims.ts'

const blockersMax = 20
const obstaclesMax = 3
const noPreemption = 'The pod’s `preemptionPolicy` is `Never`, so it cannot make room by evicting others'
const anyNode: ObjectKey = 'Node//*'

const claimKeys = (pod: Pod): ObjectKey[] =>
  claimsOfPod(pod).map(({ name }) => objectKey('PersistentVolumeClaim', `${pod.metadata.namespace}/${name}`))

export function waitsForGates(pod: Pod): OwnDecision | undefined {
  const gates = pod.spec?.schedulingGates?.map(({ name }) => name) ?? []
  if (gates.length === 0) return undefined
  const object = objectKeyOf('Pod', pod)
  return {
    type: 'waits',
    object,
    saw: prose`Pod ${code(pod.metadata.name)} has the scheduling ${gates.length === 1 ? 'gate' : 'gates'} ${proseList(gates.map(code))}`,
    action: 'does not look for a node until every gate is removed',
    awaits: [object],
  }
}

export function waitsForClaim(pod: Pod, { claims }: DeviceSources): OwnDecision | undefined {
  const { namespace, name } = pod.metadata
  const missing = pod.spec?.resourceClaims
    ?.flatMap(({ resourceClaimName }) => resourceClaimName ?? [])
    .find((claim) => !claims.get(namespace, claim))
  if (missing === undefined) return undefined
  return {
    type: 'waits',
    object: objectKeyOf('Pod', pod),
    saw: prose`ResourceClaim ${code(missing)} does not exist`,
    action: prose`does not look for a node for Pod ${code(name)}`,
    awaits: [objectKey('ResourceClaim', `${namespace}/${missing}`)],
    isFault: true,
  }
}

export function waitsForVictims(
  { pod, priority }: PodInfo,
  nominatedNode: string,
  preemption: readonly PreemptionTrial[] | undefined,
): OwnDecision {
  const keys = preemption?.find(({ node }) => node === nominatedNode)?.victims ?? []
  const victims = keys.map((key) => objectKey('Pod', key))
  return {
    type: 'waits',
    object: objectKeyOf('Pod', pod),
    saw: prose`Pod ${code(pod.metadata.name)} (priority ${priority}) fits on ${code(nominatedNode)} only without ${victimsText({ preemption, nominatedNode }, code) ?? 'pods of lower priority'}`,
    action: 'makes room (preemption), and waits until that room is free',
    others: victims,
    awaits: victims,
  }
}

/** `refusal` is the message of a PreFilter plugin, which rejects every node at once. */
export function waitsForNode(
  info: PodInfo,
  rejections: readonly FilterRejection[],
  { preFilterMessage: refusal, state }: Selection,
  nodeOf: NodeOf,
  devices?: DeviceShortage,
): OwnDecision {
  const { pod } = info
  const { name } = pod.metadata
  const waits = {
    type: 'waits',
    object: objectKeyOf('Pod', pod),
    action: prose`leaves Pod ${code(pod.metadata.name)} Pending`,
  } as const
  if (refusal !== '') {
    const isOfClaims = /persistentvolumeclaim/i.test(refusal)
    const isUnbound = refusal.includes('unbound immediate')
    const claims = proseList(
      claimsOfPod(pod).map((claim) => code(claim.name)),
      3,
      'or',
    )
    return {
      ...waits,
      saw: isUnbound
        ? prose`claim ${claims} of Pod ${code(name)} is not bound to a volume yet`
        : prose`Pod ${code(name)} cannot run on any node (${literal(refusal)})`,
      awaits: isOfClaims ? claimKeys(pod) : [],
    }
  }
  if (rejections.length === 0)
    return { ...waits, saw: prose`there is no node for Pod ${code(name)}`, awaits: [anyNode] }
  const nodesOf = ({ nodes = [] }: FilterRejection): NodeInfo[] => nodes.flatMap((node) => nodeOf(node) ?? [])
  const isUsual = (each: FilterRejection): number =>
    Number(nodesOf(each).every((node) => isKeptOffControlPlane(info, node)))
  const sorted = rejections.toSorted((a, b) => isUsual(a) - isUsual(b))
  const textOf = (each: FilterRejection): Prose =>
    devices && each.filter === 'DynamicResources' && each.detail === ''
      ? shortageText(devices, pod.metadata.namespace, code)
      : obstacleText(info, state, each, nodesOf(each))
  const obstacles = sorted.slice(0, obstaclesMax).map((each) => ({ nodes: nodesText(each), clause: textOf(each) }))
  const mayPreempt = pod.spec?.preemptionPolicy !== 'Never'
  const hasMore = sorted.length > obstaclesMax
  const causes = obstacles.map(({ nodes, clause }) => prose`On ${nodes}, ${clause}`)
  const blockers = sorted.flatMap((each) => blockersOf(info, each, nodesOf(each)))
  return {
    ...waits,
    saw: joined([prose`no node fits Pod ${code(name)}`, ...causes, ...(mayPreempt ? [] : [noPreemption])], '. '),
    values: { type: 'no-node-fits', pod: name, obstacles, hasMore, mayPreempt },
    awaits: [...new Set([...deviceBlockers(devices), anyNode, ...blockers])].slice(0, blockersMax),
    isFault: !rejections.flatMap(nodesOf).some(isStarting),
  }
}

function deviceBlockers(shortage: DeviceShortage | undefined): ObjectKey[] {
  if (!shortage) return []
  const holders = shortage.reason === 'held' ? shortage.holders : []
  const keys = holders.flatMap(({ namespace, claim, pods }) =>
    pods.length > 0
      ? pods.map((pod) => objectKey('Pod', `${namespace}/${pod}`))
      : objectKey('ResourceClaim', `${namespace}/${claim}`),
  )
  return ['ResourceSlice//*', ...keys.slice(0, blockersMax / 2)]
}

/** A node that has just joined has these taints for a moment. */
const isStarting = ({ node }: NodeInfo): boolean =>
  node.spec?.taints?.some(({ key }) =>
    /^node\.(kubernetes\.io\/not-ready|cloudprovider\.kubernetes\.io\/uninitialized)$/.test(key),
  ) ?? false

/** The objects, other than nodes, whose change would lift a rejection. */
function blockersOf(info: PodInfo, { filter, detail }: FilterRejection, nodes: readonly NodeInfo[]): ObjectKey[] {
  if (filter === 'VolumeBinding') return [...claimKeys(info.pod), 'PersistentVolume//*']
  if (filter !== 'NodeResourcesFit' && filter !== 'NodePorts') return []
  const blocks = (other: PodInfo): boolean =>
    filter === 'NodePorts'
      ? other.hostPorts.some(({ port }) => info.hostPorts.some((own) => own.port === port))
      : detail === 'pods' || amountOf(other.requests, detail) > 0
  return nodes
    .flatMap(({ pods }) => [...pods.values()])
    .filter((other) => blocks(other) && controllerOf(other.pod)?.kind !== 'DaemonSet')
    .slice(0, blockersMax)
    .map(({ pod }) => objectKeyOf('Pod', pod))
}
