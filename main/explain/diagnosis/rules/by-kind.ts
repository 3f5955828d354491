/** Chooses the rule for an object's kind. */
import { gatewayGroup, groupOf, type ApiObject } from '../../objects/object.ts'
import { isRoute } from '../../objects/relations/routes.ts'
import type { Context, RuleResult } from '../diagnosis.ts'
import { isKind, type KindName, type Stored } from '../snapshot.ts'
import { diagnoseClaim } from './claim.ts'
import { diagnoseLease, diagnoseNode } from './cluster.ts'
import { diagnoseGateway, diagnoseGatewayClass } from './gateway.ts'
import { diagnoseIngress } from './ingress.ts'
import { diagnosePod } from './pod.ts'
import { diagnoseRoute } from './route.ts'
import { diagnoseService } from './service.ts'
import { diagnoseApiService, diagnoseAutoscaler, diagnoseBudget, diagnoseStatus } from './status.ts'
import { diagnoseWebhooks } from './webhook.ts'
import { diagnoseCronJob } from './cron-job.ts'
import { diagnoseJob, diagnoseReplicated } from './workload.ts'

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

function applyRule<K extends KindName>(kind: K, object: ApiObject, context: Context): RuleResult {
  if (Object.hasOwn(rules, kind) && isKind(object, kind)) return rules[kind]?.(object, context)
  return (otherRuleFor(object) ?? diagnoseStatus)(object, context)
}

function otherRuleFor(object: ApiObject): Rule | undefined {
  return isRoute(object) ? diagnoseRoute : otherRules.get(`${groupOf(object.apiVersion)}/${object.kind}`)
}

export function diagnoseByKind(object: ApiObject, context: Context): RuleResult {
  return applyRule(object.kind as KindName, object, context)
}
