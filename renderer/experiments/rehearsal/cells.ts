import type { HealthMark } from '../../../main/api/kinds/kind.ts'
import type { Finding, FindingKind, RehearsalCell, RehearsalReport } from '../../../preload/contract/rehearsal.ts'
import { countText } from '../../../main/text/number.ts'

/** A cell's result in a mark and in words, so that it needs no colour. */
export interface CellLook {
  readonly mark: HealthMark | undefined
  readonly title: 'Passed' | 'Finding' | 'Measured loss' | 'Not tested' | 'Does not apply'
  readonly detail: string
}

const kindTexts: Readonly<Record<FindingKind, string>> = {
  'lasting-outage': 'lasting outage',
  'no-backend': 'no backend',
  'missing-object': 'missing object',
  'undeclared-port': 'undeclared port',
  'port-conflict': 'port conflict',
  downtime: 'downtime',
  'lost-requests': 'lost requests',
  'drain-blocked': 'drain blocked',
  'rollout-stuck': 'rollout stuck',
  unschedulable: 'unschedulable',
  'single-location': 'all in one place',
}

export function findingsOf(cell: RehearsalCell, report: RehearsalReport): Finding[] {
  return report.findings.filter(({ id }) => cell.findings.includes(id))
}

/** A finding's cause, without what its list of causes says. */
export const leadOf = ({ cause, circumstances = cause }: Finding): string => circumstances

export function lookOf(cell: RehearsalCell, report: RehearsalReport): CellLook {
  if (cell.status === 'skipped') return { mark: undefined, title: 'Does not apply', detail: '' }
  if (cell.status === 'not-tested') return { mark: 'unknown', title: 'Not tested', detail: '' }
  if (cell.status === 'findings') {
    const details = findingsOf(cell, report).map(({ kind, lost }) =>
      kind === 'lost-requests' ? `${countText(lost)} lost` : kindTexts[kind],
    )
    return { mark: 'failed', title: 'Finding', detail: [...new Set(details)].join(', ') }
  }
  if (cell.unavoidable > 0)
    return { mark: 'pending', title: 'Measured loss', detail: `${countText(cell.unavoidable)} unavoidable` }
  if (cell.downtimeSeconds) return { mark: 'pending', title: 'Measured loss', detail: `${cell.downtimeSeconds} s down` }
  const quiet = cell.downtimeSeconds === 0 ? 'no downtime' : 'no traffic'
  return { mark: 'completed', title: 'Passed', detail: cell.requests > 0 ? 'none lost' : quiet }
}
