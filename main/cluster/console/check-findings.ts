/** Adds the diagnosis' findings to the result of a lesson's check. */
import type { CheckFinding } from '../../../preload/contract/lessons.ts'
import { errorsFirst, findingId, shownFinding } from '../../explain/diagnosis/brief.ts'
import { findingsOf } from '../../explain/diagnosis/findings.ts'
import type { Diagnosis, Finding } from '../../explain/diagnosis/diagnosis.ts'
import type { Snapshot } from '../../explain/diagnosis/snapshot.ts'
import { workloadOf } from '../../explain/diagnosis/suspects.ts'
import type { Cluster } from '../cluster.ts'
import { labSnapshot } from '../lab-snapshot.ts'
import type { CheckProblem, CommandResult } from './run-command.ts'

/** What `_about` in findings.sh prints. */
const aboutPattern = / # about: (([^\s/]+)\/([^\s/]+)\/(\S+))/g

const checkFinding = (finding: Finding): CheckFinding => ({ ...shownFinding(finding), id: findingId(finding) })

function callerOf({ call }: Finding, snapshot: Snapshot): CheckProblem['caller'] {
  const pod = call?.caller.type === 'pod' && snapshot.get('Pod', call.caller.pod.name, call.caller.pod.namespace)
  if (!pod) return undefined
  const { name } = workloadOf(pod, snapshot).metadata
  const { namespace } = pod.metadata
  const isShared = snapshot
    .list('Pod')
    .some((each) => each.metadata.namespace !== namespace && workloadOf(each, snapshot).metadata.name === name)
  return isShared ? { name, namespace } : { name }
}

function checkProblem(finding: Finding & Partial<Pick<Diagnosis, 'origin'>>, snapshot: Snapshot): CheckProblem {
  const origin = finding.origin && { kind: finding.origin.kind, name: finding.origin.metadata.name }
  return { ...checkFinding(finding), origin, caller: callerOf(finding, snapshot) }
}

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
  return { ...result, findings, problems: problems.toSorted(errorsFirst).map((each) => checkProblem(each, snapshot)) }
}
