import { LinearRegExp } from '../../../api/machinery/linear-regexp.ts'
import { sha256 } from '../../../api/machinery/sha256.ts'
import { chartFromArchive } from '../chart/load.ts'
import { bool, text, type Helm, type HelmCommand } from '../helm.ts'
import { outputFlag, printAs, table } from '../output.ts'
import { builtInUrl } from '../repository/built-in.ts'
import { wantedVersion } from '../repository/locate.ts'
import { cachedIndex, indexPath, refreshIndex, repositories, saveRepositories } from '../repository/repositories.ts'
import { compareVersions, parseConstraint, parseVersion } from '../semver.ts'
import { refusedCommand } from '../unsimulated.ts'
import { toYaml } from '../values.ts'

const hint = `\norrery: the built-in repository works offline: helm repo add orrery ${builtInUrl}`
/** A search with more results fails. */
const searchRowsMax = 2_000

async function add(helm: Helm): Promise<void> {
  const [name, url] = helm.args as [string, string]
  if (name.includes('/'))
    throw new Error(`repository name (${name}) contains '/', please specify a different name without '/'`)
  const known = repositories(helm)
  const same = known.find((each) => each.name === name)
  if (same && !helm.flags.bool('force-update')) {
    if (same.url !== url) throw new Error(`repository name (${name}) already exists, please specify a different name`)
    return helm.print(`"${name}" already exists with the same configuration, skipping`)
  }
  await refreshIndex(helm, { name, url })
  saveRepositories(helm, [...known.filter((each) => each !== same), { name, url }])
  helm.print(`"${name}" has been added to your repositories`)
}

async function update(helm: Helm): Promise<void> {
  const known = repositories(helm)
  if (known.length === 0) throw new Error(`no repositories found. You must add one before updating${hint}`)
  const unknown = helm.args.find((name) => !known.some((each) => each.name === name))
  if (unknown) throw new Error(`no repositories found matching '${unknown}'.  Nothing will be updated`)
  helm.print('Hang tight while we grab the latest from your chart repositories...')
  const failed: string[] = []
  for (const repository of known.filter(({ name }) => helm.args.length === 0 || helm.args.includes(name))) {
    try {
      await refreshIndex(helm, repository)
      helm.print(`...Successfully got an update from the "${repository.name}" chart repository`)
    } catch (error) {
      helm.print(
        `...Unable to get an update from the "${repository.name}" chart repository (${repository.url}):\n\t${(error as Error).message}`,
      )
      failed.push(repository.url)
    }
  }
  if (failed.length > 0) throw new Error(`failed to update the following repositories: [${failed.join(' ')}]`)
  helm.print('Update Complete. ⎈Happy Helming!⎈')
}

function list(helm: Helm): void {
  const known = repositories(helm).map(({ name, url }) => ({ name, url }))
  if (known.length === 0 && helm.flags.text('output') === 'table')
    return helm.streams.err(`no repositories to show${hint}\n`)
  printAs(helm, known, () =>
    table([...(helm.flags.bool('no-headers') ? [] : [['NAME', 'URL']]), ...known.map(Object.values)], {
      hasHeadings: !helm.flags.bool('no-headers'),
    }),
  )
}

function remove(helm: Helm): void {
  for (const name of helm.args) {
    const known = repositories(helm)
    if (!known.some((each) => each.name === name)) throw new Error(`no repo named "${name}" found`)
    saveRepositories(
      helm,
      known.filter((each) => each.name !== name),
    )
    if (helm.connector.kindOfPath(indexPath(helm, name))) helm.machine.remove(indexPath(helm, name))
    helm.print(`"${name}" has been removed from your repositories`)
  }
}

async function index(helm: Helm): Promise<void> {
  const folder = helm.args[0]!
  const base = helm.flags.text('url').replace(/(?<=[^/])$/, '/')
  const entries = new Map<string, object[]>()
  for (const file of helm.machine
    .list(folder)
    .filter((name) => name.endsWith('.tgz'))
    .sort()
    .reverse()) {
    const bytes = helm.connector.readFileNow(`${folder}/${file}`)
    const { metadata } = await chartFromArchive(helm, bytes, `${folder}/${file}`)
    const entry = { ...metadata, created: helm.timestamp(), digest: sha256(bytes), urls: [base + file] }
    entries.set(metadata.name, [...(entries.get(metadata.name) ?? []), entry])
  }
  helm.machine.write(
    `${folder}/index.yaml`,
    toYaml({ apiVersion: 'v1', entries: Object.fromEntries(entries), generated: helm.timestamp() }),
  )
}

export const repoCommand: HelmCommand = {
  use: 'repo',
  short: 'manage chart repositories',
  subcommands: [
    {
      use: 'add [NAME] [URL]',
      short: 'add a chart repository',
      args: [2, 2],
      flags: [bool('force-update', 'replace an existing repository of the same name')],
      run: add,
    },
    {
      use: 'index [DIR]',
      short: 'write an index of the chart archives in a directory',
      args: [1, 1],
      flags: [text('url', "the repository's URL")],
      run: index,
    },
    {
      use: 'list',
      aliases: ['ls'],
      short: 'list chart repositories',
      flags: [outputFlag, bool('no-headers', 'omit the header row')],
      run: list,
    },
    {
      use: 'remove [REPO1 [REPO2 ...]]',
      aliases: ['rm'],
      short: 'remove chart repositories',
      args: [1, Infinity],
      run: remove,
    },
    {
      use: 'update [REPO1 [REPO2 ...]]',
      aliases: ['up'],
      short: 'refresh the cached repository indexes',
      args: [0, Infinity],
      run: update,
    },
  ],
}

async function search(helm: Helm): Promise<void> {
  const { flags } = helm
  const known = repositories(helm)
  if (known.length === 0) throw new Error(`no repositories configured${hint}`)
  const query = helm.args.join(' ')
  const expression = flags.bool('regexp') ? new LinearRegExp(query) : undefined
  const matches = (field: string): boolean =>
    expression?.test(field) ?? field.toLowerCase().includes(query.toLowerCase())
  const fits = parseConstraint(wantedVersion(helm) || '>0.0.0')
  const found: { rank: number; row: Record<string, string> }[] = []
  for (const repository of known) {
    for (const [chart, entries] of cachedIndex(helm, repository.name)) {
      const versions = entries
        .flatMap((entry) =>
          [parseVersion(entry.version)].flatMap((parsed) => (parsed && fits(parsed) ? [{ entry, parsed }] : [])),
        )
        .sort((a, b) => compareVersions(b.parsed, a.parsed))
      const name = `${repository.name}/${chart}`
      const newest = versions[0]?.entry.read()
      await helm.machine.pay(1)
      const rank = newest
        ? [chart, name, newest['description'], newest['keywords']].findIndex((field) => matches(String(field ?? '')))
        : -1
      for (const { entry } of rank < 0 ? [] : versions.slice(0, flags.bool('versions') ? undefined : 1)) {
        if (found.length === searchRowsMax)
          throw new Error(`more than ${searchRowsMax} results; search for a chart's name`)
        const { appVersion = '', description = '' } = entry.read()
        await helm.machine.pay(1)
        found.push({
          rank,
          row: {
            name,
            version: entry.version,
            app_version: String(appVersion),
            description: String(description).replace(/\s+/g, ' ').trim(),
          },
        })
      }
    }
  }
  if (found.length === 0 && flags.bool('fail-on-no-result')) throw new Error('no results found')
  const rows = found
    .sort((a, b) => a.rank - b.rank || (a.row['name']! < b.row['name']! ? -1 : Number(a.row['name']! > b.row['name']!)))
    .map(({ row }) => row)
  const header = ['NAME', 'CHART VERSION', 'APP VERSION', 'DESCRIPTION']
  printAs(helm, rows, () =>
    rows.length === 0
      ? 'No results found\n'
      : table([header, ...rows.map(Object.values)], { widthMax: flags.int('max-col-width') || Infinity }),
  )
}

export const searchCommand: HelmCommand = {
  use: 'search',
  short: 'search for charts',
  subcommands: [
    refusedCommand('hub'),
    {
      use: 'repo [keyword]',
      short: 'search the added repositories by keyword',
      args: [0, Infinity],
      flags: [
        outputFlag,
        bool('versions', 'show every version', 'l'),
        bool('regexp', 'treat the keyword as a regular expression', 'r'),
        bool('devel', 'show prereleases too'),
        bool('fail-on-no-result', 'fail if nothing is found'),
        text('version', 'show only versions that satisfy this constraint'),
        { name: 'max-col-width', type: 'int', default: '50', help: 'maximum column width' },
      ],
      run: search,
    },
  ],
}
