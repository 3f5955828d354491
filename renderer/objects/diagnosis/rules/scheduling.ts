import {
  causedBy,
  code,
  condition,
  conditionEvidence,
  evidence,
  kubectl,
  labelText,
  listStep,
  type Context,
  type NextStep,
  type RuleResult,
} from '../diagnosis.ts'
import type { Stored } from '../snapshot.ts'

const alternatives = new Intl.ListFormat('en', { type: 'disjunction' })
const nodeLabels = listStep('nodes', '', 'Compare with the labels of the nodes', { '--show-labels': true })
const placement = listStep('pods', '', 'See where the other pods run', { '-A': true, '-o': 'wide' })
const taints = listStep('nodes', '', 'List the taints', {
  '-o': 'custom-columns=NAME:.metadata.name,TAINTS:.spec.taints',
})

/** Later filters first: the nodes that reached them came closest to fitting. */
const filters: readonly (readonly [RegExp, string, NextStep])[] = [
  [/pod affinity|anti-affinity/, 'its pod affinity or anti-affinity rules', placement],
  [/topology spread/, 'its topology spread constraints', placement],
  [/volume|PersistentVolume/, 'its volumes', listStep('pv,pvc', '', 'Compare volumes and claims', { '-A': true })],
  [
    /Insufficient ([\w./-]*\w)/,
    'its `$1` request',
    { purpose: 'Compare with the allocated resources of each node', command: 'kubectl describe nodes' },
  ],
  [/Too many pods/, 'the pod limit', placement],
  [/free ports/, 'its host port', placement],
  [/node affinity\/selector/, 'its node selector or affinity', nodeLabels],
  [/were unschedulable/, 'a cordon', listStep('nodes', '', 'Look for SchedulingDisabled')],
  [/untolerated taint/, 'a taint that it does not tolerate', taints],
]

/** Diagnoses an unscheduled pod. */
export function diagnoseScheduling(pod: Stored<'Pod'>, context: Context): RuleResult {
  const {
    schedulingGates: [gate] = [],
    schedulerName = 'default-scheduler',
    nodeSelector,
    containers = [],
  } = pod.spec ?? {}
  const unscheduled = condition(pod, 'PodScheduled', 'False')
  if (gate) {
    return {
      reason: 'SchedulingGated',
      warning: true,
      cause: `The scheduler ignores the pod until scheduling gate ${code(gate.name)} is removed.`,
      evidence: evidence('spec.schedulingGates', gate.name),
      next: kubectl('edit', pod, 'Remove the gate when the pod may run'),
    }
  }
  if (unscheduled?.reason === 'SchedulerError') {
    if (context.snapshot.secondsSince(pod.metadata.creationTimestamp) < 15) return undefined
    return {
      reason: unscheduled.reason,
      cause: 'A scheduler plugin failed while placing the pod.',
      evidence: conditionEvidence(unscheduled),
      next: kubectl('describe', pod, "Read the scheduler's events"),
    }
  }
  if (unscheduled) {
    const results = (unscheduled.message ?? '').split('preemption:')[0]!
    // The first attempts often fail while a volume is being provisioned.
    if (/volume/i.test(results) && context.snapshot.secondsSince(pod.metadata.creationTimestamp) < 15) return undefined
    const failed = filters.flatMap(([pattern, text, next]) => {
      const match = pattern.exec(results)
      return match ? [{ text: text.replace('$1', match[1] ?? ''), next }] : []
    })
    const why = alternatives.format(failed.map(({ text }) => text))
    const requests = containers.map(({ resources }) => labelText(resources?.requests)).filter(Boolean)
    return {
      reason: 'Unschedulable',
      cause: `No node fits the pod${why ? `: each is ruled out by ${why}` : ''}.`,
      evidence: [
        ...conditionEvidence(unscheduled),
        ...evidence('spec.nodeSelector', labelText(nodeSelector)),
        ...evidence('Requests', results.includes('Insufficient') ? requests.join('; ') : ''),
      ],
      next: failed[0]?.next ?? kubectl('describe', pod, "Read the scheduler's events"),
    }
  }
  if (schedulerName === 'default-scheduler') {
    const lease = context.snapshot.get('Lease', 'kube-scheduler', 'kube-system')
    const stopped = causedBy(context, [lease], 'The pod has not been assigned to a node.')
    if (stopped) return stopped
  }
  if (context.snapshot.secondsSince(pod.metadata.creationTimestamp) < 30) return undefined
  // A cluster that is being built by hand has no system pods, and may not have come to the scheduler yet.
  const isUnbuilt =
    context.snapshot.lacks('Lease', 'kube-scheduler', 'kube-system') &&
    context.snapshot.list('Lease', 'kube-system').length > 0 &&
    context.snapshot.list('Pod', 'kube-system').length === 0
  return {
    ...(isUnbuilt && { warning: true }),
    reason: 'Not scheduled',
    cause: `No scheduler named ${code(schedulerName)} has tried to place the pod.`,
    evidence: evidence('spec.schedulerName', schedulerName),
    next: listStep(isUnbuilt ? 'leases' : 'pods', 'kube-system', 'Check that this scheduler runs'),
  }
}
