import type { Flag } from '../../../api/machinery/flags/flag.ts'
import { LinearRegExp } from '../../../api/machinery/linear-regexp.ts'
import { align } from '../../common/tab-writer.ts'
import { computeValues } from '../chart/coalesce.ts'
import { bool, text, type Helm, type HelmCommand } from '../helm.ts'
import { hooksText, outputFlag, printAs, statusMeaning, statusText, table, timeText } from '../output.ts'
import { chartLabel, chartOf, type Release } from '../release/release.ts'
import { layouts } from '../time.ts'
import { toYaml } from '../values.ts'
import { valuesText } from './install.ts'
import { withMistake } from '../../common/mistake.ts'
import { namespaceType, objectMeaning } from '../../common/marks/meanings.ts'

/** The commands that show releases. */

const revisionFlag: Flag = {
  name: 'revision',
  type: 'int',
  default: '0',
  help: 'use this revision instead of the latest',
}
const maxFlag: Flag = { name: 'max', short: 'm', type: 'int', default: '256', help: 'maximum number of rows to show' }
const states = ['deployed', 'failed', 'pending', 'superseded', 'uninstalled', 'uninstalling']

const chosen = (helm: Helm): Promise<Release> => helm.storage.get(helm.args[0]!, helm.flags.int('revision'))
const appVersion = ({ chart }: Release): string => chart.metadata.appVersion ?? ''

async function list(helm: Helm): Promise<void> {
  const { flags } = helm
  const all = await helm.storage.list(flags.bool('all-namespaces') ? '' : helm.namespace, flags.text('selector'))
  const wanted = states.filter((state) => flags.bool(state))
  const latest = [...new Map(all.map((release) => [`${release.namespace}/${release.name}`, release])).values()]
  const filter = new LinearRegExp(flags.text('filter'))
  const key = (release: Release): string | number =>
    flags.bool('date') ? Date.parse(release.info.last_deployed ?? '') : release.name
  const releases = (wanted.join() === 'superseded' ? all : latest)
    .filter(
      ({ name, info }) => filter.test(name) && (wanted.length === 0 || wanted.includes(info.status.split('-')[0]!)),
    )
    .sort((a, b) => (key(a) < key(b) ? -1 : Number(key(a) > key(b))) * (flags.bool('reverse') ? -1 : 1))
    .slice(flags.int('offset'))
    .slice(0, flags.int('max') || undefined)
  if (flags.bool('short'))
    return printAs(
      helm,
      releases.map(({ name }) => name),
      () => releases.map(({ name }) => `${name}\n`).join(''),
    )
  const rows = releases.map((release) => ({
    name: release.name,
    namespace: release.namespace,
    revision: String(release.version),
    updated: timeText(release.info.last_deployed, flags.text('time-format') || layouts.string),
    status: release.info.status,
    chart: chartLabel(release),
    app_version: appVersion(release),
  }))
  const header = flags.bool('no-headers')
    ? []
    : [['NAME', 'NAMESPACE', 'REVISION', 'UPDATED', 'STATUS', 'CHART', 'APP VERSION']]
  const meanings = { 1: (name: string) => objectMeaning(namespaceType, { name }), 4: statusMeaning }
  printAs(helm, rows, () =>
    header.length + rows.length === 0
      ? '\n'
      : table([...header, ...rows.map(Object.values)], { hasHeadings: header.length > 0, meanings }),
  )
}

export const listCommand: HelmCommand = {
  use: 'list',
  aliases: ['ls'],
  short: 'list releases',
  flags: [
    ...[outputFlag, maxFlag, ...states.map((state) => bool(state, `show ${state} releases`))],
    bool('all-namespaces', 'list releases in all namespaces', 'A'),
    bool('short', 'print only names', 'q'),
    bool('date', 'sort by date', 'd'),
    bool('reverse', 'reverse the order', 'r'),
    bool('no-headers', 'omit the header row'),
    text('filter', 'show only names that match this regular expression', { short: 'f' }),
    text('selector', 'filter by the labels of the release Secrets', { short: 'l' }),
    text('time-format', 'format times with this Go time layout'),
    { name: 'offset', type: 'int', default: '0', help: 'number of releases to skip' },
  ],
  run: list,
}

export const historyCommand: HelmCommand = {
  use: 'history RELEASE_NAME',
  aliases: ['hist'],
  short: 'list the revisions of a release',
  args: [1, 1],
  flags: [outputFlag, { ...maxFlag, short: undefined }],
  async run(helm) {
    const history = await helm.storage.history(helm.args[0]!)
    if (history.length === 0)
      throw withMistake(new Error('release: not found'), { reason: 'unknown-release', name: helm.args[0] ?? '' })
    const rows = history.slice(-helm.flags.int('max')).map((release) => ({
      revision: release.version,
      updated: release.info.last_deployed,
      status: release.info.status,
      chart: chartLabel(release),
      app_version: appVersion(release),
      description: release.info.description ?? '',
    }))
    const cells = rows.map((row) =>
      Object.values({ ...row, updated: timeText(row.updated) }).map((cell) => String(cell).split('\n')[0]!),
    )
    printAs(helm, rows, () =>
      table([['REVISION', 'UPDATED', 'STATUS', 'CHART', 'APP VERSION', 'DESCRIPTION'], ...cells], {
        meanings: { 2: statusMeaning },
      }),
    )
  },
}

interface ServerTable {
  readonly columnDefinitions: readonly { readonly name: string; readonly priority: number }[]
  readonly rows: readonly { readonly cells: readonly unknown[] }[]
}

async function resourcesText({ cluster }: Helm, release: Release): Promise<string> {
  const byType = new Map<string, string[][]>()
  for (const resource of await cluster.resources(release.manifest ?? '', release.namespace, true)) {
    const found = (await cluster.get(resource, 'application/json;as=Table;v=v1;g=meta.k8s.io')) as
      ServerTable | undefined
    if (!found?.rows) continue
    const shown = (cells: readonly unknown[]): string[] =>
      cells.filter((_, at) => found.columnDefinitions[at]!.priority === 0).map((cell) => String(cell ?? ''))
    const type = `${String(resource.object['apiVersion']).split('/').at(-1)}/${resource.kind}`
    const lines = byType.get(type) ?? [shown(found.columnDefinitions.map(({ name }) => name.toUpperCase()))]
    byType.set(type, [...lines, ...found.rows.map(({ cells }) => shown(cells))])
  }
  return [...byType].map(([type, lines]) => `==> ${type}\n${align(lines, 6, 3)}\n`).join('')
}

export const statusCommand: HelmCommand = {
  use: 'status RELEASE_NAME',
  short: 'show the status of a release',
  args: [1, 1],
  flags: [outputFlag, revisionFlag],
  async run(helm) {
    const release = await chosen(helm)
    const resources = await resourcesText(helm, release)
    printAs(helm, { ...release, chart: undefined }, () => statusText(release, { resources }))
  },
}

function getter(
  name: string,
  short: string,
  show: (release: Release, helm: Helm) => string | void,
  flags: Flag[] = [],
): HelmCommand {
  return {
    use: `${name} RELEASE_NAME`,
    short,
    args: [1, 1],
    flags: [revisionFlag, ...flags],
    run: async (helm) => helm.streams.out(show(await chosen(helm), helm) ?? ''),
  }
}

function showValues(release: Release, helm: Helm): void {
  const all = helm.flags.bool('all')
  const values = all ? computeValues(chartOf(release), release.config ?? {}) : (release.config ?? null)
  printAs(helm, values, () => `${all ? 'COMPUTED' : 'USER-SUPPLIED'} VALUES:\n${toYaml(values)}`)
}

function showMetadata(release: Release, helm: Helm): void {
  const { name, namespace, version: revision, info, chart } = release
  const { name: chartName, version } = chart.metadata
  const data = {
    name,
    chart: chartName,
    version,
    appVersion: appVersion(release),
    namespace,
    revision,
    status: info.status,
  }
  const all = { ...data, deployedAt: info.last_deployed?.replace(/\.\d+/, ''), applyMethod: release.apply_method }
  const lines = Object.entries(all).map(
    ([key, value]) => `${key.replace(/[A-Z]/, '_$&').toUpperCase()}: ${value ?? ''}\n`,
  )
  printAs(helm, all, () => lines.join(''))
}

export const getCommand: HelmCommand = {
  use: 'get',
  short: "show a release's values, manifest, hooks, notes or metadata",
  subcommands: [
    getter('all', 'show all information about a release', (release) =>
      statusText(release, { chart: true, values: valuesText(release), manifests: true }),
    ),
    getter('hooks', "show a release's hooks", hooksText),
    getter('manifest', "show a release's manifest", ({ manifest = '' }) => `${manifest}\n`),
    getter('metadata', "show a release's metadata", showMetadata, [outputFlag]),
    getter('notes', "show a release's notes", ({ info }) => (info.notes ? `NOTES:\n${info.notes}\n` : '')),
    getter('values', "show a release's values", showValues, [
      outputFlag,
      bool('all', 'show all computed values, not only user-supplied ones', 'a'),
    ]),
  ],
}
