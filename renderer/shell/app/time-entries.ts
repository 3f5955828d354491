import { FastForward, Timer } from '@lucide/vue'
import { unmarked } from '../../../main/text/marked-text.ts'
import type { PaletteEntry } from '../../shared/design/palette-entry.ts'
import { phrased } from '../../shared/search/phrasings.ts'
import { useCountdowns } from '../../shared/stores/countdowns.ts'
import { speeds, speedText, useTime } from '../../shared/stores/time.ts'

export function speedEntries(): PaletteEntry[] {
  const time = useTime()
  return speeds.map((speed) => ({
    id: `speed ${speed}`,
    title: `Speed ${speedText(speed)}`,
    hint: 'time',
    icon: Timer,
    run: () => void time.setSpeed(speed),
  }))
}

/** The soonest countdown to each sort of event. */
export function skipEntries(): PaletteEntry[] {
  const countdowns = useCountdowns()
  if (!countdowns.canSkip) return []
  const soonest = countdowns.all.filter((each, at, all) => all.findIndex(({ event }) => event === each.event) === at)
  return soonest.map((countdown) => ({
    id: `skip ${countdown.event}`,
    title: `Skip to ${countdown.event}`,
    hint: 'time',
    detail: `${unmarked(countdown.sentence)}.`,
    minor: true,
    document: { ...phrased('skip'), id: `skip ${countdown.event}`, around: countdown.event },
    warning: 'The clock runs ahead.',
    icon: FastForward,
    // Only the entries that match need the clock.
    get disabled() {
      return !countdowns.isInReach(countdown)
    },
    run: () => void countdowns.skipTo(countdown),
  }))
}
