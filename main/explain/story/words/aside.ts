/** Writes the summary under Also, which says what happened beside the story's path, and names no cause. */
import type { ObjectKey } from '../../../../preload/contract/topics/records.ts'
import { kindOfKey, nameOfKey } from '../../../api/machinery/component-record.ts'
import { code, prose, type Prose } from '../../../text/marked-text.ts'
import { isOf, objectOf } from '../acts/event.ts'
import { listed, objectsText, whom } from '../acts/phrases.ts'
import type { Section } from '../fold/outline.ts'
import { mainEvents } from '../fold/parts.ts'
import type { StoryOutcome } from '../outcome/story-outcome.ts'
import { movedText } from './headline/availability.ts'

const namesMax = 3

/** Names the workloads whose pods changed, or else all the objects. */
function namesText(objects: readonly ObjectKey[], { podChanges }: StoryOutcome): Prose {
  const workloads = objects.filter((object) => podChanges.has(object))
  if (workloads.length === 0) return objectsText(objects, namesMax)
  const names = [...new Set(workloads.map((each) => code(nameOfKey(each))))]
  return names.length > namesMax ? prose`${names[0]} and ${names.length - 1} other workloads` : listed(names)
}

export function asideText(sections: readonly Section[], outcome: StoryOutcome): Prose {
  const events = sections.flatMap(({ parts }) => parts.flatMap(mainEvents))
  const families = new Set(events.flatMap((event) => objectOf(event) ?? []).map(outcome.familyOf))
  const moved = movedText(outcome, (family) => families.has(family))
  if (moved) return moved
  const objects = [...families].filter((family) => kindOfKey(family) !== 'Lease')
  if (objects.length > 0) return prose`what happened to ${namesText(objects, outcome)}`
  const elections = events.filter(isOf('decided')).filter(({ act }) => act.decision.type === 'elected')
  if (elections.length > 0) return prose`a leader was elected for ${listed(elections.map(({ actor }) => whom(actor)))}`
  return 'other activity in the cluster'
}
