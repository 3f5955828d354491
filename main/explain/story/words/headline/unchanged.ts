/** States what a write leaves unchanged, and why. No component records that, because none has anything to do. */
import { code, prose, type Prose } from '../../../../text/marked-text.ts'
import { outageText } from '../../../objects/outage.ts'
import { gone } from '../../../observer/history/standing.ts'
import type { WriteFacts } from '../../../observer/history/write-facts.ts'
import { isEviction, isUsers, type StoryEvent } from '../../acts/event.ts'
import { objectsText } from '../../acts/phrases.ts'
import { isWorkload } from '../../outcome/entries.ts'
import { isOneOf } from '../../outcome/rule.ts'
import type { StoryOutcome } from '../../outcome/story-outcome.ts'

function startsOrStopsPod({ act, write }: StoryEvent): boolean {
  if (act.type === 'called') return act.isRestart
  return write?.kind === 'Pod' && isOneOf(act.type, 'created', 'terminating', 'deleted', 'exited', 'bound')
}

/** Explains why the user's last write has no further effect. */
export function scopeText({ edits, events, targets, unaffected }: StoryOutcome): string | undefined {
  const last = edits.at(-1)
  if (!last) return undefined
  const isDeletion = last.effect.type === 'deleted'
  if (isDeletion && last.object === 'DaemonSet/kube-system/kube-proxy') return outageText(last.name, true)
  const hasSpread = events.some(
    (event) => event.write?.kind === last.kind && event.weight === 'main' && !isUsers(event),
  )
  const isRecreated = isDeletion && targets.some(({ object, standing }) => object === last.object && standing !== gone)
  return hasSpread || isRecreated || events.some(startsOrStopsPod) ? undefined : unaffected()
}

/** Explains a PodDisruptionBudget that lost healthy pods although no pod was evicted. */
export function budgetText({ events, edits }: StoryOutcome): Prose | undefined {
  const budget = events.find(({ write }) => write?.kind === 'PodDisruptionBudget')?.write
  const isDeletion = events.some(({ act, write }) => act.type === 'terminating' && write!.kind === 'Pod')
  if (!budget || !isDeletion || edits.includes(budget) || events.some(({ record }) => isEviction(record)))
    return undefined
  return prose`PodDisruptionBudget ${code(budget.name)} did not prevent this, because a budget limits only evictions, not deletions.`
}

function unreplacedText({ edits, podChanges, familyOf }: StoryOutcome): Prose | undefined {
  const barePods = [...podChanges]
    .filter(([pod, { stopped, created }]) => stopped.has(pod) && created.size === 0 && familyOf(pod) === pod)
    .map(([pod]) => pod)
  if (barePods.length === 0 || edits.some(({ kind }) => kind === 'Namespace')) return undefined
  return prose`${objectsText(barePods)} had no controller, so nothing replaces ${barePods.length > 1 ? 'them' : 'it'}.`
}

/** Tests whether a beginner might expect this write to restart pods. */
const suggestsRestart = ({ kind, effect }: WriteFacts): boolean =>
  isOneOf(effect.type, 'updated', 'tainted') && isOneOf(kind, 'ConfigMap', 'Secret', 'Node')

function noRestartText({ edits, events, results }: StoryOutcome): string | undefined {
  if (!results.some(isWorkload) && !edits.some(suggestsRestart)) return undefined
  if (events.some((event) => startsOrStopsPod(event) || event.act.type === 'unattended')) return undefined
  return 'This change does not restart or replace any pod.'
}

export function unchangedTexts(outcome: StoryOutcome): (Prose | undefined)[] {
  // An open decision already says why nothing more happens.
  if (outcome.openDecisions.length > 0) return [unreplacedText(outcome)]
  return [unreplacedText(outcome), scopeText(outcome) ?? noRestartText(outcome)]
}
