/** Writes a chapter's text from its lines, and its title from its steps. */
import { joined, prose, type Prose } from '../../../../text/marked-text.ts'
import { isUsers } from '../../acts/event.ts'
import { deedSentence } from '../../acts/phrases.ts'
import type { Line } from './fit.ts'
import type { WordedStep } from './steps.ts'

/** Tests whether one actor did all of `previous` before any of `line`. After a wait, `line` must also end that wait. */
function follows(line: Line, previous: Line): boolean {
  const [events, last] = [line.events ?? [], previous.events?.at(-1)]
  if (!last || last.actor !== events[0]?.actor || last.order >= events[0].order) return false
  const isWait = last.act.type === 'decided' && last.act.decision.type === 'waits'
  return !isWait || events.every(({ about, write }) => about[0] === last.about[0] || write?.owner === last.about[0])
}

/** Tests whether a line is shown as only its actor and its action. */
const isBare = ({ forms: [text], deed, events }: Line): boolean =>
  deed !== undefined && text === deedSentence(events![0]!.actor, { action: deed.action })

/** Words a line without the cause that the previous line has just given for the same actor. */
function withoutRepeatedCause(line: Line, previous: Line): Prose | undefined {
  const { deed } = line
  if (!deed?.cause || deed.cause !== previous.deed?.cause || isBare(line) || isBare(previous)) return undefined
  const [event, earlier] = [line.events![0]!, previous.events![0]!]
  if (event.actor !== earlier.actor) return undefined
  const isSameSort = event.act.type === earlier.act.type && event.write?.kind === earlier.write?.kind
  return prose`It also ${(isSameSort && deed.repeated) || deed.action}.`
}

export function chapterText(lines: readonly Line[]): Prose {
  const texts: Prose[] = []
  let isAfterThen = false
  for (const [index, line] of lines.entries()) {
    const previous = lines[index - 1]
    const isContinued = previous !== undefined && isBare(previous) && isBare(line) && follows(line, previous)
    if (isContinued) texts.push(prose`${isAfterThen ? 'After that, it' : 'Then it'} ${line.deed!.action}.`)
    else texts.push((previous && withoutRepeatedCause(line, previous)) ?? line.forms[0] ?? '')
    isAfterThen = isContinued && !isAfterThen
  }
  return joined(texts, ' ')
}

/** Takes the title of the chapter's main step, unless another claims it. `leading` are the steps that open the chapter. */
export function chapterTitle(main: WordedStep, leading: readonly WordedStep[]): string {
  const titled = leading.filter(({ words }) => words.isHeading)
  const areUsersWrites = titled.length > 1 && titled.every(({ group: { shown } }) => shown.write && isUsers(shown))
  if (areUsersWrites) {
    const objects = new Set(titled.flatMap(({ group }) => group.events.map(({ write }) => write?.object)))
    return `${objects.size} objects written`
  }
  const { words, step } = titled.at(-1) ?? main
  return words.noun ? step.title : words.title
}
