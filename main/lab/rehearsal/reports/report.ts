import type { RehearsalReport, RehearsedWorkload } from '../../../../preload/contract/rehearsal.ts'
import { summaryOf, type RehearsalSummary } from '../../../../preload/contract/rehearsal-summary.ts'
import { keyOfId } from '../../../experiments/rehearsal/input/objects.ts'
import type { Prepared } from '../request/request.ts'
import type { Omission } from '../request/validate.ts'
import { escapeInvisible } from './printable.ts'

/** Fields may be added without a new version. */
const version = 1

/** The JSON report, and the result of the package's `rehearse`. */
export interface PublishedReport extends RehearsalReport {
  readonly version: typeof version
  /** Of Orrery. */
  readonly release: string
  readonly summary: RehearsalSummary
  readonly workloads: readonly (RehearsedWorkload & { readonly source?: string })[]
  readonly omitted: readonly Omission[]
}

export function publishedReport(
  report: RehearsalReport,
  { omitted, notes, sources, patchNames }: Omit<Prepared, 'input'>,
  release: string,
): PublishedReport {
  return {
    version,
    release,
    summary: summaryOf(report),
    ...report,
    workloads: report.workloads.map((workload) => {
      const source = sources.get(keyOfId(workload))
      return source === undefined ? workload : { ...workload, source }
    }),
    findings: report.findings.map((finding) => {
      if (!finding.fix) return finding
      const patches = finding.fix.patches.map((patch) => {
        // A new object is named after its workload.
        const inKustomization = patchNames.get(keyOfId(patch.action === 'create' ? finding.workload : patch.target))
        return inKustomization ? { ...patch, inKustomization } : patch
      })
      return { ...finding, fix: { ...finding.fix, patches } }
    }),
    notes: [...notes, ...report.notes],
    omitted,
  }
}

const json = (value: object): string =>
  `${JSON.stringify(value, null, 2).split('\n').map(escapeInvisible).join('\n')}\n`

export const jsonReport = (report: PublishedReport): string => json(report)

/** For input that could not be rehearsed at all. */
export const jsonFailure = (errors: readonly string[], release: string): string =>
  json({ version, release, outcome: 'not-tested', errors, workloads: [], cells: [], findings: [], targets: [] })
