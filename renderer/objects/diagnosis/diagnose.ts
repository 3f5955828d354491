import { groupOf, type ApiObject, gatewayGroup } from '../../shared/api/object.ts'
import { withComponentCause } from './component-problems.ts'
import type { Context, Diagnosis, RuleResult } from './diagnosis.ts'
import { diagnoseClaim } from './rules/claim.ts'
import { diagnoseLease, diagnoseNode } from './rules/cluster.ts'
import { diagnoseDeletion } from './rules/deletion.ts'
import { diagnoseGateway, diagnoseGatewayClass } from './rules/gateway.ts'
import { diagnoseIngress, diagnoseService } from './rules/network.ts'
import { diagnosePod } from './rules/pod.ts'
import { diagnoseRoute, isRoute } from './rules/route.ts'
import { diagnoseApiService, diagnoseAutoscaler, diagnoseBudget, diagnoseStatus } from './rules/status.ts'
import { withWait } from './rules/wait.ts'
import { diagnoseCronJob, diagnoseJob, diagnoseReplicated } from './rules/workload.ts'
import { isKind, type KindName, type Snapshot, type Stored } from './snapshot.ts'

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

/** The returned function caches its results, so create a new one when the snapshot changes. */
export function createDiagnoser(snapshot: Snapshot): Context['diagnose'] {
  const results = new Map<ApiObject, Diagnosis | undefined>()
  const context = { snapshot, diagnose }
  function diagnose(object: ApiObject | undefined): Diagnosis | undefined {
    if (!object) return undefined
    if (!results.has(object)) {
      // Breaks cycles, such as a scheduler whose own pod waits for a scheduler.
      results.set(object, undefined)
      const own = diagnoseDeletion(object, context) ?? applyRule(object.kind as KindName, object, context)
      const result = withWait(object, own, context)
      results.set(
        object,
        result && withComponentCause({ origin: object, ...result }, snapshot.sources.componentProblems()),
      )
    }
    return results.get(object)
  }
  return diagnose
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
  return groupOf(object.apiVersion) === gatewayGroup || object.kind === 'ReplicationController' || !!diagnose(object)
}
