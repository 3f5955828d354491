/** Adds the diagnosis' findings to the result of a lesson's check. */
import type { CheckFinding } from '../../../preload/contract/lessons.ts'
import { errorsFirst, findingId, shownFinding } from '../../explain/diagnosis/brief.ts'
import { findingsOf } from '../../explain/diagnosis/findings.ts'
import type { Finding } from '../../explain/diagnosis/diagnosis.ts'
import type { Cluster } from '../cluster.ts'
import { labSnapshot } from '../lab-snapshot.ts'
import type { CommandResult } from './run-command.ts'

/** What `_about` in findings.sh prints. */
const aboutPattern = / # about: (([^\s/]+)\/([^\s/]+)\/(\S+))/g

const checkFinding = (finding: Finding): CheckFinding => ({ ...shownFinding(finding), id: findingId(finding) })

export function withFindings(cluster: Cluster, result: CommandResult): CommandResult {
  const snapshot = labSnapshot(cluster)
  const { findingFor, listedFindings } = findingsOf(snapshot)
  const findings: Record<string, CheckFinding> = {}
  for (const [, about = '', namespace = '', type = '', name = ''] of result.output.matchAll(aboutPattern)) {
    const [word = ''] = type.toLowerCase().split('.')
    const served = cluster.load.objects
      .kinds()
      .find(({ kind, plural, shortNames = [] }) => [kind.toLowerCase(), plural, ...shortNames].includes(word))
    if (!served) continue
    const { group, kind, namespaced } = served
    const finding = findingFor(snapshot.find({ group, kind, namespace: namespaced ? namespace : '', name }))
    if (finding) findings[about] = checkFinding(finding)
  }
  const problems = listedFindings().filter(({ isUnused }) => !isUnused)
  return { ...result, findings, problems: problems.toSorted(errorsFirst).map(checkFinding) }
}
