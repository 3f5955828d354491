import { commandStepKey, type Chapter, type StoryStep } from '../../../../../preload/contract/story.ts'
import { counted } from '../../../../api/client/loop/wording.ts'
import { code, prose, type Prose } from '../../../../text/marked-text.ts'
import type { Command } from '../../../observer/history/command.ts'
import type { Selection } from '../../../observer/history/selection.ts'
import { processOf } from '../../../../../preload/contract/process-id.ts'
import { paragraph } from '../../../../text/sentences.ts'
import { commandName } from '../../acts/phrases.ts'
import {
  codeOf,
  isDiscovery,
  isRead,
  rejectedRequests,
  userRequests,
  type UserRequest,
} from '../../read/user-requests.ts'

const apiClients = new Set(['kubectl', 'helm'])

/** Puts the command itself inside the first chapter, and adds its failure if no other step shows it. */
export function withCommand(
  chapters: readonly Chapter[],
  command: Command,
  { records, partial }: Selection,
  at = Infinity,
): readonly Chapter[] {
  const sent = userRequests(records)
  const [first] = sent
  const program = command.start ? command.invocation?.program : first && processOf(first.root.where)
  if (!program || command.startedAt > at) return chapters
  const hasEnded = command.start ? command.exitCode !== undefined && command.endedAt <= at : command.lastRequestAt <= at
  const failed = hasEnded && command.failed
  const step = (key: string, title: string, sentence: Prose, time: number): StoryStep => ({
    key,
    type: key,
    actor: program,
    component: undefined,
    process: `${program}@${command.machine || 'outside'}`,
    about: [],
    title,
    sentence,
    failed,
    isDiagnosis: false,
    time,
    until: time,
    offsetMs: time - command.startedAt,
    spanId: first?.request.span.id ?? 0,
    focus: { spanIds: [], objects: [] },
    hops: [],
    facts: [],
    deltas: [],
    deltasDropped: false,
  })
  const hasRequestCount = !partial && (sent.length > 0 || (hasEnded && apiClients.has(program)))
  const sentences = [outcomeText(command, program, hasEnded), hasRequestCount ? requestsText(command, sent) : '']
  const opening = step(commandStepKey, 'Command', paragraph(...sentences), command.startedAt)

  const own = new Set(sent.map(({ request }) => request.span.id))
  const isOwn = ({ spanId, actor }: StoryStep): boolean => own.has(spanId) || actor === program
  const [head, ...rest] = chapters
  const opened = head ? [{ ...head, steps: [opening, ...head.steps] }, ...rest] : [asChapter(opening)]
  const isFailureShown =
    chapters.length === 0 || chapters.some(({ steps }) => steps.some((each) => each.failed && isOwn(each)))
  if (!failed || !command.start || isFailureShown) return opened
  const sentence = prose`${commandName(command)} ends with exit code ${command.exitCode}.`
  const exit = step('exit', `Exit code ${command.exitCode}`, sentence, command.endedAt)
  const place = opened.findLastIndex((each) => isOwn(each) || each.time <= command.endedAt) + 1
  return opened.toSpliced(place, 0, asChapter(exit))
}

const asChapter = (step: StoryStep): Chapter => ({ ...step, key: `c-${step.key}`, steps: [step] })

function outcomeText(command: Command, program: string, hasEnded: boolean): Prose {
  const { start, exitCode, failed } = command
  const [title, machine] = [commandName(command), code(command.machine)]
  if (!start && program === 'window') return 'This window acted as a client of the API server.'
  if (!start) return prose`${title} ran outside the lab’s terminal, so Orrery knows only the requests that it sent.`
  if (!hasEnded) return prose`${title} is running on ${machine}.`
  if (failed) return prose`${title} failed on ${machine} with exit code ${exitCode}.`
  return exitCode === 0 ? prose`${title} succeeded on ${machine}.` : prose`${title} was interrupted on ${machine}.`
}

function requestsText(command: Command, sent: readonly UserRequest[]): string {
  if (sent.length === 0)
    return command.rootIds.length === 0 ? 'It sent no request to the API server.' : 'No request reached the API server.'
  const rejected = rejectedRequests(sent)
  const main = sent.filter((each) => !isDiscovery(each) || rejected.includes(each))
  if (main.length === 0)
    return 'It only asked the API server which APIs it offers. It did not read or change any object.'
  if (rejected.length === 0) return `It sent ${counted(main.length, 'request')} to the API server.`
  if (main.length === 1)
    return `The API server rejected its request${command.exitCode === 0 ? ', but the command can succeed without it' : ''}.`
  const accepted = main.filter((each) => !isRead(each) && codeOf(each) >= 200 && codeOf(each) < 300).length
  const share = `The API server rejected ${rejected.length} of its ${main.length} requests`
  if (command.exitCode === 0) return `${share}, but the command can succeed without them.`
  return accepted > 0 ? `${share}, and accepted ${counted(accepted, 'write')}.` : `${share}.`
}
