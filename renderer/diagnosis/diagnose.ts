import type { ApiObject } from '../api/object.ts'
import {
  code,
  condition,
  conditionEvidence,
  kubectl,
  type Context,
  type Diagnosis,
  type RuleResult,
} from './diagnosis.ts'
import { diagnoseClaim } from './rules/claim.ts'
import { diagnoseLease, diagnoseNode } from './rules/cluster.ts'
import { diagnoseDeletion } from './rules/deletion.ts'
import { diagnoseIngress, diagnoseService } from './rules/network.ts'
import { diagnosePod } from './rules/pod.ts'
import { diagnoseHttpRoute, isHttpRoute } from './rules/route.ts'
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

/** The returned function caches its results, so create a new one when the snapshot changes. */
export function createDiagnoser(snapshot: Snapshot): Context['diagnose'] {
  const results = new Map<ApiObject, Diagnosis | undefined>()
  const context = { snapshot, diagnose }
  function diagnose(object: ApiObject | undefined): Diagnosis | undefined {
    if (!object) return undefined
    if (!results.has(object)) {
      // Breaks cycles, such as a scheduler whose own pod waits for a scheduler.
      results.set(object, undefined)
      const result = diagnoseDeletion(object, context) ?? applyRule(object.kind as KindName, object, context)
      results.set(object, result && { origin: object, ...result })
    }
    return results.get(object)
  }
  return diagnose
}

function applyRule<K extends KindName>(kind: K, object: ApiObject, context: Context): RuleResult {
  if (Object.hasOwn(rules, kind) && isKind(object, kind)) return rules[kind]?.(object, context)
  if (isHttpRoute(object)) return diagnoseHttpRoute(object, context)
  const [failing] = ['Ready', 'Available', 'AbleToScale', 'ScalingActive'].flatMap(
    (type) => condition(object, type, 'False') ?? [],
  )
  return (
    failing && {
      reason: failing.reason ?? `Not ${failing.type}`,
      warning: true,
      cause: `The controller of this ${object.kind} reports ${code(`${failing.type}=False`)}.`,
      evidence: conditionEvidence(failing),
      next: kubectl('describe', object, 'Read its status and events'),
    }
  )
}
