/** Chooses the steps that a chapter's text mentions. The others can still be opened as steps. */
import type { StoryEvent } from '../../acts/event.ts'
import { isOneOf } from '../../outcome/rule.ts'
import { hasEvent, isCited, isMain, type WordedStep } from './steps.ts'

export interface MentionOptions {
  /** The reader has asked for every step. */
  readonly everyStep: boolean
  /** The events whose reasons already stand under the heading. */
  readonly cited: ReadonlySet<StoryEvent>
}

/** Finds the first step of each kind. Steps about different pods are of the same kind. */
function firstOfEachKind(steps: readonly WordedStep[]): Set<WordedStep> {
  const firsts = new Map<string, WordedStep>()
  for (const step of steps) {
    const { record, stepKey, about } = step.group.shown
    const object = about[0]?.startsWith('Pod/') ? '' : about[0]
    const key = `${record.command?.id} ${stepKey} ${object}`
    if (!firsts.has(key)) firsts.set(key, step)
  }
  return new Set(firsts.values())
}

/** Finds the restarts that directly follow the decision to restart. With both in the text, one restart would read as two. */
function announcedRestarts(steps: readonly WordedStep[], isTold: (step: WordedStep) => boolean): Set<WordedStep> {
  const announced = new Set<string>()
  const restarts = new Set<WordedStep>()
  for (const step of steps) {
    const { act, record, about } = step.group.shown
    const pod = `${record.command?.id} ${about[0]}`
    if (act.type === 'decided' && act.decision.type === 'acts') announced.add(pod)
    const isPull = act.type === 'called' && act.call.method === 'PullImage'
    if (act.type === 'shut down' || (isPull && isTold(step))) announced.delete(pod)
    if (act.type === 'called' && act.isRestart && announced.has(pod)) {
      announced.delete(pod)
      restarts.add(step)
    }
  }
  return restarts
}

/** Tests whether a step is a consequence of a main event that a reader could wonder about. */
function isNotableConsequence(step: WordedStep, everyStep: boolean): boolean {
  if (!hasEvent(step, ({ weight }) => weight === 'follows')) return false
  const { act, isRoutine } = step.group.shown
  const isNewService = act.type === 'rules' && act.change.type === 'added'
  return everyStep || !isRoutine || isNewService
}

function isFailureReport({ act, failed }: StoryEvent): boolean {
  if (act.type === 'called') return failed || act.isRestart
  return failed && isOneOf(act.type, 'warning', 'unschedulable', 'exited', 'waiting')
}

/** Drops the steps that only report a failure, if a component's own decision explains that failure. */
function withoutFailureReports(steps: readonly WordedStep[]): WordedStep[] {
  const faults = steps.filter(({ step }) => step.type === 'decided' && step.failed)
  const explained = new Set(faults.flatMap(({ group }) => group.events.map(({ about }) => about[0])))
  return steps.filter(({ group: { shown } }) => !isFailureReport(shown) || !explained.has(shown.about[0]))
}

/** Takes each chapter's steps, and returns those that its text mentions. */
export function mentionedSteps(
  chapters: readonly (readonly WordedStep[])[],
  { everyStep, cited }: MentionOptions,
): WordedStep[][] {
  const firsts = firstOfEachKind(chapters.flat())
  function isMentioned(step: WordedStep): boolean {
    if (isMain(step) || isCited(step, cited)) return true
    return firsts.has(step) && isNotableConsequence(step, everyStep)
  }
  const restarts = announcedRestarts(chapters.flat(), isMentioned)
  return chapters.map((steps) =>
    withoutFailureReports(steps.filter((step) => isMentioned(step) && !restarts.has(step))),
  )
}
