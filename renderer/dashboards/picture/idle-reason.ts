import { viewedAt } from '../../shared/bridge/past.ts'
import { useSubject } from '../../shared/stores/subject.ts'
import { useWork } from '../../shared/stores/work.ts'
import { tense } from './tense.ts'

export interface IdleReason {
  readonly text: string
  /** It teaches something, or answers the user's choice of a subject. */
  readonly isNews: boolean
}

/** Says why the open dashboard has no work to show for its subject. */
export function idleReason(): IdleReason | undefined {
  const [subject, { ofSubject: done }] = [useSubject(), useWork()]
  if (!done || done.groups.length > 0 || !subject.current) return undefined
  const about = subject.isLast ? 'your last command' : `“${subject.command?.title ?? subject.text}”`
  if (done.partial) return { text: `The history has no record of its work for ${about}.`, isNews: true }
  const isRunning = subject.line.some(
    ({ argv, endedAt = Infinity }) => argv !== undefined && endedAt > (viewedAt.value ?? Number.MAX_VALUE),
  )
  const isNews = subject.isChosen
  if (isRunning)
    return { text: `It ${tense('has', 'had')} done nothing for ${about} ${tense('so far', 'by then')}.`, isNews }
  if (subject.isLast && done.idleReason) return { text: `Your last command ${done.idleReason}.`, isNews: true }
  return { text: `It did nothing for ${about}.`, isNews }
}
