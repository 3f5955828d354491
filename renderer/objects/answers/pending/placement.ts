import type { Pod } from '../../../../main/api/generated/types.ts'
import { choiceReason, victimsText } from '../../../../main/api/machinery/decision-reason.ts'
import { blockingInit, isMirrorPod, schedulingFailure } from '../../../../main/api/machinery/pod.ts'
import { filterResults } from '../../../../main/api/machinery/scheduler-message.ts'
import type { Decision, PodTrial } from '../../../../preload/contract/topics/scheduler.ts'
import { outcomeText } from '../../../dashboards/scheduler/scheduler-views.ts'
import type { Diagnosis } from '../../../../main/explain/diagnosis/diagnosis.ts'
import { valueAt } from '../../../../main/explain/objects/field-path.ts'
import { clockText } from '../../../../main/text/time.ts'
import { unmarked } from '../../../../main/text/marked-text.ts'
import { failureText, nodeCandidates, pastCandidates, recordedResults } from '../../candidates/pod-nodes.ts'
import type { Selection } from '../../candidates/selection.ts'

/** What the scheduler says of a pod: its last recorded attempt, and a trial on the present cluster. */
export interface Evidence {
  readonly decision: Decision | undefined
  readonly trial: PodTrial | undefined
  /** The earlier attempt in which it preempted other pods. */
  readonly preemption?: Decision | undefined
}

/** `decisions` are newest first. */
export const preemptionOf = (decisions: readonly Decision[], uid: string | undefined): Decision | undefined =>
  decisions.find((each) => each.uid === uid && victimsText(each) !== undefined)

const noun = 'Node'
const presentNote = 'The scheduler’s filters judged the nodes as they are now. They count requests, not usage.'
const recordedNote = ({ time }: Decision): string => `The figures are from the attempt at ${clockText(time)}.`

/** The message of the scheduler's last failed attempt, from the pod's status. */
export function refusalOf(pod: Pod): string {
  return schedulingFailure(pod)?.message ?? ''
}

/** The nodes for a pod that has none. Only `finding` says why none fits. */
export function whyPending(pod: Pod, evidence: Evidence, finding?: Diagnosis): Selection {
  const state = pendingState(pod, evidence)
  if (!finding || state.mark === undefined) return state
  return { ...state, finding, verdict: state.mark === 'failed' ? '' : state.verdict }
}

function pendingState(pod: Pod, { decision, trial }: Evidence): Selection {
  const { spec, status } = pod
  const only = (verdict: string): Selection => ({ verdict, mark: 'pending', noun, candidates: [] })
  if (spec?.nodeName)
    return { ...only(assignedText(pod, spec.nodeName)), ...(status?.phase !== 'Pending' && { mark: undefined }) }
  const gates = spec?.schedulingGates?.map(({ name }) => name) ?? []
  if (gates.length > 0)
    return only(`The scheduler skips it until its scheduling gates are removed: ${gates.join(', ')}.`)
  if (decision && decision.outcome !== 'unschedulable') return only(outcomeText(decision))
  const refusal = refusalOf(pod)
  const results = trial ?? (decision && recordedResults(decision))
  const table = {
    noun,
    candidates: results ? nodeCandidates(results, 'Best') : [],
    note: trial ? presentNote : decision && recordedNote(decision),
  }
  if (status?.nominatedNodeName && refusal) {
    const verdict = `The pod is nominated for ${status.nominatedNodeName}, and waits for the preempted pods there to end.`
    return { ...table, verdict, mark: 'pending' }
  }
  if (trial?.refusal) return { ...only(`No node can be considered: ${trial.refusal}.`), mark: 'failed' }
  if (trial?.node)
    return {
      ...table,
      verdict: `The pod fits on ${trial.node} now, and waits for the scheduler’s next attempt.`,
      mark: 'pending',
    }
  if (trial?.nodes.length) return { ...table, verdict: 'It fits on no node.', mark: 'failed' }
  const message = decision?.message ?? refusal
  if (message) return { ...table, verdict: `At the last attempt, ${filterResults(message)}.`, mark: 'failed' }
  return only(`No scheduler named ${spec?.schedulerName ?? 'default-scheduler'} has reported on it yet.`)
}

function assignedText(pod: Pod, node: string): string {
  if (pod.status?.phase !== 'Pending') return `It is no longer Pending. It was assigned to ${node}.`
  const blocked = blockingInit(pod) ?? pod.status.containerStatuses?.find(({ state }) => state?.waiting)
  const wait = blocked
    ? `container ${blocked.name} (${blocked.state?.waiting?.reason ?? 'not finished'})`
    : 'its kubelet'
  return `The pod is already assigned to ${node}, and waits for ${wait}.`
}

export function retryText(retry: PodTrial['retry']): string | undefined {
  if (!retry) return undefined
  if (retry.queue === 'active') return 'It is in the active queue, and is tried when the scheduler gets to it.'
  if (retry.queue === 'backoff') return `The scheduler tries again when its backoff ends, by ${clockText(retry.at)}.`
  return `The scheduler tries again after any change that may help, and otherwise at ${clockText(retry.at)}.`
}

/** A Binding leaves no entry in managedFields, so a manager of nodeName created the pod with it. */
function originText({ metadata: { managedFields } }: Pod, node: string): string {
  if (!managedFields?.length) return `It is on ${node}. Whether the scheduler chose that is not known.`
  const setter = managedFields.find(({ fieldsV1 }) => valueAt(fieldsV1, 'f:spec.f:nodeName'))
  return setter
    ? `It bypassed the scheduler: ${setter.manager} created it with spec.nodeName set to ${node}.`
    : `It was bound to ${node}, but no record of that choice is kept.`
}

/** The nodes for a pod that has one. */
export function whyThisNode(pod: Pod, { decision, trial, preemption }: Evidence): Selection {
  const node = pod.spec?.nodeName ?? ''
  if (isMirrorPod(pod)) {
    const verdict = `It is a static pod: the kubelet of ${node} runs it from a file, without the scheduler.`
    return { verdict, noun, candidates: [] }
  }
  if (decision?.node === node)
    return {
      verdict: `The scheduler chose ${node} at ${clockText(decision.time)}: ${choiceReason(decision)}.${preemptionText(preemption)}`,
      mark: 'running',
      noun,
      candidates: pastCandidates(decision),
      note: `${recordedNote(decision)}${unlistedText(decision)} The scheduler never moves a pod.`,
    }
  const own = trial?.nodes.find((each) => each.node === node)
  const present = trial && own ? presentText(trial, own) : ''
  return {
    verdict: `${originText(pod, node)}${present}`,
    noun,
    candidates: trial ? nodeCandidates(trial, 'Best now') : [],
    note: trial && 'The table shows what the scheduler would do if the pod were new. It never moves a pod.',
  }
}

function preemptionText(decision: Decision | undefined): string {
  return decision
    ? ` To make room on ${decision.nominatedNode}, it preempted ${unmarked(victimsText(decision) ?? '')}.`
    : ''
}

function unlistedText({ nodeCount, scored, rejected }: Decision): string {
  const count = nodeCount - scored.length - rejected.length
  return count > 0 ? ` Of ${nodeCount} nodes, it skipped or did not record ${count}.` : ''
}

function presentText(trial: PodTrial, own: PodTrial['nodes'][number]): string {
  if (own.score === undefined) return ` The filters would reject that node now: ${failureText(own, trial.requests)}.`
  const isBest = trial.nodes.every(({ score = 0 }) => score <= (own.score ?? 0))
  return isBest ? ' No node would score higher now.' : ` The scheduler would now choose ${trial.node}.`
}
