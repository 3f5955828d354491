import type { FailingCall } from '../../../preload/contract/evidence.ts'
import type { Evidence, Finding, LogSource, NextStep } from '../../../preload/contract/finding.ts'
import { conditionsOf } from '../objects/health.ts'
import { typeWord } from '../objects/change-commands.ts'
import type { ApiObject } from '../objects/object.ts'
import { buildCommand, type Flags } from '../../text/build-command.ts'
import type { Snapshot, Stored } from './snapshot.ts'
import { cutShort } from '../../text/cut.ts'
import { code, prose, type Prose } from '../../text/marked-text.ts'
import type { Assumption } from '../../api/machinery/assumption.ts'

export type { Evidence, Finding, LogSource, NextStep }

export interface Diagnosis extends Finding {
  /** The object on which the cause was found. The culprit is the first suspect, if there is one. */
  readonly origin: ApiObject
  /** The effect on the diagnosed object, when that object is not the origin. Problems shows it away from that object. */
  readonly effect?: Prose | undefined
  /** The effect is that a workload's controller cannot go on, which says more than a count of its replicas. */
  readonly blocksController?: boolean | undefined
  /** From a call's rule: the fault is not the caller's, so it is an error even if only a user's command met it. */
  readonly failsAnyCaller?: boolean | undefined
  /** Why it is only a warning. */
  readonly assumption?: Assumption | undefined
}

export type RuleResult = Finding | Diagnosis | undefined

export interface Context {
  readonly snapshot: Snapshot
  readonly diagnose: (object: ApiObject | undefined) => Diagnosis | undefined
  readonly explainCall: (call: FailingCall) => Diagnosis | undefined
  /** The causes of those calls of a pod that `matches`. */
  readonly failingCalls: (pod: Stored<'Pod'>, matches: (call: FailingCall) => boolean) => Diagnosis[]
}

/** Attributes an effect to the first unhealthy object among the suspects, preferring errors to warnings. */
export function causedBy(
  context: Context,
  suspects: readonly (ApiObject | undefined)[],
  effect: Prose,
): Diagnosis | undefined {
  const all = suspects.flatMap((suspect) => context.diagnose(suspect) ?? [])
  const root = all.find(({ warning }) => !warning) ?? all[0]
  return root && { ...root, effect }
}

export { code }

const evidenceLengthMax = 600

export function evidence(source: string, value: string | number | undefined): Evidence[] {
  const text = String(value ?? '').trim()
  return text ? [{ source, text: text.length > evidenceLengthMax ? `${text.slice(0, evidenceLengthMax)}…` : text }] : []
}

/** Quotes a message about a failure. */
export const reportEvidence: typeof evidence = (source, value) =>
  evidence(source, value).map((each) => ({ ...each, isReport: true }))

export function eventEvidence(event: Stored<'Event'> | undefined): Evidence[] {
  return reportEvidence(`Event ${event?.reason}`, event?.message)
}

type Condition = ReturnType<typeof conditionsOf>[number]

export function condition(object: ApiObject, type: string, status: string): Condition | undefined {
  return conditionsOf(object).find((each) => each.type === type && each.status === status)
}

export function conditionEvidence(found: Condition | undefined): Evidence[] {
  return reportEvidence(`Condition ${found?.type}=${found?.status}`, found?.message || found?.reason)
}

/** Kubernetes' reasons that say that a reference is broken, without saying which. */
const unresolvedReasons = /(NotFound|^FailedGetScale|^InvalidCertificateRef)$/

/** The code and the label for what a condition reports. */
export function reportedBy(
  { reason }: { readonly reason?: string | undefined } = {},
  fallback: string,
): Pick<Finding, 'code' | 'reason'> {
  return { code: unresolvedReasons.test(reason ?? '') ? 'missing-reference' : 'reported', reason: reason ?? fallback }
}

const messageLengthMax = 200

/** Kubernetes' own words, for a reason that no rule knows. It ends a sentence: `The Job failed${reportText(…)}`. */
export function reportText({
  reason,
  message,
}: { readonly reason?: string | undefined; readonly message?: string | undefined } = {}): Prose {
  const text = (message ?? '').trim()
  const words = cutShort(text, messageLengthMax)
  return prose`${reason ? prose` (${code(reason)})` : ''}${words && prose`: ${code(words)}`}.`
}

export function labelText(labels: Readonly<Record<string, unknown>> | undefined): string {
  return Object.entries(labels ?? {})
    .map((pair) => pair.join('='))
    .join(', ')
}

const stepTypes = {
  describe: undefined,
  get: undefined,
  edit: 'edit',
  delete: 'repair',
  patch: 'repair',
  'rollout resume': 'repair',
  scale: 'repair',
} as const

export function kubectl(verb: keyof typeof stepTypes, object: ApiObject, purpose: Prose, flags: Flags = {}): NextStep {
  const type = object.kind === 'PersistentVolumeClaim' ? 'pvc' : typeWord(object)
  const { name, namespace } = object.metadata
  const command = buildCommand(`kubectl ${verb}`, [type, name], { '-n': namespace, ...flags })
  return { type: stepTypes[verb], purpose, command }
}

export function listStep(type: string, namespace: string | undefined, purpose: Prose, flags: Flags = {}): NextStep {
  return { purpose, command: buildCommand('kubectl get', [type], { '-n': namespace, ...flags }) }
}
