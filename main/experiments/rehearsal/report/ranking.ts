import { findingKinds, severities, type Finding, type Severity } from '../../../../preload/contract/rehearsal.ts'

/** Whether a finding fails the rehearsal. */
export const fails = ({ severity, waiver }: Finding, failOn: Severity): boolean =>
  waiver === undefined && severities.indexOf(severity) <= severities.indexOf(failOn)

/** Groups findings of one severity that have the same fix, in the order of their first members. */
export function groupedByFix(findings: readonly Finding[]): [Finding, ...Finding[]][] {
  const groups = new Map<string, [Finding, ...Finding[]]>()
  for (const finding of findings) {
    const key = finding.fix && !finding.waiver ? `${finding.severity} ${finding.fix.title}` : finding.id
    if (!groups.get(key)?.push(finding)) groups.set(key, [finding])
  }
  return [...groups.values()]
}

/** Worst first, with each group together, and waived findings last. */
export function ranked(findings: readonly Finding[]): Finding[] {
  const rank = ({ severity, waiver }: Finding): number => (waiver ? severities.length : severities.indexOf(severity))
  return groupedByFix(
    findings.toSorted(
      (a, b) => rank(a) - rank(b) || findingKinds.indexOf(a.kind) - findingKinds.indexOf(b.kind) || b.lost - a.lost,
    ),
  ).flat()
}
