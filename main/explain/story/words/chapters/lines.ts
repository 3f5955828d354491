/** Turns each chapter's steps into the lines of its text. */
import type { Prose } from '../../../../text/marked-text.ts'
import { paragraph, withoutNumbers } from '../../../../text/sentences.ts'
import { isDeciding } from '../../acts/deciding.ts'
import { isUsers, type StoryEvent } from '../../acts/event.ts'
import { deedSentence } from '../../acts/phrases.ts'
import { placementText } from '../../acts/writes.ts'
import type { Section } from '../../fold/outline.ts'
import { isOneOf } from '../../outcome/rule.ts'
import { ranks, type Line, type Rank } from './fit.ts'
import { rankOf, type RankOptions } from './line-rank.ts'
import { mentionedSteps, type MentionOptions } from './mentions.ts'
import { clausesLine } from './pod-clauses.ts'
import { exitCountLines, repetitionLines } from './repetition.ts'
import { hasEvent, isCited, isMain, type WordedStep } from './steps.ts'

export type LineOptions = MentionOptions & RankOptions

/** The most lines that one chapter has, unless more of them give the reason for a fault or a long wait. */
const linesMax = 3

function allForms({ words, group: { shown } }: WordedStep, everyStep: boolean): readonly Prose[] {
  const forms = words.forms ?? [words.sentence]
  const isUsersWrite = shown.act === shown.write?.effect && isUsers(shown)
  if (!everyStep || !isUsersWrite) return forms
  return [paragraph('The API server accepts the request, and etcd stores the change.', forms[0])]
}

/** Shortens a step whose reason already stands under the heading. The step gets no line if nothing else is left of it. */
function citedForms(step: WordedStep, forms: readonly Prose[]): readonly Prose[] {
  const { shown } = step.group
  const givesUp = shown.act.type === 'decided' && shown.act.decision.type === 'gives-up' && shown.actor !== 'helm'
  const isDispensable = !isMain(step) || shown.act.type === 'resumed' || isUsers(shown)
  return givesUp || (forms.length === 1 && isDispensable) ? [] : forms.slice(-1)
}

/** Gives the retries of one failure the same topic, although their delays differ. */
function topicOf({ step, group: { shown } }: WordedStep): string | undefined {
  return step.failed && shown.act.type === 'decided' ? withoutNumbers(shown.act.decision.action) : undefined
}

/** What a component keeps or waits for makes no sense without its reason. A wait that is never dropped may still be cut. */
function needsReason({ group: { shown } }: WordedStep, rank: Rank): boolean {
  if (shown.act.type !== 'decided') return false
  const { type } = shown.act.decision
  return type === 'keeps' || (type === 'waits' && rank <= ranks.normal)
}

function formsOf(step: WordedStep, rank: Rank, { everyStep, cited }: LineOptions): readonly Prose[] {
  const forms = allForms(step, everyStep)
  // A reader of every step may see one chapter at a time, without the heading.
  if (isCited(step, cited) && !everyStep) return citedForms(step, forms)
  if (forms.length <= 1) return forms
  // The shortest of several forms leaves out the reason.
  const reasoned = forms.slice(0, -1)
  if (rank === ranks.cause) return reasoned
  if (!needsReason(step, rank)) return forms
  return step.words.briefReason ? [...reasoned, step.words.briefReason] : reasoned
}

function lineOf(step: WordedStep, options: LineOptions): Line {
  const rank = rankOf(step, options)
  return {
    forms: formsOf(step, rank, options),
    rank,
    events: step.group.events,
    shown: step.group.shown,
    deed: step.words.deed,
    topic: topicOf(step),
    isDiagnosis: step.step.isDiagnosis,
  }
}

/** Groups the steps that share a line. A decision of the kubelet divides a pod's start in two, and stands between them. */
function clauseGroups(steps: readonly WordedStep[]): WordedStep[][] {
  const clauses = steps.filter(({ words }) => words.clause)
  const readsBetterAlone = clauses.length === 1 && isOneOf(clauses[0]!.group.shown.act.type, 'endpoints', 'shut down')
  if (readsBetterAlone) return []
  const pause = steps.findLastIndex(({ step }) => step.type === 'decided' && step.actor === 'kubelet')
  return [clauses.filter((step) => steps.indexOf(step) <= pause), clauses.filter((step) => steps.indexOf(step) > pause)]
}

function stepLines(steps: readonly WordedStep[], options: LineOptions): Line[] {
  const groups = options.everyStep ? [] : clauseGroups(steps)
  const lines = steps.flatMap((step) => {
    const group = groups.find((each) => each.includes(step))
    if (!group) return [lineOf(step, options)]
    return step === group[0] ? [clausesLine(group)] : []
  })
  return lines.filter(({ forms }) => forms.length > 0)
}

function highestRanked(lines: readonly Line[]): Line[] {
  const kept = lines.toSorted((a, b) => b.rank - a.rank).slice(0, linesMax)
  return lines.filter((line) => kept.includes(line) || line.rank === ranks.cause)
}

/** Explains which scheduling rules chose a pod's node. */
function placementLines(steps: readonly WordedStep[], { cited }: LineOptions): Line[] {
  const text = steps
    .filter((step) => !isCited(step, cited))
    .map(({ group }) => placementText(group))
    .find(Boolean)
  return text ? [{ forms: [text], rank: ranks.extra, isDiagnosis: false }] : []
}

/** A merged chapter may hold a second step of a kind whose pods its text counts. Untold, it would make the count false. */
export function untoldLines(steps: readonly WordedStep[], lines: readonly Line[]): Line[] {
  return steps.flatMap(({ group: { shown, events }, words: { deed } }) => {
    const alike = lines.filter((line) => line.events && line.shown?.stepKey === shown.stepKey)
    if (!deed || shown.write?.kind !== 'Pod' || alike.length === 0 || alike.some((line) => line.shown === shown))
      return []
    const forms = [deedSentence(shown.actor, { action: deed.action })]
    return { forms, rank: ranks.essential, isDiagnosis: false, events, shown, deed }
  })
}

/** Tests whether a step explains the outcome, so that a repetition has to mention it beside its count. */
function standsOut(step: WordedStep, { cited }: LineOptions): boolean {
  const isDecision = (event: StoryEvent): boolean => isOneOf(event.act.type, 'decided', 'scaled') && isDeciding(event)
  return step.step.type !== 'bound' && (isCited(step, cited) || hasEvent(step, isDecision))
}

/** Returns the lines of each section. `steps` has each section's steps. */
export function linesOf(
  sections: readonly Section[],
  steps: readonly (readonly WordedStep[])[],
  options: LineOptions,
): Line[][] {
  return mentionedSteps(steps, options).map((mentioned, index) => {
    const all = steps[index]!
    if (sections[index]!.isRepetition)
      return [
        ...repetitionLines(all, steps.slice(0, index).flat()),
        ...mentioned.filter((step) => standsOut(step, options)).map((step) => lineOf(step, options)),
      ]
    return [
      ...highestRanked(stepLines(mentioned, options)),
      ...placementLines(mentioned, options),
      ...exitCountLines(all),
    ]
  })
}
