import type { ObjectKey } from '../../../../preload/contract/topics/records.ts'
import { waitMs, type StoryEvent } from '../acts/event.ts'
import { mainEvents, startOf, type Part } from './parts.ts'

/** The parts of one chapter. */
export interface Section {
  readonly parts: Part[]
  /** Earlier chapters have described all of it. */
  readonly isRepetition: boolean
}

/** No pod starts in less time than this, so pods that are created this close together belong to one round. */
const roundMs = 40

/** Tests whether `part` creates or places more pods of the round in `earlier`, as when a rollout gets room for them. */
function continuesRound(earlier: Part, part: Part): boolean {
  const { act, write, stepKey, time } = part.events[0]!
  if (write?.kind !== 'Pod' || !write.owner || (act.type !== 'created' && act.type !== 'bound')) return false
  const last = earlier.events.findLast((event) => event.stepKey === stepKey)
  return earlier.episode === part.episode && last?.write?.owner === write.owner && time - last.time < roundMs
}

/** Makes the chapters' sections, and folds each repetition into one. `familyOf` gives the workload that an object belongs to. */
export function outlineOf(parts: readonly Part[], familyOf: (object: ObjectKey) => ObjectKey): Section[] {
  const sections: Section[] = []
  const seen = new Set<string>()
  let run: Part[] = []
  const endRun = (): void => {
    if (run.length > 0) sections.push({ parts: run, isRepetition: run.length > 1 })
    run = []
  }
  const keyOf = ({ stepKey, about }: StoryEvent): string => `${stepKey} ${about[0] && familyOf(about[0])}`
  /** The actors that have said that they wait. What one does next is not the same as what it did without waiting. */
  const waiting = new Set<string>()
  for (const part of parts) {
    const events = mainEvents(part)
    const keys = events.map(
      (event) => `${part.episode} ${keyOf(event)} ${event.stage !== 'scale' && waiting.has(event.actor)}`,
    )
    for (const { act, actor, weight } of part.events)
      if (act.type === 'decided' && act.decision.type === 'waits' && !act.decision.isFault && weight === 'main')
        waiting.add(actor)
    const round = sections.findLastIndex(
      (each) => !each.isRepetition && each.parts.some((own) => continuesRound(own, part)),
    )
    if (round >= 0) {
      endRun()
      sections.push({ parts: [...sections.splice(round).flatMap((each) => each.parts), part], isRepetition: false })
    } else if (keys.every((key) => seen.has(key))) run.push(part)
    else {
      // The end of the first round can overlap the start of the second, and then stands before it.
      if (run.some((each) => part.causes.has(each)) || (run[0] && startOf(part) - startOf(run[0]) > waitMs)) endRun()
      sections.push({ parts: [part], isRepetition: false })
    }
    for (const key of keys) seen.add(key)
  }
  endRun()
  return sections
}
