import { sha256 } from '../../../api/machinery/sha256.ts'
import { escapeHtml } from '../../../api/machinery/go-text.ts'
import { encodeBytes } from '../../../kernel/byte-text.ts'
import { writeArchive } from '../chart/archive.ts'
import type { Dependency } from '../chart/chart.ts'
import { chartFromArchive, loadChart, readValuesFile } from '../chart/load.ts'
import { bool, type Helm, type HelmCommand } from '../helm.ts'
import { table } from '../output.ts'
import { downloadChart } from '../repository/locate.ts'
import { repositories } from '../repository/repositories.ts'
import { satisfies } from '../semver.ts'
import { toYaml } from '../values.ts'
import { joined } from '../../common/marks/printed.ts'

/** Helm hashes the JSON encoding of both lists, so the field order must match its structs. */
function lockDigest(wanted: readonly Dependency[], locked: readonly Dependency[]): string {
  const ordered = ({
    name,
    version,
    repository = '',
    condition,
    tags,
    enabled,
    alias,
    ...rest
  }: Dependency): object => ({
    ...{ name, version: version || undefined, repository, condition, tags, enabled: enabled || undefined },
    'import-values': rest['import-values'],
    alias,
  })
  return `sha256:${sha256(encodeBytes(escapeHtml(JSON.stringify([wanted.map(ordered), locked.map(ordered)]))))}`
}

/** Resolves a repository given as `@name` or `alias:name` to its URL. */
function withUrl(helm: Helm, dependency: Dependency): Dependency {
  const name = /^(?:@|alias:)(.*)/.exec(dependency.repository ?? '')?.[1]
  if (name === undefined) return dependency
  const url = repositories(helm).find((each) => each.name === name)?.url
  if (!url)
    throw new Error(`no repository definition for ${dependency.repository}. Please add them via 'helm repo add'`)
  return { ...dependency, repository: url }
}

async function fetchDependency(
  helm: Helm,
  folder: string,
  { name, version = '', repository = '' }: Dependency,
): Promise<Uint8Array> {
  if (repository.startsWith('file://')) {
    const path = repository.slice('file://'.length)
    const chart = await loadChart(helm, path.startsWith('/') ? path : `${folder}/${path}`)
    if (!satisfies(chart.metadata.version, version || '*'))
      throw new Error(`can't get a valid version for dependency ${name}`)
    return writeArchive(chart.metadata.name, chart.raw, helm.environment.now())
  }
  helm.print(`Downloading ${name} from repo ${repository}`)
  const isRegistry = repository.startsWith('oci://')
  return downloadChart(
    helm,
    isRegistry ? `${repository.replace(/\/$/, '')}/${name}` : name,
    version,
    isRegistry ? '' : repository,
  )
}

/**
 * Downloads the dependencies into `charts/`. With `fromLock`, it uses the versions in the lock file, if there is one.
 */
export async function updateDependencies(helm: Helm, folder: string, fromLock: boolean): Promise<void> {
  const { machine, connector } = helm
  if (connector.kindOfPath(folder) !== 'folder') throw new Error('only unpacked charts can be updated')
  const chart = await loadChart(helm, folder)
  const wanted = (chart.metadata.dependencies ?? []).map((each) => withUrl(helm, each))
  if (wanted.length === 0) return
  const lockName = chart.metadata.apiVersion === 'v1' ? 'requirements.lock' : 'Chart.lock'
  const lock = chart.raw.has(lockName) ? readValuesFile(chart.raw.get(lockName)!, lockName) : undefined
  const pinned = fromLock ? (lock?.['dependencies'] as Dependency[] | undefined) : undefined
  if (pinned && lock!['digest'] !== lockDigest(wanted, pinned))
    throw new Error(
      `the lock file (${lockName}) is out of sync with the dependencies file (Chart.yaml). Please update the dependencies`,
    )
  helm.print(`Saving ${wanted.length} charts`)
  const archives = new Map<string, Uint8Array>()
  const locked: Dependency[] = []
  for (const dependency of pinned ?? wanted) {
    const { name, repository } = dependency
    let { version } = dependency
    if (repository) {
      const bytes = await fetchDependency(helm, folder, dependency)
      const { metadata } = await chartFromArchive(helm, bytes, name)
      version = metadata.version
      archives.set(`${metadata.name}-${version}.tgz`, bytes)
    } else if (!connector.kindOfPath(`${folder}/charts/${name}`))
      throw new Error(`directory ${folder}/charts/${name} not found`)
    locked.push({ name, repository, version })
  }
  const digest = lockDigest(wanted, locked)
  const lockTarget = digest === lock?.['digest'] ? undefined : machine.linkTarget(`${folder}/${lockName}`)
  if (lockTarget !== undefined) throw new Error(`the ${lockName} file is a symlink to ${JSON.stringify(lockTarget)}`)
  // Write files only after every download has succeeded.
  saveArchives(helm, `${folder}/charts`, archives)
  helm.print('Deleting outdated charts')
  const local = wanted.filter(({ repository }) => !repository).map(({ name }) => name)
  for (const name of machine.list(`${folder}/charts`)) {
    const path = `${folder}/charts/${name}`
    if (name.endsWith('.tgz') && !archives.has(name) && (await isOutdated(helm, path, local))) machine.remove(path)
  }
  if (digest !== lock?.['digest'])
    machine.write(`${folder}/${lockName}`, toYaml({ dependencies: locked, digest, generated: helm.timestamp() }))
}

/** After a failure the new files are removed, so that no chart is left in two versions. */
function saveArchives({ machine, connector }: Helm, folder: string, archives: ReadonlyMap<string, Uint8Array>): void {
  const added: string[] = []
  try {
    for (const [name, bytes] of archives) {
      const path = `${folder}/${name}`
      // Helm moves each file into place, which replaces a link instead of writing through it.
      if (machine.linkTarget(path) !== undefined) machine.remove(path)
      const isNew = !connector.kindOfPath(path)
      machine.write(path, bytes)
      if (isNew) added.push(path)
    }
  } catch (error) {
    for (const path of added) machine.remove(path)
    throw error
  }
}

/** Only a chart archive can be outdated, and not that of a dependency without a repository. */
async function isOutdated(helm: Helm, path: string, local: readonly string[]): Promise<boolean> {
  if (helm.connector.kindOfPath(path) !== 'file') return false
  try {
    return !local.includes((await loadChart(helm, path)).metadata.name)
  } catch (error) {
    helm.print(`Could not verify ${path} for deletion: ${(error as Error).message} (Skipping)`)
    return false
  }
}

async function list(helm: Helm): Promise<void> {
  const [folder = '.'] = helm.args
  const { metadata, subcharts, raw } = await loadChart(helm, folder)
  if (!metadata.dependencies)
    return helm.print(`WARNING: no dependencies at ${folder.replace(/^\.$|\/$/, '')}${folder === '.' ? '' : '/'}charts`)
  const rows = metadata.dependencies.map(({ name, version = '', repository = '' }) => {
    const found = subcharts.find((sub) => sub.metadata.name === name)?.metadata
    const fits = found && (found.version === version || satisfies(found.version, version))
    return [
      name,
      version,
      repository,
      !found ? 'missing' : !fits ? 'wrong version' : raw.has(`charts/${name}/Chart.yaml`) ? 'unpacked' : 'ok',
    ]
  })
  helm.streams.out(...joined([table([['NAME', 'VERSION', 'REPOSITORY', 'STATUS'], ...rows], { widthMax: 80 }), '\n']))
}

const fetcher = (use: string, short: string, fromLock: boolean): HelmCommand => ({
  use,
  short,
  args: [0, 1],
  flags: [bool('skip-refresh', 'do not refresh cached repository indexes (this helm never does)')],
  run: (helm) => updateDependencies(helm, helm.args[0] ?? '.', fromLock),
})

export const dependencyCommand: HelmCommand = {
  use: 'dependency',
  aliases: ['dep', 'dependencies'],
  short: "manage a chart's dependencies",
  subcommands: [
    fetcher('build CHART', 'fill charts/ with the versions that Chart.lock pins', true),
    {
      use: 'list CHART',
      aliases: ['ls'],
      short: "list a chart's dependencies and their status",
      args: [0, 1],
      run: list,
    },
    {
      ...fetcher('update CHART', 'resolve the dependencies in Chart.yaml and download them to charts/', false),
      aliases: ['up'],
    },
  ],
}
