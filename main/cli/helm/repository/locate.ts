import type { Flag } from '../../../api/machinery/flags/flag.ts'
import { sha256 } from '../../../api/machinery/sha256.ts'
import type { Chart } from '../chart/chart.ts'
import { chartFromArchive, loadChart } from '../chart/load.ts'
import { bool, text, type Helm } from '../helm.ts'
import { bestVersion } from '../semver.ts'
import type { IndexEntry } from './index-file.ts'
import { cachedIndex, fetchFile, fetchIndex, repositories } from './repositories.ts'
import { unknownChoice, withMistake } from '../../common/mistake.ts'
import { labelled } from '../../common/marks/labelled.ts'

export const chartFlags: readonly Flag[] = [
  text('version', 'chart version or version constraint; default: the latest'),
  text('repo', 'the URL of the chart repository'),
  bool('devel', 'use prereleases too'),
]

export const wantedVersion = ({ flags }: Helm): string =>
  flags.text('version') || (flags.bool('devel') ? '>0.0.0-0' : '')

/** Loads a chart from a directory, an archive, `repo/name`, a URL or an `oci://` reference. */
export async function locateChart(helm: Helm, reference: string): Promise<Chart> {
  const repository = helm.flags.text('repo')
  if (!repository && helm.connector.kindOfPath(reference)) return loadChart(helm, reference)
  if (/^[./]/.test(reference))
    throw withMistake(new Error(`path "${reference}" not found`), { reason: 'missing-file', path: reference })
  return chartFromArchive(helm, await downloadChart(helm, reference, wantedVersion(helm), repository), reference)
}

export async function downloadChart(
  helm: Helm,
  reference: string,
  version: string,
  repositoryUrl = '',
): Promise<Uint8Array> {
  if (reference.startsWith('oci://')) return fromRegistry(helm, reference.slice('oci://'.length), version)
  if (reference.includes('://')) return fetchFile(helm, reference)
  if (repositoryUrl) {
    const { charts } = await fetchIndex(helm, repositoryUrl)
    const missing = `chart "${reference}"${version && ` version "${version}"`} not found in ${repositoryUrl} repository`
    return fromIndex(helm, repositoryUrl, charts.get(reference), version, missing)
  }
  const [name, chart] = reference.split(/\/(.*)/)
  if (!chart)
    throw withMistake(new Error(`non-absolute URLs should be in form of repo_name/path_to_chart, got: ${reference}`), {
      reason: 'chart-without-repository',
      name: reference,
    })
  const repository = repositories(helm).find((each) => each.name === name)
  if (!repository)
    throw withMistake(
      new Error(`repo ${name} not found`),
      unknownChoice(
        'repository',
        name ?? '',
        repositories(helm).map((each) => each.name),
      ),
    )
  const index = cachedIndex(helm, repository.name)
  const entries = index.get(chart)
  const reason = entries ? `no chart version found for ${chart}-${version}` : 'no chart name found'
  const missing = `chart "${chart}" matching ${version} not found in ${name} index. (try 'helm repo update'): ${reason}`
  if (!entries) throw withMistake(new Error(missing), unknownChoice('chart', chart, [...index.keys()]))
  return fromIndex(helm, repository.url, entries, version, missing)
}

async function fromIndex(
  helm: Helm,
  base: string,
  entries: readonly IndexEntry[] = [],
  wanted: string,
  missing: string,
): Promise<Uint8Array> {
  const version = bestVersion(
    entries.map((entry) => entry.version),
    wanted,
  )
  const entry = entries.find((each) => each.version === version)?.read()
  if (!entry) throw new Error(missing)
  const [url] = Array.isArray(entry['urls']) ? entry['urls'].map(String) : []
  if (!url) throw new Error(`chart "${String(entry['name'])}" has no downloadable URLs`)
  if (url.startsWith('oci://')) return fromRegistry(helm, url.slice('oci://'.length), version!)
  const bytes = await fetchFile(helm, new URL(url, `${base.replace(/\/+$/, '')}/`).href)
  const { digest } = entry
  if (typeof digest === 'string' && /^[\da-f]{64}$/.test(digest) && digest !== sha256(bytes))
    helm.streams.err(...labelled(`WARNING: the digest of ${url} does not match the repository index\n`))
  return bytes
}

async function fromRegistry({ machine, streams }: Helm, reference: string, wanted: string): Promise<Uint8Array> {
  const [, name = '', given] = /^([^/]+\/[^:@]*)(?:[:@](.+))?$/.exec(reference) ?? []
  if (name === '') throw new Error(`invalid reference: missing repository in oci://${reference}`)
  let tag = given ?? (/^v?\d+\.\d+\.\d+\S*$/.test(wanted) ? wanted : undefined)
  // An OCI tag cannot contain `+`, so Helm stores it as `_`.
  tag ??= bestVersion(
    (await machine.ociTags(name)).map((each) => each.replace('_', '+')),
    wanted,
  )
  if (!tag) throw new Error(`could not locate a version matching provided version string ${wanted}`)
  const { bytes, digest } = await machine.ociChart(name, tag.replace('+', '_'))
  streams.err(`Pulled: ${name}:${tag}\nDigest: ${digest}\n`)
  return bytes
}
