/** Writes the top of a story: its state, its heading, its reasons, and its links. */
import type { Outcome, StoryLink } from '../../../../preload/contract/story.ts'
import { counted } from '../../../text/number.ts'
import { prose } from '../../../text/marked-text.ts'
import { findingId, fixOf } from '../../diagnosis/brief.ts'
import type { Command } from '../../observer/history/command.ts'
import { mayBeMistake, placeholderSentence } from '../../problems/assumed/lines.ts'
import type { StoryEvent } from '../acts/event.ts'
import type { RequestCourse } from '../outcome/requests.ts'
import type { StoryOutcome } from '../outcome/story-outcome.ts'
import type { StoryVerdict } from '../outcome/verdict.ts'
import { nameOf } from './headline/heading.ts'
import { headlineOf } from './headline/headline.ts'
import { insertedAfterFirst, type Reason } from './headline/reasons.ts'
import { reasonTexts, shownReasons } from './shown-reasons.ts'

const states: Readonly<Record<StoryVerdict['type'], Outcome['state']>> = {
  refused: 'failed',
  blocked: 'waiting',
  waiting: 'waiting',
  lost: 'failed',
  broken: 'failing',
  continued: 'done',
  running: 'waiting',
  scheduled: 'waiting',
  done: 'done',
}

export interface WordedOutcome {
  readonly outcome: Outcome
  /** The events that its reasons describe. */
  readonly cited: ReadonlySet<StoryEvent>
}

/** Adds what Orrery assumed about a placeholder. That comes first if a success may hide a mistake. */
function withAssumption(reasons: readonly Reason[], outcome: StoryOutcome): readonly Reason[] {
  const { assumptions, verdict, finding } = outcome
  if (assumptions.length === 0) return reasons
  const doubtful = assumptions.find(({ kind }) => kind === 'made-up-secret') ?? assumptions.find(mayBeMistake)
  const short =
    'A placeholder stands in for the image, and does not run the real application. The Problems view lists what Orrery assumed.'
  const reason = doubtful ? { text: placeholderSentence(doubtful), short, isDiagnosis: true } : { text: short }
  if (verdict.type !== 'done' || finding) return [...reasons, reason]
  return doubtful ? [reason, ...reasons] : insertedAfterFirst(reasons, [reason])
}

/** Explains why a pod that the cluster could not remove is gone all the same. No chapter of this story says that. */
function forceDeletionReasons({ forceDeleted }: StoryOutcome): Reason[] {
  if (!forceDeleted) return []
  return [{ text: prose`${nameOf(forceDeleted.object)} stayed Terminating until you force-deleted it.` }]
}

function isFailingWait({ verdict, finding }: StoryOutcome): boolean {
  if (verdict.type !== 'waiting') return false
  return verdict.entry.standing.mark === 'failed' || (finding !== undefined && !finding.diagnosis.warning)
}

function placeholderSuffix({ assumptions, verdict }: StoryOutcome): string {
  const count = assumptions.filter(({ kind }) => kind === 'image').length
  return count > 0 && verdict.type === 'done' ? ` (${counted(count, 'placeholder')})` : ''
}

function openProblem({ finding, verdict }: StoryOutcome): Outcome['problem'] {
  if (!finding || finding.hasEnded || verdict.type === 'refused' || verdict.type === 'continued') return undefined
  const { diagnosis, object } = finding
  return { id: findingId(diagnosis), object, advice: fixOf(diagnosis).purpose }
}

const linkOf = ({ id, title }: Command): StoryLink => ({ id, title })

function relatedLinks({ verdict, others, command }: StoryOutcome): StoryLink[] {
  const { heldEdits, restored, unblocking } = others
  const blamed = verdict.type === 'refused' ? verdict.cause?.blamed : undefined
  const commands = [blamed, ...heldEdits, restored, unblocking?.refused, unblocking?.allowedBy]
  return commands.flatMap((each) => (each && each !== command ? linkOf(each) : []))
}

export function wordedOutcome(
  outcome: StoryOutcome,
  requests: readonly RequestCourse[],
  diagnoses: boolean,
): WordedOutcome {
  const { verdict, finding, later } = outcome
  const isFailing = isFailingWait(outcome)
  const headline = headlineOf(outcome, { requests, isFailing, diagnoses })
  const shown = shownReasons(withAssumption(headline.reasons, outcome))
  const reasons = [...shown, ...forceDeletionReasons(outcome)]
  const [problem, related] = [openProblem(outcome), relatedLinks(outcome)]
  return {
    outcome: {
      type: verdict.type === 'blocked' ? 'running' : verdict.type,
      object: 'entry' in verdict && verdict.type !== 'continued' ? verdict.entry.object : undefined,
      state: isFailing ? 'failing' : states[verdict.type],
      title: prose`${headline.title}${placeholderSuffix(outcome)}`,
      ...(headline.titleBeside && { titleBeside: headline.titleBeside }),
      ...reasonTexts(reasons, headline.title, outcome),
      isDiagnosis: finding !== undefined || reasons.some(({ isDiagnosis }) => isDiagnosis),
      ...(problem && { problem }),
      ...(later && { continuedBy: linkOf(later) }),
      ...(related.length > 0 && { related }),
    },
    cited: new Set(reasons.flatMap(({ event }) => event ?? [])),
  }
}
