import type { ComponentProblem } from '../../../preload/contract/component-health.ts'
import type { FailingCall, Overwrite } from '../../../preload/contract/evidence.ts'
import { workloadKey } from '../../api/machinery/workloads.ts'
import { groupOf, keyOf, referenceTo, type ApiObject, gatewayGroup } from '../objects/object.ts'
import { callsOf, explainCall, refusalsOf } from './calls/calls.ts'
import { withComponentCause } from './component-problems.ts'
import type { Context, Diagnosis, Finding, RuleResult } from './diagnosis.ts'
import { pastOf, type Past } from './history/history.ts'
import { revisionsOf, type Revision } from './history/revisions.ts'
import { diagnoseClaim } from './rules/claim.ts'
import { diagnoseLease, diagnoseNode } from './rules/cluster.ts'
import { diagnoseDeletion } from './rules/deletion.ts'
import { diagnoseGateway, diagnoseGatewayClass } from './rules/gateway.ts'
import { diagnoseIngress, diagnoseService } from './rules/network.ts'
import { withWarnings } from './rules/last-error.ts'
import { diagnoseOverwrite } from './rules/overwrite.ts'
import { diagnosePod } from './rules/pod.ts'
import { withCalls } from './rules/pod-calls.ts'
import { withReferences } from './rules/references.ts'
import { withRemedy } from './rules/remedy.ts'
import { isRoute } from '../objects/relations/routes.ts'
import { diagnoseRoute } from './rules/route.ts'
import { diagnoseApiService, diagnoseAutoscaler, diagnoseBudget, diagnoseStatus } from './rules/status.ts'
import { withWait } from './rules/wait.ts'
import { diagnoseWebhooks } from './rules/webhook.ts'
import { diagnoseCronJob, diagnoseJob, diagnoseReplicated } from './rules/workload.ts'
import { lazy } from './lazy.ts'
import { withoutPlaceholder, withPlaceholderMaker } from './placeholders.ts'
import { maskOf, withoutSecrets } from './secret-masking.ts'
import { isKind, type KindName, type Snapshot, type Stored } from './snapshot.ts'
import { withAdmission } from './rules/admission.ts'
import { withRouteCause } from './rules/cni.ts'
import { withInfrastructure } from './rules/infrastructure.ts'
import { isInDeletedNamespace } from './rules/waiting.ts'
import { callingPod } from './calls/call.ts'
import { deviceGroup } from './rules/devices.ts'

const rules: { readonly [K in KindName]?: (object: Stored<K>, context: Context) => RuleResult } = {
  Pod: diagnosePod,
  Node: diagnoseNode,
  Lease: diagnoseLease,
  Service: diagnoseService,
  Ingress: diagnoseIngress,
  PersistentVolumeClaim: diagnoseClaim,
  Deployment: diagnoseReplicated,
  ReplicaSet: diagnoseReplicated,
  StatefulSet: diagnoseReplicated,
  DaemonSet: diagnoseReplicated,
  Job: diagnoseJob,
  CronJob: diagnoseCronJob,
  MutatingWebhookConfiguration: diagnoseWebhooks,
  ValidatingWebhookConfiguration: diagnoseWebhooks,
}

type Rule = (object: ApiObject, context: Context) => RuleResult

const otherRules = new Map<string, Rule>([
  ['/ReplicationController', (controller, context) => diagnoseReplicated(controller as Stored<'ReplicaSet'>, context)],
  ['autoscaling/HorizontalPodAutoscaler', diagnoseAutoscaler],
  ['policy/PodDisruptionBudget', diagnoseBudget],
  ['apiregistration.k8s.io/APIService', diagnoseApiService],
  [`${gatewayGroup}/GatewayClass`, diagnoseGatewayClass],
  [`${gatewayGroup}/Gateway`, diagnoseGateway],
])

interface Engine extends Context {
  readonly explainCall: (call: FailingCall) => Diagnosis | undefined
}

/** Caches a function. A call that leads back to itself gets undefined, such as a scheduler that waits for a scheduler. */
function once<K>(compute: (key: K) => Diagnosis | undefined): (key: K | undefined) => Diagnosis | undefined {
  const results = new Map<K, Diagnosis | undefined>()
  return (key) => {
    if (key === undefined) return undefined
    if (!results.has(key)) results.set(key, undefined).set(key, compute(key))
    return results.get(key)
  }
}

const withOrigin = (origin: ApiObject, result: RuleResult): Diagnosis | undefined => result && { origin, ...result }

function createEngine(snapshot: Snapshot): Engine {
  const engine: Engine = {
    snapshot,
    diagnose: once((object: ApiObject) => {
      const deletion = diagnoseDeletion(object, engine)
      const isGoing = object.metadata.deletionTimestamp !== undefined && !isKind(object, 'Pod')
      if (!deletion && (isGoing || isInDeletedNamespace(object, snapshot)))
        return withOrigin(object, withWait(object, undefined, engine))
      const found = deletion ?? applyRule(object.kind as KindName, object, engine)
      const own = withInfrastructure(object, found, engine)
      const called = isKind(object, 'Pod') ? withAdmission(object, withCalls(object, own, engine), engine) : own
      const result = withWait(object, withRemedy(object, withReferences(object, called, engine), engine), engine)
      const diagnosis =
        result && withComponentCause({ origin: object, ...result }, snapshot.sources.componentProblems())
      return diagnosis && withRefusingRule(diagnosis, engine)
    }),
    explainCall: once((call: FailingCall) => {
      const caller = callingPod(call.caller, snapshot)
      if (caller && isInDeletedNamespace(caller, snapshot)) return undefined
      const judged = withoutPlaceholder(call, snapshot)
      return judged && withRouteCause(judged, explainCall(judged, engine), engine)
    }),
    failingCalls: (pod, matches) =>
      callsOf(pod, snapshot)
        .filter(matches)
        .flatMap((call) => engine.explainCall(call) ?? []),
  }
  return engine
}

/** The machines show that RBAC refuses a component. The objects show which role or binding is at fault. */
function withRefusingRule(diagnosis: Diagnosis, engine: Engine): Diagnosis {
  const { forbiddenUser, instance, effect, cause, call } = diagnosis
  if (forbiddenUser === undefined || call) return diagnosis
  const [refusal] = refusalsOf(forbiddenUser, engine.snapshot).flatMap((each) => engine.explainCall(each) ?? [])
  return refusal ? { ...refusal, instance, effect: effect ?? cause } : diagnosis
}

function isGoneIn(snapshot: Snapshot, { call, origin, isUnused, code }: Diagnosis): boolean {
  const engine = createEngine(snapshot)
  const isOfCall = call && call.failure.type !== 'webhook'
  const left = isOfCall ? engine.explainCall(call) : engine.diagnose(snapshot.find(referenceTo(origin)) ?? undefined)
  return !left || (left.code === 'unexplained' && code !== 'unexplained') || (left.isUnused === true && !isUnused)
}

export interface Diagnoser {
  (object: ApiObject | undefined): Diagnosis | undefined
  /** For a component's problem whose culprit is an object, such as its ConfigMap. */
  readonly ofComponent: (problem: ComponentProblem) => Diagnosis | undefined
  readonly ofCall: (call: FailingCall) => Diagnosis | undefined
  readonly ofOverwrite: (overwrite: Overwrite) => Diagnosis | undefined
  /** Like `ofCall` without the history, which costs far more. */
  readonly causeOfCall: (call: FailingCall) => Diagnosis | undefined
  /** For a finding from elsewhere. The others come masked. */
  readonly masked: <T extends Finding>(finding: T) => T
}

/** The returned function caches its results, so create a new one when the snapshot changes. */
export function createDiagnoser(snapshot: Snapshot): Diagnoser {
  const engine = createEngine(snapshot)
  const pasts = new Map<string, Past>()
  let revisions: readonly Revision[] | undefined
  const allRevisions = (): readonly Revision[] => (revisions ??= revisionsOf(snapshot.sources.writes(), snapshot))
  const mask = lazy(() => maskOf(snapshot))
  const masked = <T extends Finding>(finding: T): T => withoutSecrets(finding, snapshot, mask())
  const withPast = (found: Diagnosis | undefined): Diagnosis | undefined => {
    if (!found || snapshot.sources.hidesDiagnoses()) return undefined
    const diagnosis = withWarnings(found, snapshot)
    const { origin, call, cause } = diagnosis
    // Replicas that fail in the same way have the same history.
    const key = `${call?.id ?? (origin.kind === 'Pod' ? workloadKey(origin.metadata) : keyOf(referenceTo(origin)))} ${cause}`
    if (!pasts.has(key))
      pasts.set(
        key,
        pastOf(
          diagnosis,
          snapshot,
          allRevisions,
          snapshot.memoized((other) => isGoneIn(other, diagnosis)),
        ),
      )
    return masked(withPlaceholderMaker({ ...diagnosis, ...pasts.get(key) }, snapshot))
  }
  return Object.assign(
    once((object: ApiObject) => withPast(engine.diagnose(object))),
    {
      masked,
      ofCall: (call: FailingCall) => withPast(engine.explainCall(call)),
      ofOverwrite(overwrite: Overwrite) {
        const diagnosis = snapshot.sources.hidesDiagnoses() ? undefined : diagnoseOverwrite(overwrite, snapshot)
        // A single edit that was set back broke nothing, so it has no change to blame.
        return diagnosis?.isConflict ? withPast(diagnosis) : diagnosis && masked(diagnosis)
      },
      causeOfCall(call: FailingCall) {
        const diagnosis = snapshot.sources.hidesDiagnoses() ? undefined : engine.explainCall(call)
        return diagnosis && masked(diagnosis)
      },
      ofComponent(problem: ComponentProblem) {
        const target = problem.fault.suspects?.[0]?.target
        const origin = target && 'kind' in target ? snapshot.find(target) : undefined
        return origin ? withPast(withRefusingRule({ ...problem.fault, origin }, engine)) : undefined
      },
    },
  )
}

function applyRule<K extends KindName>(kind: K, object: ApiObject, context: Context): RuleResult {
  if (Object.hasOwn(rules, kind) && isKind(object, kind)) return rules[kind]?.(object, context)
  return (otherRuleFor(object) ?? diagnoseStatus)(object, context)
}

function otherRuleFor(object: ApiObject): Rule | undefined {
  return isRoute(object) ? diagnoseRoute : otherRules.get(`${groupOf(object.apiVersion)}/${object.kind}`)
}

/**
 * False for an object outside `snapshotKinds` that is healthy whatever happens to other objects, and that no rule reads.
 * Such objects, like an autoscaler with new metrics, can change without a new count of the problems.
 */
export function mayMatter(object: ApiObject, diagnose: Context['diagnose']): boolean {
  const isRead = ['ReplicationController', 'PodDisruptionBudget', 'CSINode'].includes(object.kind)
  return isRead || [gatewayGroup, deviceGroup].includes(groupOf(object.apiVersion)) || !!diagnose(object)
}
