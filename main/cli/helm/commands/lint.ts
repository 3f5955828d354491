import type { Chart } from '../chart/chart.ts'
import { withMistake } from '../../common/mistake.ts'
import { refusalIn } from '../../common/unsimulated-flags.ts'
import { loadChart } from '../chart/load.ts'
import { withEnabledSubcharts } from '../chart/subcharts.ts'
import { bool, type Helm, type HelmCommand } from '../helm.ts'
import { parseManifest } from '../release/manifests.ts'
import { render } from '../release/render.ts'
import { valueAt, type Values } from '../values.ts'
import { assumedCapabilities, kubeVersionFlag } from './template.ts'
import { givenValues, valueFlags } from './value-flags.ts'

function chartFindings({ metadata, raw, subcharts, templates }: Chart): string[] {
  const { apiVersion, icon, dependencies = [], maintainers = [] } = metadata
  const unlisted = subcharts
    .map((sub) => sub.metadata.name)
    .filter((name) => !dependencies.some((each) => each.name === name))
  const wrongType = [...templates.keys()].filter((path) => !/\.(ya?ml|tpl|txt)$/.test(path))
  return [
    !/^v[12]$/.test(apiVersion) &&
      `[ERROR] Chart.yaml: apiVersion '${apiVersion}' is not valid. The value must be either "v1" or "v2"`,
    maintainers.some((each) => !each?.['name']) && '[ERROR] Chart.yaml: each maintainer requires a name',
    !icon && '[INFO] Chart.yaml: icon is recommended',
    !raw.has('values.yaml') && '[INFO] values.yaml: file does not exist',
    templates.size === 0 && '[WARNING] templates/: directory does not exist',
    ...wrongType.map(
      (path) =>
        `[ERROR] ${path}: file extension '${/\.[^./]*$|$/.exec(path)![0]}' not valid. Valid extensions are .yaml, .yml, .tpl, or .txt`,
    ),
    unlisted.length > 0 && `[ERROR] charts/: chart metadata is missing these dependencies: ${unlisted.join(',')}`,
  ].filter((finding) => finding !== false)
}

function objectFindings(path: string, object: unknown): string[] {
  const [kind, name] = [valueAt(object, 'kind'), String(valueAt(object, 'metadata.name') ?? '')]
  const file = path.slice(path.indexOf('/') + 1)
  if (kind === undefined) return []
  const lacksSelector =
    /^(Deployment|ReplicaSet|DaemonSet|StatefulSet)$/.test(String(kind)) && !valueAt(object, 'spec.selector')
  const isBadName =
    !/Role|APIService|CertificateSigningRequest/.test(String(kind)) &&
    !/^[a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?$/.test(name)
  return [
    ...(isBadName
      ? [`[WARNING] ${file}: object name does not conform to Kubernetes naming requirements: "${name}"`]
      : []),
    ...(lacksSelector
      ? [`[ERROR] ${file}: a ${String(kind)} must contain matchLabels or matchExpressions, and "${name}" does not`]
      : []),
  ]
}

async function findingsOf(helm: Helm, path: string, values: Values): Promise<string[]> {
  const findings: string[] = []
  let place = 'Chart.yaml'
  try {
    const loaded = await loadChart(helm, path)
    findings.push(...chartFindings(loaded))
    place = 'templates/'
    const { dependencies } = loaded.metadata
    const present = dependencies?.filter(({ name }) => loaded.subcharts.some(({ metadata }) => metadata.name === name))
    const missing = dependencies?.filter((each) => !present!.includes(each)).map(({ name }) => name) ?? []
    if (missing.length > 0)
      findings.push(`[WARNING] ${path}: chart directory is missing these dependencies: ${missing.join(',')}`)
    const chart = withEnabledSubcharts({ ...loaded, metadata: { ...loaded.metadata, dependencies: present } }, values)
    const { manifests, hooks } = await render(helm, {
      ...{ chart, values, name: 'test-release', revision: 1, isUpgrade: false, online: false, lenient: true },
      capabilities: assumedCapabilities(helm),
      skipSchema: helm.flags.bool('skip-schema-validation'),
    })
    for (const { path: file, content } of [
      ...manifests,
      ...hooks.map((hook) => ({ path: hook.path, content: hook.manifest })),
    ]) {
      await helm.environment.pace?.(content.length)
      findings.push(...objectFindings(file, parseManifest(file, content)))
    }
  } catch (error) {
    if (refusalIn(error)) throw error
    findings.push(`[ERROR] ${place}: ${(error as Error).message}`)
  }
  return findings
}

export const lintCommand: HelmCommand = {
  use: 'lint PATH',
  short: 'check a chart for errors and bad practices',
  args: [0, Infinity],
  flags: [
    ...valueFlags,
    kubeVersionFlag,
    bool('strict', 'fail on warnings'),
    bool('quiet', 'print only warnings and errors'),
    bool('skip-schema-validation', 'do not check values against values.schema.json'),
  ],
  async run(helm) {
    const { flags } = helm
    const paths = helm.args.length > 0 ? helm.args : ['.']
    const values = await givenValues(helm)
    let [failed, printed] = [0, 0]
    for (const path of paths) {
      const findings = (await findingsOf(helm, path, values)).filter(
        (each) => !flags.bool('quiet') || !each.startsWith('[INFO]'),
      )
      if (findings.some((each) => each.startsWith('[ERROR]') || (flags.bool('strict') && each.startsWith('[WARNING]'))))
        failed++
      if (flags.bool('quiet') && findings.length === 0) continue
      printed++
      helm.print([`==> Linting ${path}`, ...findings, ''].join('\n'))
    }
    const summary = `${paths.length} chart(s) linted, ${failed} chart(s) failed`
    const missing = paths.find((path) => !helm.connector.kindOfPath(path))
    if (missing !== undefined && failed > 0)
      throw withMistake(new Error(summary), { reason: 'missing-file', path: missing })
    if (failed > 0) throw new Error(summary)
    if (printed > 0) helm.print(summary)
  },
}
