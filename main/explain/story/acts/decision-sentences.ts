/** Whole sentences for the commonest decisions. Each says the cause, and then who acts. */
import { capitalized } from '../../../../preload/contract/letter-case.ts'
import type { DecisionValues } from '../../../../preload/contract/topics/decision-values.ts'
import { counted, seconds, sizeText } from '../../../api/client/loop/wording.ts'
import { probeResultText } from '../../../api/machinery/probe-wording.ts'
import { code, prose, type Prose } from '../../../text/marked-text.ts'
import { paragraph } from '../../../text/sentences.ts'
import { holdSentence } from './hold-sentences.ts'
import { timesText } from './phrases.ts'

type ValuesOf<T extends DecisionValues['type']> = Extract<DecisionValues, { readonly type: T }>

function exitSentence({ container, exitCode, isOomKilled, memoryLimit }: ValuesOf<'container-exited'>): Prose {
  const subject = prose`Container ${code(container)}`
  if (isOomKilled && memoryLimit)
    return prose`${subject} used more than its memory limit of ${sizeText(memoryLimit)}, so the kernel killed it (OOMKilled).`
  if (isOomKilled)
    return prose`${subject} used more memory than the node had left, so the kernel killed it (OOMKilled).`
  return prose`${subject} ${exitCode === 0 ? 'finished' : 'failed'} with exit code ${exitCode}.`
}

function containerExited(values: ValuesOf<'container-exited'>): Prose {
  const { restartPolicy, isRestarted } = values
  const rule = restartPolicy
    ? prose`Its ${code('restartPolicy')} is ${code(restartPolicy)}`
    : 'One of its restart rules matches'
  const result = isRestarted ? 'restarts it in the same pod' : 'does not restart it'
  return prose`${exitSentence(values)} ${rule}, so the kubelet ${result}.`
}

function probeKills({ probe, container, failure, threshold }: ValuesOf<'probe-kills'>): Prose {
  const times = threshold > 1 ? `${timesText(threshold)} in a row` : 'once'
  const verdict = probe === 'liveness' ? 'stuck' : 'unable to start'
  return paragraph(
    prose`The ${probe} probe of container ${code(container)} ${probeResultText(failure)}.`,
    prose`It has failed ${times}, which reaches its ${code('failureThreshold')}, so the kubelet treats the container as ${verdict}.`,
  )
}

function rolloutHeld(values: ValuesOf<'rollout-held'>): Prose {
  const { unavailable, kept, minReadySeconds, maxUnavailable, availableMin, maxSurge, podsMax } = values
  const pods = unavailable === 1 ? 'One new pod is' : `${unavailable} new pods are`
  const delay = minReadySeconds > 0 ? prose` (${code('minReadySeconds')} is ${minReadySeconds})` : ''
  return paragraph(
    prose`${pods} not available yet${delay}, so the Deployment controller keeps ${counted(kept, 'old pod')} and waits.`,
    prose`It must keep ${counted(availableMin, 'pod')} available (${code('maxUnavailable')} is ${maxUnavailable}),`,
    prose`and may have only ${podsMax} in total (${code('maxSurge')} is ${maxSurge}).`,
  )
}

function noNodeFits({ pod, obstacles, hasMore, mayPreempt }: ValuesOf<'no-node-fits'>): Prose {
  const sentences: Prose[] = [
    prose`No node fits Pod ${code(pod)}, so the scheduler leaves it Pending.`,
    ...obstacles.map(({ nodes, clause }) => prose`On ${nodes}, ${clause}.`),
  ]
  if (hasMore) sentences.push('The other nodes do not fit for other reasons.')
  if (!mayPreempt)
    sentences.push(
      prose`The pod’s ${code('preemptionPolicy')} is ${code('Never')}, so it cannot make room by evicting others.`,
    )
  return paragraph(...sentences)
}

/** Their first sentence gives only the cause. */
export const twoSentenceDecisions: ReadonlySet<DecisionValues['type']> = new Set([
  'container-exited',
  'readiness-failed',
  'probe-kills',
  'heartbeat-blocked',
  'lease-expired',
])

/** Writes a decision that leaves no write. `actor` is as it stands inside a sentence: "the scheduler on `cp-2`". */
export function decisionSentence(values: DecisionValues, actor: Prose): Prose {
  switch (values.type) {
    case 'container-exited':
      return containerExited(values)
    case 'readiness-pending':
      return prose`The readiness probe of container ${code(values.container)} has not passed yet, so the kubelet waits before it reports the pod as Ready.`
    case 'readiness-failed':
      return prose`The readiness probe of container ${code(values.container)} ${probeResultText(values.failure)}. The kubelet does not restart the container, but it does not report the pod as Ready either.`
    case 'probe-kills':
      return probeKills(values)
    case 'heartbeat-blocked':
      return prose`${capitalized(actor)} cannot get its heartbeat through to the API server. It keeps running the pods that it already has.`
    case 'taint-tolerated':
      return prose`Pod ${code(values.pod)} tolerates the taint ${code(values.taint)} on ${code(values.node)} for ${seconds(values.toleratedMs)} (${code('tolerationSeconds')}), so ${actor} waits that long before it evicts the pod.`
    case 'lease-expired':
      return prose`The old leader${values.holder ? prose` on ${code(values.holder)}` : ''} did not renew Lease ${code(values.lease)} for ${values.durationMs / 1000} s. The Lease has expired, so ${actor} takes it and becomes the leader.`
    case 'rollout-held':
      return rolloutHeld(values)
    case 'no-node-fits':
      return noNodeFits(values)
    default:
      return holdSentence(values)
  }
}
