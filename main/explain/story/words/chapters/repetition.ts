/** Counts what happened again, instead of describing it again. */
import { proseList } from '../../../../api/machinery/prose-list.ts'
import { plural } from '../../../../text/plural.ts'
import { prose, type Prose } from '../../../../text/marked-text.ts'
import { groupBy } from '../../../objects/group-by.ts'
import { shortKind } from '../../../objects/short-kind.ts'
import { objectOf, type StoryEvent } from '../../acts/event.ts'
import { objectsText, timesText } from '../../acts/phrases.ts'
import { ranks, type Line } from './fit.ts'
import { isMain, type WordedStep } from './steps.ts'

const resultsMax = 3

/** Counts the exits of a container that keeps failing. */
export function exitCountLines(steps: readonly WordedStep[]): Line[] {
  const exits = steps.find(({ step }) => step.type === 'exited')?.group
  const times = exits ? Math.floor(exits.events.length / exits.count) : 0
  if (!exits || times <= 1) return []
  const text = `${exits.count > 1 ? 'Each' : 'The'} container has exited ${timesText(times)} so far.`
  return [{ forms: [text], rank: ranks.normal, isDiagnosis: false }]
}

function resultKey(event: StoryEvent): string {
  const result = 'phase' in event.act ? event.act.phase : event.act.type
  return `${event.record.command?.id} ${objectOf(event)} ${result}`
}

/** Writes "2 more pods start" for steps that have the same noun and result. */
function resultText(steps: readonly WordedStep[], earlierResults: ReadonlySet<string>): Prose {
  const { noun = '', result } = steps[0]!.words
  const [singularVerb, pluralVerb] = result!
  const events = steps.flatMap(({ group }) => group.events)
  const objects = [...new Set(events.flatMap((event) => objectOf(event) ?? []))]
  const newObjects = new Set(events.filter((event) => !earlierResults.has(resultKey(event))).map(objectOf)).size
  const times = events.filter(({ weight }) => weight === 'main').length
  const kind = noun === 'Pod' ? 'pod' : shortKind(noun)
  if (newObjects === 0) return prose`${objectsText(objects, 1)} ${objects.length > 1 ? pluralVerb : singularVerb} again`
  if (objects.length === 1 && times > 1) return prose`${objectsText(objects)} ${singularVerb} ${timesText(times)}`
  return newObjects > 1 ? `${newObjects} more ${plural(kind)} ${pluralVerb}` : `one more ${kind} ${singularVerb}`
}

/** Sums up a chapter that only repeats `earlierSteps`, the steps of the chapters before it. */
export function repetitionLines(steps: readonly WordedStep[], earlierSteps: readonly WordedStep[]): Line[] {
  const earlierResults = new Set(
    earlierSteps.filter(({ words }) => words.result).flatMap(({ group }) => group.events.map(resultKey)),
  )
  // Pods with a probe and pods without are different steps, but they are counted together.
  const alike = groupBy(steps.filter(isMain), ({ words: { noun, result } }) => (result ? [`${noun} ${result[0]}`] : []))
  const results = [...alike.values()].slice(0, resultsMax).map((group) => resultText(group, earlierResults))
  if (results.length === 0) return []
  return [{ forms: [prose`In the same way, ${proseList(results)}.`], rank: ranks.essential, isDiagnosis: false }]
}
