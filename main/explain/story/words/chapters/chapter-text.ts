/** Writes a chapter's text from its lines, and its title from its steps. */
import { joined, type Prose } from '../../../../text/marked-text.ts'
import { isUsers } from '../../acts/event.ts'
import { who, whom } from '../../acts/phrases.ts'
import type { Line } from './fit.ts'
import type { WordedStep } from './steps.ts'

/** Tests whether one actor did all of `previous` before any of `line`. After a wait, `line` must also end that wait. */
function follows(line: Line, previous: Line): boolean {
  const [events, last] = [line.events ?? [], previous.events?.at(-1)]
  if (!last || last.actor !== events[0]?.actor || last.order >= events[0].order) return false
  const isWait = last.act.type === 'decided' && last.act.decision.type === 'waits'
  return !isWait || events.every(({ about, write }) => about[0] === last.about[0] || write?.owner === last.about[0])
}

/** Replaces the actor with `link`, such as "Then it", if the previous line begins with the same actor. */
function continuedText(line: Line, previous: Line | undefined, link: string): Prose {
  const [text = ''] = line.forms
  if (!previous || !follows(line, previous)) return text
  const actor = who(line.events![0]!.actor)
  const isSameSubject = text.startsWith(actor) && previous.forms[0]!.startsWith(actor)
  return isSameSubject && !text.startsWith(`${actor} on `) ? `${link}${text.slice(actor.length)}` : text
}

/** Replaces a cause that the previous line has just given for the same actor. Undefined if the line has its own. */
function withoutRepeatedCause({ forms: [text = ''], events }: Line, previous: Line | undefined): string | undefined {
  if (!events?.[0]) return undefined
  const joint = `, so ${whom(events[0].actor)} `
  const end = text.indexOf(joint) + joint.length
  const isRepeated = text.includes(joint) && previous?.forms[0]?.startsWith(text.slice(0, end))
  if (!isRepeated) return undefined
  const action = text.slice(end)
  const [verb] = action.split(' ')
  const isSameVerb = previous?.forms[0]?.startsWith(`${verb} `, end)
  return `It also ${isSameVerb ? action.replace(/^\w+ \d+ (?=[A-Z])/, '$&other ') : action}`
}

export function chapterText(lines: readonly Line[]): Prose {
  const texts: Prose[] = []
  for (const [index, line] of lines.entries()) {
    const link = texts.at(-1)?.startsWith('Then it') ? 'After that, it' : 'Then it'
    texts.push(withoutRepeatedCause(line, lines[index - 1]) ?? continuedText(line, lines[index - 1], link))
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
