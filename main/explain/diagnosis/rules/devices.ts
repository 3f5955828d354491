/** A pod that waits for devices of dynamic resource allocation. */
import type { DeviceHolder, DeviceShortage } from '../../../../preload/contract/object-failure.ts'
import type { ResourceClaim } from '../../../api/generated/types.ts'
import { shortageText } from '../../../api/machinery/device-shortage.ts'
import { controllerOf } from '../../../api/machinery/object.ts'
import { prose } from '../../../text/marked-text.ts'
import { leavesOf } from '../../objects/field-path.ts'
import type { ApiObject } from '../../objects/object.ts'
import { code, evidence, listStep, type Finding } from '../diagnosis.ts'
import { isKind, type Snapshot, type Stored } from '../snapshot.ts'
import { fieldOf, podField, workloadOf } from '../suspects.ts'
import { alternativesText, checkNameText, fixStep, withoutValue } from './advice.ts'
import type { Obstacle } from './node-choice.ts'
import type { Rivalry } from './rival-pods.ts'

type Pod = Stored<'Pod'>

export const deviceGroup = 'resource.k8s.io'

const indexes = new WeakMap<readonly ApiObject[], Map<string, ApiObject>>()

/** Works like `Snapshot.find`, but with an index, since there can be a claim for each pod. */
function find(snapshot: Snapshot, kind: string, name: string, namespace = ''): ApiObject | null | undefined {
  const list = snapshot.listOther(deviceGroup, kind)
  if (!list) return undefined
  if (!indexes.has(list))
    indexes.set(list, new Map(list.map((each) => [`${each.metadata.namespace ?? ''}/${each.metadata.name}`, each])))
  return indexes.get(list)!.get(`${namespace}/${name}`) ?? null
}

const namesIn = (snapshot: Snapshot, kind: string, namespace?: string): string[] =>
  (snapshot.listOther(deviceGroup, kind) ?? []).flatMap(({ metadata }) =>
    metadata.namespace === namespace && !metadata.ownerReferences ? metadata.name : [],
  )

/**
 * Lists the names of the pod's claims, in the order of its spec. A claim from a template has no name until it is
 * created.
 */
const claimNames = ({ spec, status }: Pod): (string | undefined)[] =>
  (spec?.resourceClaims ?? []).map(
    ({ name, resourceClaimName }) =>
      resourceClaimName ?? status?.resourceClaimStatuses?.find((each) => each.name === name)?.resourceClaimName,
  )

/**
 * Reports a missing ResourceClaim or template. The scheduler does not try such a pod, so the pod's status says nothing.
 */
export function missingClaim(pod: Pod, snapshot: Snapshot): Finding | undefined {
  const { namespace = '' } = pod.metadata
  for (const [index, { resourceClaimName, resourceClaimTemplateName }] of (pod.spec?.resourceClaims ?? []).entries()) {
    if (!resourceClaimName && claimNames(pod)[index]) continue
    const kind = resourceClaimName ? 'ResourceClaim' : 'ResourceClaimTemplate'
    const name = resourceClaimName ?? resourceClaimTemplateName ?? ''
    if (find(snapshot, kind, name, namespace) !== null) continue
    const field = resourceClaimName ? 'resourceClaimName' : 'resourceClaimTemplateName'
    return {
      code: 'missing-reference',
      reason: `${kind} not found`,
      cause: prose`The pod cannot be scheduled, because ${kind} ${code(name)} does not exist.${alternativesText(name, namesIn(snapshot, kind, namespace), kind)}`,
      suspects: [podField(pod, ['spec', 'resourceClaims', index, field], snapshot)],
      missing: { group: deviceGroup, kind, namespace, name },
      evidence: evidence(field, name),
      next: listStep('resourceclaims,resourceclaimtemplates', namespace, checkNameText(kind)),
    }
  }
  return undefined
}

/** Explains why the pod gets no device. `shortage` is the scheduler's report, which a real cluster lacks. */
export function deviceObstacle(
  pod: Pod,
  shortage: DeviceShortage | undefined,
  snapshot: Snapshot,
): Obstacle | Rivalry | undefined {
  if (!shortage) return missingClass(pod, snapshot)
  const { namespace } = pod.metadata
  if (shortage.reason === 'held') {
    const holders = shortage.holders.map((holder) => withPresentPods(holder, snapshot))
    return {
      isConflict: true,
      why: shortageText({ ...shortage, holders }, namespace, code),
      ...releaseAdvice(pod, holders, snapshot),
    }
  }
  const why = prose`${shortageText(shortage, namespace, code)} on the nodes that meet the pod's other needs`
  const next = listStep('resourceslices', '', 'Compare the claim with the devices that the drivers offer', {
    '-o': 'yaml',
  })
  const claim = find(snapshot, 'ResourceClaim', shortage.claim, namespace)
  if (!claim || shortage.reason === 'class' || shortage.reason === 'taints') return { why, next }
  const path = ['devices', 'requests', shortage.request, 'exactly', shortage.reason]
  return { why, next, ...claimField(pod, claim, path, snapshot) }
}

/** Blames a field of a claim's spec, or the template's field if that still has the same value. */
function claimField(
  pod: Pod,
  claim: ApiObject,
  path: readonly (string | number)[],
  snapshot: Snapshot,
): Pick<Obstacle, 'suspects' | 'more'> {
  const own = fieldOf(claim, ['spec', ...path])
  const name = pod.spec?.resourceClaims?.[claimNames(pod).indexOf(claim.metadata.name)]?.resourceClaimTemplateName
  const template = name && find(snapshot, 'ResourceClaimTemplate', name, pod.metadata.namespace)
  if (!template) return { suspects: [own], more: ' A ResourceClaim cannot be edited, so you must recreate it.' }
  const original = fieldOf(template, ['spec', 'spec', ...path])
  return original.value === own.value
    ? {
        suspects: [original],
        more: ' A ResourceClaimTemplate cannot be edited, so you must recreate the template and then the pod.',
      }
    : { suspects: [own], more: ' The template has changed since the claim was created, so recreate the pod.' }
}

function missingClass(pod: Pod, snapshot: Snapshot): Obstacle | undefined {
  for (const name of claimNames(pod)) {
    const claim = find(snapshot, 'ResourceClaim', name ?? '', pod.metadata.namespace)
    const field =
      claim &&
      leavesOf(claim.spec).find(
        ({ path, value }) => path.at(-1) === 'deviceClassName' && find(snapshot, 'DeviceClass', String(value)) === null,
      )
    if (!claim || !field) continue
    const { suspects, more } = claimField(pod, claim, field.path, snapshot)
    const alternatives = alternativesText(String(field.value), namesIn(snapshot, 'DeviceClass'), 'class')
    return {
      why: prose`its claim refers to DeviceClass ${code(String(field.value))}, which does not exist`,
      more: alternatives && prose`${alternatives}${more ?? ''}`,
      suspects,
      next: listStep('deviceclasses', '', 'Compare the name with the existing DeviceClasses, or install the driver'),
    }
  }
  return undefined
}

/** Updates a holder's pods, since the pods of a shared claim can change without a new scheduling attempt. */
function withPresentPods(holder: DeviceHolder, snapshot: Snapshot): DeviceHolder {
  const claim = find(snapshot, 'ResourceClaim', holder.claim, holder.namespace) as ResourceClaim | null | undefined
  const pods = claim?.status?.reservedFor?.flatMap(({ resource, name }) => (resource === 'pods' ? name : []))
  return pods ? { ...holder, pods } : holder
}

function releaseAdvice(pod: Pod, holders: readonly DeviceHolder[], snapshot: Snapshot): Omit<Obstacle, 'why'> {
  const workload = workloadOf(pod, snapshot)
  const siblings = holders
    .flatMap(({ namespace, pods }) => pods.flatMap((name) => snapshot.get('Pod', name, namespace) ?? []))
    .filter((each) => workloadOf(each, snapshot) === workload && !each.metadata.deletionTimestamp)
  const isRollingOut = siblings.some((each) => controllerOf(each)?.uid !== controllerOf(pod)?.uid)
  if (isKind(workload, 'Deployment') && isRollingOut && new Set(siblings).size >= (workload.spec?.replicas ?? 1)) {
    const suspect = fieldOf(workload, 'spec.strategy.rollingUpdate.maxUnavailable')
    return {
      more: ' The rollout does not stop an old pod until a new pod is available.',
      suspects: [suspect],
      next: fixStep(suspect, 'Set `maxUnavailable` to 1, so that an old pod frees its device first', pod, snapshot),
    }
  }
  const replicas = fieldOf(workload, 'spec.replicas')
  const claims = withoutValue(
    podField(pod, pod.spec?.resourceClaims ? 'spec.resourceClaims' : 'spec.containers', snapshot),
  )
  return {
    more: ' A device becomes free when the last pod that uses its claim ends.',
    suspects: [siblings.length > 0 && replicas.value !== undefined ? replicas : claims],
    next: listStep('resourceclaims', '', 'See which claims hold devices', { '-A': true }),
  }
}
