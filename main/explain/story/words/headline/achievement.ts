/** Chooses what a settled story achieved. That becomes its heading, and decides which reasons follow. */
import { isRunOf } from '../../../../../preload/contract/invocation.ts'
import { machineOf, processOf } from '../../../../../preload/contract/process-id.ts'
import type { ObjectKey } from '../../../../../preload/contract/topics/records.ts'
import { kindOfKey } from '../../../../api/machinery/component-record.ts'
import { code, prose, type Prose } from '../../../../text/marked-text.ts'
import { lengthText } from '../../../../text/time.ts'
import { nodeKey } from '../../../observer/history/causes.ts'
import { gone } from '../../../observer/history/standing.ts'
import { isOf } from '../../acts/event.ts'
import { who } from '../../acts/phrases.ts'
import { isWorkload, isWorkloadOrPod, type Entry } from '../../outcome/entries.ts'
import { hasRebooted, isEdited, notableRepair, unblockedEntry } from '../../outcome/recovery.ts'
import { firstResult, type StoryRule } from '../../outcome/rule.ts'
import type { StoryOutcome } from '../../outcome/story-outcome.ts'
import { editHeading } from './edit-heading.ts'
import { joinedClauses, nameOf, nodeHeading, releaseHeading, staticPodsHeading } from './heading.ts'
import { objectHeading } from './object-heading.ts'
import { faultReasons, observationReasons, plainReasons, type Reason } from './reasons.ts'

export interface Achievement {
  readonly title: Prose
  /** The workload that the title is about. Without one, it is about all that the command or the fault did. */
  readonly workload?: ObjectKey | undefined
  /** It ends a wait or a problem that is older than the story. */
  readonly isRecovery?: boolean
  /** The object that waited for the story, if the title names it. */
  readonly unblocked?: ObjectKey | undefined
  /** If set, these replace the reasons that `settled-reasons.ts` would choose. */
  readonly reasons?: readonly Reason[]
}

const titled = (title: Prose | undefined): Achievement | undefined => (title ? { title } : undefined)

/** Describes the user's edit, if it was to a workload or a pod. */
function workloadEditHeading(outcome: StoryOutcome): Prose | undefined {
  const editsWorkload = outcome.results.some((entry) => isWorkloadOrPod(entry) && isEdited(outcome, entry.object))
  return editsWorkload ? editHeading(outcome) : undefined
}

function leaderElected({ election, fault, events, podChanges, isUnrelated }: StoryOutcome): Achievement | undefined {
  if (!election || fault?.act.target === 'machine') return undefined
  const machine = machineOf(election.record.process)
  const isSameLeader = election.about.includes(nodeKey(machine))
  const affectsUsersPods = [...podChanges.keys()].some((each) => !isUnrelated(each) && !each.includes('/kube-system/'))
  const duration = lengthText(election.time - events[0]!.time)
  return {
    title: prose`${who(election.actor)} on ${code(machine)} became the leader ${isSameLeader ? 'again ' : ''}after ${duration}`,
    reasons: [...observationReasons(election), ...plainReasons(!affectsUsersPods && 'Your applications kept running.')],
  }
}

function processRestarted(outcome: StoryOutcome): Achievement | undefined {
  const { fault, restart, events } = outcome
  if (!fault || !restart) return undefined
  const [program, machine] = [processOf(fault.record.process), machineOf(fault.record.process)]
  const failedLiveness = events
    .filter(isOf('shut down'))
    .some(({ act, about }) => act.shutdown.cause === 'liveness' && about[0] === restart.about[0])
  const supervisor = restart.act.type === 'called' ? 'The kubelet' : 'systemd'
  const cause = failedLiveness ? ', because its liveness probe failed' : ''
  return {
    title: prose`${program} on ${code(machine)} is running again after ${lengthText(restart.time - fault.time)}`,
    reasons: [...plainReasons(`${supervisor} restarted ${program}${cause}.`), ...faultReasons(outcome)],
  }
}

function nodeRecovery(title: Prose, node: ObjectKey | undefined, outcome: StoryOutcome): Achievement {
  return { title, isRecovery: true, unblocked: unblockedEntry(outcome)?.object === node ? node : undefined }
}

/** The edit also changed a node's condition, as the installation of a network plugin does. */
function editChangedNode(outcome: StoryOutcome): Achievement | undefined {
  const node = outcome.events.findLast(isOf('node'))?.about[0]
  if (!node) return undefined
  const title = joinedClauses(
    releaseHeading(outcome) ?? workloadEditHeading(outcome),
    'and',
    nodeHeading(node, outcome),
  )
  return title ? nodeRecovery(title, node, outcome) : undefined
}

function releaseChanged(outcome: StoryOutcome): Achievement | undefined {
  const title = releaseHeading(outcome)
  return title ? nodeRecovery(title, outcome.events.findLast(isOf('node'))?.about[0], outcome) : undefined
}

function nodeChanged(outcome: StoryOutcome): Achievement | undefined {
  const node = outcome.targets.find(({ object }) => kindOfKey(object) === 'Node')?.object
  const title = node && nodeHeading(node, outcome)
  return title && !workloadEditHeading(outcome) ? nodeRecovery(title, node, outcome) : undefined
}

function faultEnded(outcome: StoryOutcome): Achievement | undefined {
  const { fault } = outcome
  if (!fault || unblockedEntry(outcome)) return undefined
  if (hasRebooted(outcome))
    return { title: prose`${code(machineOf(fault.record.process))} has rebooted`, isRecovery: true }
  return fault.act.result ? { title: fault.act.result, isRecovery: true } : undefined
}

/** Puts the user's edit in front of the state that it led to, unless both are about the same workload. */
function afterEdit(state: Prose, workload: ObjectKey, outcome: StoryOutcome): Prose {
  const edit = workloadEditHeading(outcome)
  if (isEdited(outcome, workload)) return edit ?? state
  return joinedClauses(edit, 'and', state) ?? state
}

function waitEnded(outcome: StoryOutcome): Achievement | undefined {
  const unblocked = unblockedEntry(outcome)
  if (!unblocked) return undefined
  const edit = workloadEditHeading(outcome)
  if (edit && !isWorkloadOrPod(unblocked)) return { title: edit }
  const title = afterEdit(objectHeading(unblocked, outcome), unblocked.object, outcome)
  return { title, isRecovery: true, unblocked: unblocked.object }
}

function problemFixed(outcome: StoryOutcome): Achievement | undefined {
  const repair = notableRepair(outcome)
  if (!repair) return undefined
  const workload = outcome.familyOf(repair.object)
  return { title: afterEdit(prose`${nameOf(workload)} now works`, workload, outcome), isRecovery: true }
}

/** The heading is about the workload that created and stopped the most pods. */
function podsChanged(outcome: StoryOutcome): Achievement | undefined {
  const { command, results, podChanges, isUnrelated, edits } = outcome
  const sizeOf = ({ object }: Entry): number =>
    (podChanges.get(object)?.created.size ?? 0) + (podChanges.get(object)?.stopped.size ?? 0)
  const changed = results.filter((entry) => isWorkload(entry) && !isUnrelated(entry.object) && sizeOf(entry) > 0)
  const [largest] = changed.toSorted((a, b) => sizeOf(b) - sizeOf(a))
  if (!largest || isRunOf(command, 'kubectl', 'drain')) return undefined
  if (edits.length === 0 && staticPodsHeading(outcome)) return undefined
  const edit = editHeading(outcome)
  if (edit && changed.some(({ object }) => isEdited(outcome, object))) {
    const isOnlyChange = changed.length === 1 && edits.length === 1
    return { title: edit, workload: isOnlyChange ? largest.object : undefined, isRecovery: true }
  }
  const state = objectHeading(largest, outcome)
  return { title: joinedClauses(edit, 'and', state) ?? state, workload: largest.object }
}

function objectsEdited(outcome: StoryOutcome): Achievement | undefined {
  return titled(editHeading(outcome))
}

function staticPodsRestarted(outcome: StoryOutcome): Achievement | undefined {
  return titled(staticPodsHeading(outcome))
}

function containerRestarted({ events, isUnrelated }: StoryOutcome): Achievement | undefined {
  const restart = events.filter(isOf('called')).findLast(({ act, about }) => act.isRestart && !isUnrelated(about[0]!))
  const container = restart && prose`Container ${code(restart.act.call.container)} of ${nameOf(restart.about[0]!)}`
  return titled(container && prose`${container} was restarted`)
}

function workloadSettled(outcome: StoryOutcome): Achievement | undefined {
  const workload = outcome.results.find((entry) => isWorkload(entry) && outcome.podChanges.has(entry.object))
  return workload && { title: objectHeading(workload, outcome) }
}

function podSettled({ results }: StoryOutcome): Achievement | undefined {
  const pod = results.find(isWorkloadOrPod)
  return pod && { title: prose`${nameOf(pod.object)} ${pod.standing === gone ? 'was stopped' : 'is running'}` }
}

/** The cluster's own recovery comes first, then a release or a node, then a problem that ended, and last the edit itself. */
export const achievementRules: readonly StoryRule<StoryOutcome, Achievement>[] = [
  leaderElected,
  processRestarted,
  editChangedNode,
  releaseChanged,
  nodeChanged,
  faultEnded,
  waitEnded,
  problemFixed,
  podsChanged,
  objectsEdited,
  staticPodsRestarted,
  containerRestarted,
  workloadSettled,
  podSettled,
]

export const achievementOf = (outcome: StoryOutcome): Achievement | undefined => firstResult(achievementRules, outcome)
