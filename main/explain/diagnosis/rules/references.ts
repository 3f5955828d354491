import { nearestName } from '../../../api/machinery/nearest-name.ts'
import { isSystemNamespace } from '../../../api/machinery/system-namespace.ts'
import { prose } from '../../../text/marked-text.ts'
import { leavesOf } from '../../objects/field-path.ts'
import type { ApiObject, ObjectReference } from '../../objects/object.ts'
import { typeFrom, typeOf, type KindScopes } from '../../objects/relations/object-reader.ts'
import { podOf } from '../../objects/relations/pod-template.ts'
import { isGatewayApi, isRoute } from '../../objects/relations/routes.ts'
import { nearestMiss, selectedBy } from '../../objects/relations/selector-search.ts'
import { labelQueryOf } from '../../objects/relations/selectors.ts'
import { usesOf, type Use } from '../../objects/relations/uses.ts'
import { editStep, titleOf } from '../wording.ts'
import { code, condition, evidence, listStep, type Context, type Finding, type RuleResult } from '../diagnosis.ts'
import { mismatchesOf } from '../mismatches.ts'
import { isKind, isKindName, snapshotKinds, type Snapshot } from '../snapshot.ts'
import { fieldOf } from '../suspects.ts'
import { checkNameText, correctTypoText, didYouMean } from './advice.ts'
import { namesakeText } from './missing-data.ts'
import { startSeconds } from './status.ts'
import { hasCloudCertificate, hasIssuer } from './conventions.ts'

interface MissingUse {
  readonly finding: Finding
  /** It is optional, and no object has nearly that name. */
  readonly mayBeMissing: boolean
}

const clusterScoped = /^(Cluster.*|.*Class|VolumeSnapshotContent)$/
const scopes: KindScopes = { isNamespaced: (type) => !clusterScoped.test(typeFrom(type).kind) }
const cachedUses = new WeakMap<ApiObject, readonly Use[]>()

function namesLike({ group, kind, namespace }: ObjectReference, snapshot: Snapshot): readonly string[] {
  if (isKindName(kind) && snapshotKinds[kind][0] === group) return snapshot.names(kind, namespace)
  return (snapshot.listOther(group, kind) ?? []).flatMap(({ metadata }) =>
    (metadata.namespace ?? '') === namespace ? metadata.name : [],
  )
}

/** Says that a binding takes a Role for a ClusterRole, or the reverse. Empty if it does not. */
function otherRoleText({ kind, name }: ObjectReference, binding: ApiObject, snapshot: Snapshot): string {
  const { namespace } = binding.metadata
  if (kind === 'Role') return snapshot.get('ClusterRole', name) ? ` There is a ClusterRole with that name.` : ''
  const isRole = kind === 'ClusterRole' && snapshot.names('Role', namespace).includes(name)
  if (!isRole) return ''
  return ` There is a Role with that name${namespace ? '' : ', but only a RoleBinding can refer to a Role'}.`
}

/** Lists the inspector's "Uses" relations whose target does not exist. */
export function missingUses(object: ApiObject, snapshot: Snapshot): MissingUse[] {
  if (!cachedUses.has(object)) cachedUses.set(object, usesOf(object, scopes))
  const leaves = (): ReturnType<typeof leavesOf> => leavesOf({ ...object, metadata: null, status: null })
  return (cachedUses.get(object) ?? []).flatMap(({ reference, optional, role }): MissingUse[] => {
    if (snapshot.find(reference) !== null) return []
    const isProvided = isKind(object, 'Ingress') && (hasIssuer(object) || hasCloudCertificate(object, snapshot))
    if (isProvided && reference.kind === 'Secret') return []
    const { kind, name, namespace } = reference
    // A volume or variable is often named after the object, so prefer a field that lies under the kind's name.
    const fields = leaves().filter(({ value }) => value === name)
    const field =
      fields.find(({ path }) => path.some((key) => String(key).toLowerCase().includes(kind.toLowerCase()))) ??
      fields.at(-1)
    if (!field) return []
    const otherRole = otherRoleText(reference, object, snapshot)
    const near = otherRole ? undefined : nearestName(name, namesLike(reference, snapshot))
    const suspect = fieldOf(object, field.path)
    // A route is often put beside its controller, and not beside its Service.
    const mayBeElsewhere = isRoute(object) || isGatewayApi(object) || object.kind.endsWith('RoleBinding')
    const other = !near && !otherRole && mayBeElsewhere ? namesakeText(kind, name, snapshot) : ''
    const where =
      other || (namespace && namespace !== object.metadata.namespace) ? prose` in namespace ${code(namespace)}` : ''
    const finding: Finding = {
      code: 'missing-reference',
      reason: `${kind} not found`,
      cause: prose`${titleOf(object)} refers to ${kind} ${code(name)}, which does not exist${where}.${didYouMean(near)}${other}${otherRole}`,
      suspects: [suspect],
      wanted: near,
      missing: reference,
      evidence: evidence(`Used as ${role}`, `${kind} ${name}${optional ? ' (optional)' : ''}`),
      next: near
        ? editStep(suspect, object, snapshot, correctTypoText(name, near))
        : listStep(kind.toLowerCase(), namespace, checkNameText(kind)),
    }
    return [{ finding, mayBeMissing: optional === true && !near }]
  })
}

/** Checks whether an object is the cluster's own. Its bindings also name accounts that only some clusters have. */
function isBuiltIn({ metadata: { name, namespace = '', labels } }: ApiObject): boolean {
  return (
    isSystemNamespace(namespace) ||
    /^(system|kubeadm):/.test(name) ||
    labels?.['kubernetes.io/bootstrapping'] !== undefined
  )
}

function isSettled(object: ApiObject): boolean {
  const { ownerReferences, deletionTimestamp } = object.metadata
  if (ownerReferences?.some(({ controller }) => controller) || deletionTimestamp || isBuiltIn(object)) return true
  if (isKind(object, 'Pod')) return object.status?.phase !== 'Running'
  // A bound volume's class need not exist.
  return (
    object.kind.startsWith('PersistentVolume') || (object.kind === 'Job' && !!condition(object, 'Complete', 'True'))
  )
}

/** Reports a selector that matches no pod, while a pod has a similar label. */
function misspelledSelector(object: ApiObject, snapshot: Snapshot): Finding | undefined {
  const query = /^(NetworkPolicy|PodDisruptionBudget)\./.test(typeOf(object)) ? labelQueryOf(object) : undefined
  const pods = query ? snapshot.list('Pod', object.metadata.namespace) : []
  if (!query?.selectors[0] || selectedBy(query.selectors[0], pods).length > 0) return undefined
  const [difference, another] = nearestMiss(query.selectors[0], pods)?.differences ?? []
  if (!difference?.typo || another) return undefined
  const [key, value] = difference.wanted.split('=')
  const field = leavesOf(object.spec, ['spec']).find(
    (leaf) => leaf.path.length === 4 && leaf.path[3] === key && leaf.value === value,
  )
  const suspect = field && fieldOf(object, field.path)
  return {
    code: 'no-matching-pods',
    reason: 'No matching pods',
    cause: prose`${titleOf(object)} selects the label ${code(difference.wanted)}, which no pod has.${didYouMean(difference.found)}`,
    suspects: suspect && [suspect],
    evidence: evidence('Selector', difference.wanted),
    next: editStep(suspect, object, snapshot, 'Correct the selector'),
  }
}

function typoInPod(object: ApiObject, snapshot: Snapshot): Finding | undefined {
  const [pod] = podOf(object) ? snapshot.podsOfWorkload(object) : []
  const typo = pod && mismatchesOf(pod, snapshot).find(({ isTypo }) => isTypo)
  if (!typo) return undefined
  const { reason, cause, suspects, fix } = typo
  const next = editStep(suspects[0], object, snapshot, fix)
  return { code: 'wrong-setting', reason, cause, suspects, evidence: evidence('Pod', pod.metadata.name), next }
}

/** Names the reference behind a finding that names no field, or reports a broken one that nothing is known to need. */
export function withReferences(object: ApiObject, own: RuleResult, { snapshot }: Context): RuleResult {
  if (own && ('origin' in own || own.suspects || own.waitsFor || own.addon || object.kind === 'Pod')) return own
  if (own) {
    const missing =
      own.code === 'missing-reference' &&
      missingUses(object, snapshot).find(({ mayBeMissing }) => !mayBeMissing)?.finding
    if (!missing) return own
    return {
      ...own,
      cause: missing.cause,
      suspects: missing.suspects,
      missing: missing.missing,
      next: missing.next,
      evidence: [...own.evidence, ...missing.evidence],
    }
  }
  // The controller of another kind may yet create what it names, as cert-manager does.
  if (isSettled(object) || !(isKindName(object.kind) || object.kind === 'PodDisruptionBudget')) return undefined
  const found =
    missingUses(object, snapshot).find(({ mayBeMissing }) => !mayBeMissing)?.finding ??
    misspelledSelector(object, snapshot) ??
    typoInPod(object, snapshot)
  if (!found || snapshot.secondsSince(object.metadata.creationTimestamp) < startSeconds) return undefined
  return { ...found, warning: true, isUnused: true }
}
