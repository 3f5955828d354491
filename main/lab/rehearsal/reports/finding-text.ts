import { scenarioTitles, type Finding, type ObjectPatch } from '../../../../preload/contract/rehearsal.ts'
import { counted, figure } from '../../../../preload/contract/rehearsal-summary.ts'
import { formatYaml } from '../../../api/machinery/codec/yaml-format.ts'
import { keyOfId } from '../../../experiments/rehearsal/input/objects.ts'
import { groupedByFix } from '../../../experiments/rehearsal/report/ranking.ts'
import type { PublishedReport } from './report.ts'
import { indented, section, seedsText, workloadName } from './wording.ts'

export const groupsOf = ({ findings }: PublishedReport): ReturnType<typeof groupedByFix> =>
  groupedByFix(findings.filter(({ waiver }) => !waiver))
const holdsAlways = ({ kind }: Finding): boolean => ['no-backend', 'undeclared-port', 'port-conflict'].includes(kind)
export const scenarioOf = (finding: Finding): string =>
  holdsAlways(finding) ? '' : `, ${scenarioTitles[finding.scenario].toLowerCase()}`

/** A section for each fix: its worst finding in full, the others in short, and the patches. */
export function findingSections(report: PublishedReport): string[] {
  const numberOf = (finding: Finding): number => report.findings.indexOf(finding) + 1
  const heading = (finding: Finding): string => {
    const source = report.workloads.find((each) => keyOfId(each) === keyOfId(finding.workload))?.source
    const place = `${workloadName(finding.workload)}${source ? ` (${source})` : ''}${scenarioOf(finding)}`
    return `Finding ${numberOf(finding)}: ${place} [${finding.severity}, ${finding.kind}]`
  }
  const inShort = (finding: Finding): string[] => [
    heading(finding),
    ...indented([
      `${finding.title}. ${effectOf(finding)}`,
      ...(finding.kind === 'lost-requests' ? [] : [`Cause: ${finding.cause}`]),
      ...(finding.caveat ? [finding.caveat] : []),
    ]),
  ]
  return [
    ...groupsOf(report).flatMap((group) => {
      const [first, ...others] = group
      const also = others.length > 0 ? ['The same fix helps with:', ...indented(others.flatMap(inShort))] : []
      return section(heading(first), [...causeLines(first), ...fixLines(group), ...also, ...patchLines(group)])
    }),
    ...section(
      'Waived',
      report.findings.flatMap((each) =>
        each.waiver ? [heading(each), `  ${each.title}. Reason: ${each.waiver}`] : [],
      ),
    ),
  ]
}

export const findingLines = (finding: Finding): string[] => [
  ...causeLines(finding),
  ...fixLines([finding]),
  ...patchLines([finding]),
]

function causeLines(finding: Finding): string[] {
  const { title, affectedRuns, runs, seeds, cause, causes, caveat } = finding
  const [main, ...others] = causes
  return [
    holdsAlways(finding)
      ? `${title}.`
      : `${title}, in ${affectedRuns} of ${counted(runs, 'run')} (${seedsText(seeds)}).`,
    main && finding.kind === 'lost-requests'
      ? `Cause, for ${counted(main.count, 'request')}: ${main.text}`
      : `Cause: ${cause}`,
    ...indented(main?.trace.length ? ['The first such request:', ...indented(main.trace)] : []),
    ...others.map(({ count, text }) => `Also, for ${counted(count, 'request')}: ${text}`),
    ...(caveat ? [caveat] : []),
  ]
}

function effectOf({ fix, kind }: Finding): string {
  const { affectedRuns, runs, lost } = fix!.after
  const losses = `${lost === 0 ? 'no' : figure(lost)} ${lost > 1 ? 'requests were' : 'request was'} lost`
  if (kind === 'lost-requests') return `With the fix, ${losses}.`
  const effect =
    affectedRuns === 0 ? 'no longer happened' : `still happened in ${affectedRuns} of ${counted(runs, 'run')}`
  return `With the fix, this ${effect}${lost > 0 ? `; ${losses}` : ''}.`
}

function fixLines(group: readonly [Finding, ...Finding[]]): string[] {
  const [first] = group
  const risks = new Set(group.flatMap(({ fix }) => fix?.risks ?? []))
  return first.fix
    ? [`Fix: ${first.fix.title}. ${effectOf(first)}`, ...[...risks].map((risk) => `Not tested: ${risk}`)]
    : []
}

/** Patches and new objects are separate streams, because a kustomization lists them in different fields. */
function patchLines(group: readonly Finding[]): string[] {
  const patches = group.flatMap(({ fix }) => fix?.patches ?? [])
  const namespaces = new Set(patches.map(({ target }) => target.namespace))
  return ['patch', 'create'].flatMap((action) => {
    const documents = new Set(
      patches.filter((each) => each.action === action).map((each) => documentOf(each, namespaces.size > 1)),
    )
    return documents.size > 0 ? ['', ...indented([...documents].join('---\n').trimEnd().split('\n'))] : []
  })
}

/** A patch names its target, so that both `kubectl patch --patch-file` and a kustomization's `patches` take it. */
function documentOf({ action, target, body, inKustomization }: ObjectPatch, needsNamespace: boolean): string {
  const { apiVersion, kind, name, namespace } = target
  const metadata = inKustomization ?? {
    name,
    ...(needsNamespace && { namespace }),
    ...(body.metadata as object | undefined),
  }
  const [what, field] = action === 'create' ? ['New object', 'resources'] : ['Strategic merge patch', 'patches']
  const where = inKustomization ? `, for the kustomization's ${field}` : ''
  return `# ${what}${where}\n${formatYaml({ apiVersion, kind, ...body, metadata }).trimEnd()}\n`
}
