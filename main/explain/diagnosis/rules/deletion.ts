import { prose } from '../../../text/marked-text.ts'
import { conditionsOf } from '../../objects/health.ts'
import type { ApiObject } from '../../objects/object.ts'
import {
  causedBy,
  code,
  condition,
  conditionEvidence,
  evidence,
  kubectl,
  type Context,
  type Finding,
  type RuleResult,
} from '../diagnosis.ts'
import { dependenciesOf } from '../../objects/relations/references.ts'
import { isKind, type Snapshot, type Stored } from '../snapshot.ts'
import { titleOf } from '../wording.ts'
import { failureOf } from './failures.ts'
import { lastErrorText } from './last-error.ts'
import { containerInHook } from './waiting.ts'

/** A pod's deletionTimestamp is the end of its grace period. Its kubelet then needs a moment to unmount its volumes. */
const teardownSeconds = 30
/** The namespace controller looks again only after half of the longest grace period. */
const emptyingSeconds = 900

/** Lists the APIs that may block a namespace's deletion, which needs every API to list its objects there. */
function unavailableApis(object: ApiObject, snapshot: Snapshot): readonly ApiObject[] {
  const isWaiting = condition(object, 'NamespaceDeletionDiscoveryFailure', 'True')
  return (isWaiting && snapshot.listOther('apiregistration.k8s.io', 'APIService')) || []
}

function podsDeletedWith(object: ApiObject, snapshot: Snapshot): readonly Stored<'Pod'>[] {
  return object.kind === 'Namespace' ? snapshot.list('Pod', object.metadata.name) : snapshot.podsOfWorkload(object)
}

function stuckPod(
  pod: Stored<'Pod'>,
  common: Pick<Finding, 'code' | 'reason' | 'evidence'>,
  context: Context,
): RuleResult {
  const { snapshot } = context
  const node = snapshot.get('Node', pod.spec?.nodeName ?? '')
  const stopped = node && !condition(node, 'Ready', 'True') && causedBy(context, [node], "The pod's node is not ready.")
  if (stopped) return stopped
  if (snapshot.secondsSince(pod.metadata.deletionTimestamp) < teardownSeconds) return undefined
  const { error } = failureOf({ object: pod, snapshot }, 'teardown') ?? {}
  const hooked = error ? undefined : containerInHook(pod, snapshot)
  if (hooked)
    return {
      ...common,
      cause: prose`The kubelet cannot stop the pod until the ${code('postStart')} hook of container ${code(hooked)} ends.`,
      next: kubectl('get', pod, "Find the hook's command, and end its process with `kubectl exec`", { '-o': 'yaml' }),
    }
  return {
    ...common,
    warning: !error,
    cause: prose`The pod is still terminating, because the kubelet on ${code(pod.spec?.nodeName)} has not finished removing it.${lastErrorText(error)}`,
    checked: ['the pod has no finalizer', "the pod's grace period is over"],
    next: kubectl('describe', pod, "Check the pod's containers and volumes"),
  }
}

export function diagnoseDeletion(object: ApiObject, context: Context): RuleResult {
  const { snapshot } = context
  const {
    name,
    namespace,
    deletionTimestamp,
    finalizers = [],
  } = object.metadata as ApiObject['metadata'] & { finalizers?: string[] }
  // Namespace and foreground deletions wait for pods, whose default grace period is 30 seconds.
  const cascades = object.kind === 'Namespace' || finalizers.includes('foregroundDeletion')
  if (snapshot.secondsSince(deletionTimestamp) < (cascades ? 60 : 10)) return undefined
  const facts = [
    ...evidence('metadata.deletionTimestamp', deletionTimestamp),
    ...evidence('metadata.finalizers', finalizers.join(', ')),
  ]
  const common = { code: 'stuck-deletion' as const, reason: 'Stuck terminating', warning: true, evidence: facts }
  if (finalizers.includes('kubernetes.io/pvc-protection')) {
    const user = snapshot
      .list('Pod', namespace)
      .find((pod) => dependenciesOf(pod).some((each) => each.kind === object.kind && each.name === name))
    if (user?.metadata.deletionTimestamp)
      return causedBy(context, [user], 'The claim cannot be deleted until its pod is gone.')
    if (user)
      return {
        ...common,
        cause: prose`${titleOf(object)} cannot be deleted while pod ${code(user.metadata.name)} uses it.`,
        next: kubectl('describe', object, 'See which pods use the claim, under `Used By`'),
      }
  }
  const pods = cascades ? podsDeletedWith(object, snapshot) : []
  const leaving = pods.filter(({ metadata }) => metadata.deletionTimestamp)
  const blockers = [...leaving, ...unavailableApis(object, snapshot)]
  const inherited = causedBy(context, blockers, prose`${titleOf(object)} cannot be deleted.`)
  // A pod without a finding is within its grace period.
  if (inherited || leaving.length > 0) return inherited
  if (finalizers.length > 0) {
    return {
      ...common,
      cause: prose`${titleOf(object)} cannot be deleted until a controller removes its finalizer ${code(finalizers[0])}.`,
      next: kubectl('edit', object, 'Remove the finalizer only if its cleanup is no longer needed'),
    }
  }
  if (isKind(object, 'Pod')) return stuckPod(object, common, context)
  if (!isKind(object, 'Namespace')) return undefined
  const obstacles = conditionsOf(object).filter(({ status }) => status === 'True')
  const isEmptying = object.spec?.finalizers?.includes('kubernetes')
  const onlyWaits = isEmptying && obstacles.every(({ type }) => type === 'NamespaceContentRemaining')
  if (onlyWaits && snapshot.secondsSince(deletionTimestamp) < emptyingSeconds) return undefined
  return {
    ...common,
    cause: prose`${titleOf(object)} cannot be deleted until Kubernetes confirms that every object in it is gone.${lastErrorText(obstacles[0]?.message)}`,
    evidence: [...facts, ...obstacles.flatMap(conditionEvidence)],
    next: kubectl('describe', object, 'See which resources and finalizers remain'),
  }
}
