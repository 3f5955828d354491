import type { Flag } from '../../api/machinery/flags/flag.ts'
import { existsIn, type Release } from '../../api/machinery/releases.ts'

/** Flags as a release of kubectl declares them. Those that it lacks stay, hidden, so that commands can read them. */
export function flagsIn(flags: readonly Flag[], release: Release): Flag[] {
  return flags.map((flag) => {
    let own = existsIn(flag, release) ? flag : { ...flag, hidden: true }
    for (const { since, until, ...change } of flag.changes ?? [])
      if (existsIn({ since, until }, release)) own = { ...own, ...change }
    return own
  })
}
