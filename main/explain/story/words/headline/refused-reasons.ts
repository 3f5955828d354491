/** The reasons under the heading of a command that failed. */
import type { ObjectKey } from '../../../../../preload/contract/topics/records.ts'
import { prose } from '../../../../text/marked-text.ts'
import { changesOf } from '../../../objects/change-words.ts'
import { groupBy } from '../../../objects/group-by.ts'
import type { WriteFacts } from '../../../observer/history/write-facts.ts'
import type { StoryEvent } from '../../acts/event.ts'
import { messageText, objectsText } from '../../acts/phrases.ts'
import { firstResult, type StoryRule } from '../../outcome/rule.ts'
import type { StoryOutcome } from '../../outcome/story-outcome.ts'
import type { VerdictOf } from '../../outcome/verdict.ts'
import {
  eventReasons,
  explanation,
  messageLengthMax,
  observationReasons,
  plainReasons,
  type Reason,
} from './reasons.ts'

interface Refusal extends VerdictOf<'refused'> {
  readonly outcome: StoryOutcome
}

function diagnosedCause({ cause, failure }: Refusal): Reason[] | undefined {
  return cause && explanation(cause.text, { event: failure, isDiagnosis: true })
}

/** A tool that gives up does so because of a fault in the cluster, so that fault comes first. */
function toolGaveUp({ failure, command, outcome }: Refusal): Reason[] | undefined {
  const faults = outcome.events.filter(
    ({ act, failed, about }) => act.type === 'decided' && failed && !outcome.isUnrelated(about[0]!),
  )
  if (!failure || !faults.includes(failure)) return undefined
  const isTools = ({ actor }: StoryEvent): boolean => actor === command.start?.argv[0]
  return [...observationReasons(faults.findLast((each) => !isTools(each))), ...eventReasons(faults.findLast(isTools))]
}

function failedEvent({ failure }: Refusal): Reason[] | undefined {
  // A tool's own step goes on with the error that it got.
  return failure && eventReasons(failure).slice(0, failure.act.type === 'noted' ? 2 : 1)
}

function errorOutput({ command: { error } }: Refusal): Reason[] | undefined {
  return error
    ? plainReasons(prose`The command printed the error “${messageText(error.trim(), messageLengthMax)}”.`)
    : undefined
}

function exitCode({ command }: Refusal): Reason[] {
  return plainReasons(`The command ended with exit code ${command.exitCode}.`)
}

export const refusalRules: readonly StoryRule<Refusal, Reason[]>[] = [
  diagnosedCause,
  toolGaveUp,
  failedEvent,
  errorOutput,
  exitCode,
]

/** Tests whether the later writes to an object took back the first, as a rollback does. */
function isUndone(writes: readonly WriteFacts[]): boolean {
  const changes = changesOf(writes[0]!.change?.before, writes.at(-1)!.change?.after)
  return writes.length > 1 && changes.every(({ path }) => path[0] === 'metadata' || path[0] === 'status')
}

function changedObjects({ edits }: StoryOutcome): ObjectKey[] {
  const byObject = [...groupBy(edits, ({ object }) => [object]).values()]
  return byObject.filter((writes) => !isUndone(writes)).map((writes) => writes[0]!.object)
}

export function refusedReasons(verdict: VerdictOf<'refused'>, outcome: StoryOutcome): Reason[] {
  const changed = changedObjects(outcome)
  return [
    ...(firstResult(refusalRules, { ...verdict, outcome }) ?? []),
    ...plainReasons(changed.length > 0 && prose`Its changes to ${objectsText(changed)} were not undone.`),
  ]
}
