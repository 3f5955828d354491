/** Joins the steps of a pod's start or stop into a few sentences. Each of these steps has a `Clause`. */
import { capitalized } from '../../../../../preload/contract/letter-case.ts'
import { machineOf } from '../../../../../preload/contract/process-id.ts'
import type { ObjectKey } from '../../../../../preload/contract/topics/records.ts'
import { proseList } from '../../../../api/machinery/prose-list.ts'
import { code, joined, prose, type Prose } from '../../../../text/marked-text.ts'
import { objectsText } from '../../acts/phrases.ts'
import { isOneOf } from '../../outcome/rule.ts'
import { ranks, type Line } from './fit.ts'
import type { WordedStep } from './steps.ts'

type Pods = ReadonlySet<ObjectKey>

interface Sentence {
  /** The pods, if all the clauses are about them. Otherwise each clause names its own actor. */
  readonly subject?: Prose
  readonly clauses: Prose[]
}

const podsOf = ({ group }: WordedStep): Pods =>
  new Set(group.events.flatMap(({ act, about }) => (act.type === 'endpoints' ? act.pods : about.slice(0, 1))))

const includesAll = (pods: Pods, others: Pods): boolean => [...others].every((pod) => pods.has(pod))
const inflected = (pods: Pods, [one, many]: readonly [Prose, Prose]): Prose => (pods.size > 1 ? many : one)

function sentenceText({ subject, clauses }: Sentence): Prose {
  const distinct = [...new Set(clauses)]
  if (subject) return prose`${capitalized(subject)} ${proseList(distinct, distinct.length)}.`
  // Clauses with different actors are set off by commas.
  const last = distinct.length > 1 ? prose`and ${distinct.at(-1)}` : distinct[0]!
  return prose`${capitalized(joined([...distinct.slice(0, -1), last], ', '))}.`
}

/** Writes "The scheduler puts Pod a on n, and the runtime starts it. It joins Service web." */
function clausesText(steps: readonly WordedStep[]): Prose {
  const sentences: Sentence[] = []
  for (const [index, step] of steps.entries()) {
    const pods = podsOf(step)
    const previous: Pods = index > 0 ? podsOf(steps[index - 1]!) : new Set()
    const areSamePods = pods.size === previous.size && includesAll(previous, pods)
    const name = objectsText([...pods], 1)
    const clause = step.words.clause!
    const last = sentences.at(-1)
    if ('does' in clause) {
      const text = clause.does(areSamePods ? inflected(pods, ['it', 'them']) : name)
      if (last && !last.subject) last.clauses.push(text)
      else sentences.push({ clauses: [text] })
    } else {
      const text = inflected(pods, clause.is)
      if (areSamePods && last?.subject) last.clauses.push(text)
      else sentences.push({ subject: areSamePods ? inflected(pods, ['it', 'they']) : name, clauses: [text] })
    }
  }
  return joined(sentences.map(sentenceText), ' ')
}

/** Writes the shortest form of a start: "The runtime starts Pod a on n, and it joins Service web." */
function startText(steps: readonly WordedStep[]): Prose {
  const start = steps.find(({ step }) => step.variant === 'StartContainer')
  if (!start) return ''
  const pods = podsOf(start)
  // The chapter's number stands on what the line's longer forms name first.
  if (!pods.has(steps[0]!.group.shown.about[0]!)) return ''
  const nodes = [...new Set(start.group.events.map(({ record }) => machineOf(record.process)))]
  const place = nodes.length > 1 ? `${nodes.length} nodes` : code(nodes[0])
  const opening = prose`The runtime starts ${objectsText([...pods], 1)} on ${place}`
  const last = steps.findLast((step) => 'is' in step.words.clause! && includesAll(podsOf(step), pods))?.words.clause
  if (!last || !('is' in last)) return prose`${opening}.`
  return prose`${opening}, and ${inflected(pods, ['it', 'they'])} ${inflected(pods, last.is)}.`
}

export function clausesLine(steps: readonly WordedStep[]): Line {
  const withoutDetails = steps.filter(({ words }) => !words.clause!.isDetail)
  const isStart = steps.some(({ group }) => isOneOf(group.shown.act.type, 'bound', 'called', 'phase'))
  const longest = isStart || withoutDetails.length === 0 ? steps : withoutDetails
  const forms = [clausesText(longest), clausesText(withoutDetails), startText(steps)].filter(Boolean)
  return { forms, rank: isStart ? ranks.essential : ranks.normal, isDiagnosis: false, shown: steps[0]!.group.shown }
}
