import { defineStore } from 'pinia'
import type { BisectProgress, BisectResult } from '../../../preload/contract/bisect.ts'
import type { Finding } from '../../../preload/contract/finding.ts'
import { findingId } from '../../../main/explain/diagnosis/brief.ts'
import { withProvenCause } from '../../../main/explain/diagnosis/proven-cause.ts'
import { useLatestExperiment } from './latest-experiment.ts'

export type Search = BisectProgress | BisectResult

export const isSearching = (search: Search): search is BisectProgress =>
  search.state === 'searching' || search.state === 'confirming'

/** The latest search for a change. */
export const useChangeSearches = defineStore('change-searches', () => {
  const latest = useLatestExperiment<'fix.bisect', Search>('fix.bisect', {
    state: 'searching',
    changes: 0,
    experiments: 0,
  })
  return {
    of: (findingId: string): Search | undefined => latest.of({ findingId }),
    start: (findingId: string): void => latest.start({ findingId }),
    cancel: latest.cancel,
    /** The finding as it is shown, with the cause that the search has proved. */
    proven<T extends Finding>(finding: T): T {
      const search = finding.checked && latest.of({ findingId: findingId(finding) })
      return search && !isSearching(search) ? withProvenCause(finding, search) : finding
    },
  }
})
