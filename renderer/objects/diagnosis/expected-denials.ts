import { expectedDenialEntry } from '../../../preload/contract/settings.ts'
import { useLab } from '../../shared/stores/lab.ts'
import { useSettings } from '../../shared/stores/settings.ts'

/** Beyond this, the oldest denial loses its mark. */
const expectedMax = 200

export interface ExpectedDenials {
  readonly has: (denial: string) => boolean
  readonly list: () => readonly string[]
  readonly set: (denials: readonly string[], isExpected: boolean) => void
}

/** The denials that the user has marked as expected in this lab. They are settings, so the cluster stays unchanged. */
export function useExpectedDenials(): ExpectedDenials {
  const lab = useLab()
  const settings = useSettings()
  const entryOf = (denial: string): string => expectedDenialEntry(lab.state?.name ?? '', denial)
  // The file can be edited by hand.
  const all = (): readonly string[] => [settings.all.expectedDenials ?? []].flat()
  return {
    has: (denial) => all().includes(entryOf(denial)),
    list: () =>
      all().flatMap((entry) => (String(entry).startsWith(entryOf('')) ? entry.slice(entryOf('').length) : [])),
    set(denials, isExpected) {
      const entries = [...new Set(denials.map(entryOf))]
      const others = all().filter((entry) => !entries.includes(entry))
      const oldest = isExpected ? [...others, ...entries].slice(0, -expectedMax) : []
      const edit: Record<string, true | null> = {}
      for (const entry of entries) edit[entry] = isExpected || null
      for (const entry of oldest) edit[entry] = null
      settings.set({ expectedDenials: edit })
    },
  }
}
