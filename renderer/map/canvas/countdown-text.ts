import { clockText } from '../../../main/text/time.ts'
import type { Countdown } from '../../../preload/contract/topics/countdown.ts'
import { prose, unmarked } from '../../../main/text/marked-text.ts'

/** The px that a countdown's time takes alone. */
export const briefCountdownWidth = 36

/** The px that "evicted in 4:12" takes, at most. */
export const countdownWidth = ({ label }: Countdown): number => briefCountdownWidth + (label.length + 3) * 6.4

/** It gives the time of day, so that it does not change each second. */
export const countdownTitle = ({ at, sentence, condition }: Countdown): string =>
  unmarked(prose`At ${clockText(at)}, ${sentence}${condition ? prose`, ${condition}` : ''}.`)
