import type { Node, Pod } from '../../../../main/api/generated/types.ts'
import { covers } from '../../../../main/api/kinds/policy/eviction-budget.ts'
import { drainFlags } from '../../../../main/api/machinery/drain-filters.ts'
import { rejectedNodes } from '../../../../main/api/machinery/node-fit.ts'
import { isPodActive, isPodReady, isPodTerminal } from '../../../../main/api/machinery/pod.ts'
import type { PodTrial } from '../../../../preload/contract/topics/scheduler.ts'
import { listText } from '../../../dashboards/picture/words.ts'
import { nameKey, referenceTo, type ApiObject } from '../../../../main/explain/objects/object.ts'
import { buildCommand } from '../../../../main/text/build-command.ts'
import { counted } from '../../../../main/text/number.ts'
import { clockText } from '../../../../main/text/time.ts'
import type { Candidate } from '../../candidates/candidate.ts'
import { ambiguityText, neverAllows, standingText, type Budget } from '../../candidates/eviction.ts'
import { failureText } from '../../candidates/pod-nodes.ts'
import type { Selection } from '../../candidates/selection.ts'
import type { ObjectReader } from '../../../../main/explain/objects/relations/object-reader.ts'
import { pacesOf, type DrainedPod, type Hold, type Pace } from './plan.ts'

/** In the order of the table: what stops the drain, what it costs, and the rest. */
const fates = {
  blocked: ['held', 'Blocked'],
  stuck: ['held', 'Stays Terminating'],
  stalls: ['held', 'Some blocked'],
  'may-stall': ['held', 'May be blocked'],
  lost: ['held', 'Lost'],
  homeless: ['held', 'No room'],
  returns: ['held', 'Comes back'],
  replaced: ['chosen', 'Replaced'],
  removed: ['chosen', 'Removed'],
  skipped: ['rejected', 'Skipped'],
} as const

const harmful: readonly Fate[] = ['blocked', 'stuck', 'stalls', 'lost']

export type Fate = keyof typeof fates

export interface DrainCandidate extends Candidate {
  readonly fate: Fate
}

export interface Drain extends Selection {
  readonly candidates: readonly DrainCandidate[]
  readonly command: string
  readonly finishes: 'yes' | 'maybe' | 'no'
}

interface Step extends Pick<Candidate, 'reason' | 'responsible'> {
  readonly fate: Fate
  /** For the verdict, as in "because …". */
  readonly cause?: string
}

/** What `kubectl drain`, with the flags that it needs, would do to each pod of a node. */
export function describeDrain(
  node: ApiObject & Node,
  pods: readonly DrainedPod[],
  allTrials: readonly PodTrial[],
  reader: ObjectReader,
): Drain {
  const trials = new Map(allTrials.map((trial) => [trial.pod, trial]))
  const paces = pacesOf(pods, trials)
  const order = Object.keys(fates)
  const steps = pods
    .map((each) => ({ ...each, ...stepOf(each, trials.get(nameKey(each.pod)), paces.get(each), reader) }))
    .sort((a, b) => order.indexOf(a.fate) - order.indexOf(b.fate))
  const flags = drainFlags.filter((flag) => pods.some((each) => each.flags.includes(flag)))
  return {
    ...verdictOf(node, steps),
    noun: 'Pod',
    candidates: steps.map(({ pod, fate, reason, responsible, flags: needed }) => ({
      reference: referenceTo(pod),
      fate,
      outcome: fates[fate][0],
      mark: harmful.includes(fate) ? 'failed' : undefined,
      result: fates[fate][1],
      reason: [reason, ...needed.map((flag) => flagTexts[flag])].join(' '),
      responsible,
    })),
    command: buildCommand(
      'kubectl drain',
      [node.metadata.name],
      Object.fromEntries(flags.map((flag) => [`--${flag}`, true])),
    ),
    note: `${flags.length > 0 ? 'Without one of these flags, drain cordons the node and evicts nothing. ' : ''}A pod never moves: its controller creates a new one, whose node may differ from this forecast.`,
  }
}

const flagTexts = {
  'ignore-daemonsets': 'Needs --ignore-daemonsets.',
  'delete-emptydir-data': 'Its emptyDir data is lost: needs --delete-emptydir-data.',
  force: 'Needs --force.',
}

function verdictOf({ metadata, spec }: Node, steps: readonly Step[]): Pick<Drain, 'verdict' | 'mark' | 'finishes'> {
  const count = (...wanted: Fate[]): number => steps.filter(({ fate }) => wanted.includes(fate)).length
  const [first] = steps
  const cordoned = spec?.unschedulable ? `${metadata.name} is cordoned. ` : ''
  if (first?.cause) {
    const finishes = first.fate === 'may-stall' ? 'maybe' : 'no'
    const outlook = finishes === 'maybe' ? 'may not finish' : 'cannot finish as things are'
    return { verdict: `${cordoned}A drain ${outlook}: ${first.cause}.`, mark: 'failed', finishes }
  }
  const evicted = steps.length - count('skipped')
  if (evicted === 0) return { verdict: `${cordoned}A drain has nothing to evict.`, mark: 'completed', finishes: 'yes' }
  const costs = [
    count('lost') > 0 && `${count('lost')} would be lost for good`,
    count('homeless') > 0 && `${counted(count('homeless'), 'replacement')} would fit on no node`,
    count('returns') > 0 && `${count('returns')} would come back to this node`,
  ].filter((each) => each !== false)
  const cost = costs.length > 0 ? ` But ${listText(costs)}.` : ''
  return {
    verdict: `${cordoned}A drain would evict ${counted(evicted, 'pod')}, and finish.${cost}`,
    mark: cost ? 'pending' : 'running',
    finishes: 'yes',
  }
}

function stepOf(drained: DrainedPod, trial: PodTrial | undefined, pace: Pace | undefined, reader: ObjectReader): Step {
  const { pod, decision, eviction, hold } = drained
  if (decision.filter === 'mirror') return { fate: 'skipped', reason: 'It is a static pod, which the API cannot stop.' }
  if (decision.action === 'skip')
    return { fate: 'skipped', reason: 'Its DaemonSet ignores the cordon, so drain leaves it running.' }
  const [budget] = eviction.budgets
  const responsible = budget && referenceTo(budget)
  if (eviction.result === 'ambiguous') {
    const cause = `more than one disruption budget selects ${pod.metadata.name}`
    return { fate: 'blocked', reason: ambiguityText(eviction), responsible, cause }
  }
  if (budget && eviction.result === 'refused') {
    const cause = `disruption budget ${budget.metadata.name} ${standingText(budget)}`
    return { fate: 'blocked', reason: `The ${cause}. ${unblockText(pod, budget, reader)}`, responsible, cause }
  }
  const after = afterEviction(drained, trial)
  if (budget && (pace === 'stalls' || pace === 'may-stall')) {
    const allowed = counted(budget.status?.disruptionsAllowed ?? 0, 'eviction')
    const cause = `disruption budget ${budget.metadata.name} allows ${allowed}, and more only when replacements are Ready`
    return { fate: pace, reason: `The ${cause}. ${after.reason}`, responsible, cause }
  }
  if (hold) return heldStep(pod, hold)
  if (!budget || pace !== 'in-turn') return after
  const turn = `Budget ${budget.metadata.name} lets ${budget.status?.disruptionsAllowed} go at a time, and the rest wait for Ready replacements.`
  return { ...after, reason: `${after.reason} ${turn}`, responsible }
}

/** What would end a budget's refusal. */
function unblockText(pod: Pod, budget: Budget, reader: ObjectReader): string {
  if (!isPodReady(pod)) return 'This pod is not Ready, so unhealthyPodEvictionPolicy: AlwaysAllow would let it go.'
  if (neverAllows(budget)) return 'Drain retries every 5 s, until there are more replicas or the budget is looser.'
  const unready = ((reader.listOf('Pod', pod.metadata.namespace) ?? []) as readonly Pod[]).find(
    (each) => isPodActive(each) && !isPodReady(each) && covers(budget, each),
  )
  if (!unready) return 'Drain retries every 5 s.'
  return `Drain retries every 5 s, while ${unready.metadata.name} ${unready.spec?.nodeName ? 'is not Ready' : 'has no node'}.`
}

function heldStep({ metadata }: Pod, hold: Hold): Step {
  const why =
    hold === 'node'
      ? 'its kubelet does not respond, and so cannot confirm that it has stopped'
      : `the finalizer ${hold.finalizers.join(' and ')} must be removed first`
  const state = metadata.deletionTimestamp ? 'stays' : 'would stay'
  return {
    fate: 'stuck',
    reason: `Drain waits until it is gone, but ${why}. --skip-wait-for-delete-timeout ends the wait.`,
    cause: `${metadata.name} ${state} Terminating, because ${why}`,
  }
}

function afterEviction({ pod, replacement, controller }: DrainedPod, trial: PodTrial | undefined): Step {
  const owner = `${controller?.kind} ${controller?.name}`
  const { deletionTimestamp } = pod.metadata
  switch (replacement) {
    case 'unneeded':
      if (isPodTerminal(pod) || !deletionTimestamp)
        return { fate: 'removed', reason: 'It has finished, and is deleted with its logs.' }
      return {
        fate: 'removed',
        reason: `It is Terminating, and its grace period ends at ${clockText(Date.parse(deletionTimestamp))}.`,
      }
    case 'none':
      return {
        fate: 'lost',
        reason: `${controller ? `${owner} is gone` : 'It has no controller'}, so nothing replaces it.`,
      }
    case 'job-fails':
      return {
        fate: 'lost',
        reason: `It counts as a failure, which exceeds the backoffLimit of ${owner}.`,
        responsible: controller,
      }
    case 'pinned':
      return {
        fate: 'returns',
        reason: `The template of ${owner} sets nodeName, which bypasses the cordon.`,
        responsible: controller,
      }
    case 'unknown':
      return { fate: 'removed', reason: `It is up to ${owner} to replace it.`, responsible: controller }
    case 'scheduled':
      return placedStep(pod, trial)
  }
}

function placedStep({ spec }: Pod, trial: PodTrial | undefined): Step {
  if (!trial)
    return { fate: 'replaced', reason: 'Its controller creates a replacement. Whether that fits is not known.' }
  if (trial.node === spec?.nodeName)
    return { fate: 'returns', reason: 'Its replacement tolerates the cordon, and this node suits it best.' }
  if (trial.node) return { fate: 'replaced', reason: `Its replacement fits on ${trial.node}.` }
  const [nearest] = rejectedNodes(
    trial.nodes.filter(({ node }) => node !== spec?.nodeName),
    trial.requests,
  )
  const why = nearest ? ` (${nearest.node}: ${failureText(nearest, trial.requests)})` : ''
  const preempts = (spec?.priority ?? 0) > 0 ? ', unless it can preempt' : ''
  return {
    fate: 'homeless',
    reason: `Its replacement stays Pending${preempts}: ${trial.refusal || 'no other node fits'}${why}.`,
  }
}
