/** The line under the map, and the timer that it and the picture announce. */
import type { CommandSummary } from '../../../../preload/contract/history.ts'
import type { Outcome, Story } from '../../../../preload/contract/story.ts'
import type { Countdown } from '../../../../preload/contract/topics/countdown.ts'
import { isSystemNamespace } from '../../objects/workloads.ts'
import type { Upcoming } from '../storyboard/upcoming.ts'
import { prose, type Prose } from '../../../text/marked-text.ts'
import { paragraph } from '../../../text/sentences.ts'

/** The soonest countdown of the objects that a story waits for. `countdowns` is sorted, soonest first. */
export function nextEventOf(story: Story | undefined, countdowns: readonly Countdown[]): Countdown | undefined {
  const watched = new Set(story?.watched)
  const own = countdowns.filter(({ object }) => watched.has(object))
  return own.find(({ object }) => !isSystemNamespace(object.split('/')[1] ?? '')) ?? own[0]
}

export const upcomingOf = ({ object, label, wait }: Countdown, remaining: string): Upcoming => ({
  row: object,
  state: label,
  wait,
  when: `in ${remaining}`,
})

/** Writes all of an outcome's reasons as one paragraph. */
export function reasonText({ sentence, ended }: Pick<Outcome, 'sentence' | 'ended'>): Prose {
  const labelled = ended && prose`${ended.label}: ${ended.sentence}`
  return ended?.isFirst ? paragraph(labelled, sentence) : paragraph(sentence, labelled)
}

export const outcomeText = (outcome: Outcome): Prose => paragraph(prose`${outcome.title}.`, reasonText(outcome))

/** Chooses a heading that stands beside its command, so that it does not name the command again. */
export const titleBeside = (outcome: Outcome, command: CommandSummary | undefined): Prose =>
  (command?.argv && outcome.titleBeside) ?? outcome.title

export const countdownSentence = ({ sentence, condition }: Countdown, remaining: string): Prose =>
  prose`In ${remaining}, ${sentence}${condition ? prose`, ${condition}` : ''}.`

/**
 * The countdown comes last, and a narrow window drops it first. `remainingText` is called only if there is a next
 * event, so that a caption without one does not read the clock.
 */
export function captionText(
  { chapters, partial, outcome }: Story,
  next: Countdown | undefined,
  remainingText: (countdown: Countdown) => string,
): Prose {
  if (chapters.length === 0)
    return partial ? 'Its history was dropped, or is older than this run of the lab.' : 'Nothing has happened yet.'
  return next ? prose`${outcomeText(outcome)} ${countdownSentence(next, remainingText(next))}` : outcomeText(outcome)
}
