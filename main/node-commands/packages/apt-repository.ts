import { isRelease, nearestRelease, patchVersions, releases, type Release } from '../../api/machinery/releases.ts'
import { decodeText } from '../../kernel/text-file.ts'
import type { FileSystem } from '../../node/runtime/files/file-system.ts'
import type { ProcessContext } from '../../node/runtime/processes/program.ts'

const sourcesFolder = '/etc/apt/sources.list.d'
const listsFolder = '/var/lib/apt/lists'
export const sourceListPath = `${sourcesFolder}/kubernetes.list`
/** Orrery 0.3 and earlier had one repository, and stored labs may have its index. */
const earlierIndex = { release: '1.36', path: `${listsFolder}/pkgs.k8s.io_Packages` }
const packageNames = ['kubeadm', 'kubectl', 'kubelet']
const repositoryPattern =
  /^https:\/\/(?:pkgs\.k8s|pkgs\.kubernetes|packages\.kubernetes)\.io\/core:\/stable:\/([^/]+)\/deb$/
const manual = 'administration.md#change-the-package-repository'

/** The source list of a node whose packages have this version. Each minor release has its own repository. */
export const kubernetesSourceList = (version: string): string =>
  `deb [signed-by=/etc/apt/keyrings/kubernetes-apt-keyring.gpg] https://pkgs.k8s.io/core:/stable:/v${nearestRelease(version)}/deb/ /\n`

const indexPath = (release: Release): string => `${listsFolder}/pkgs.k8s.io_core:_stable:_v${release}_deb_Packages`
const debianVersions = (release: Release): string[] => patchVersions(release).map((each) => `${each.slice(1)}-1.1`)

function releaseAt(url: string): Release | undefined {
  const folder = repositoryPattern.exec(url)?.[1] ?? ''
  const release = folder.slice(1)
  return folder.startsWith('v') && isRelease(release) ? release : undefined
}

/**
 * A package's versions, newest first, with their repositories' URLs. As in apt, a repository counts only while it is
 * in a source list, and after `apt-get update`.
 */
export function availableVersions(files: FileSystem, name: string): Map<string, string> {
  if (!packageNames.includes(name)) return new Map()
  const urls = sourceUrls(files)
  const hasIndex = (release: Release): boolean =>
    files.exists(indexPath(release)) || (release === earlierIndex.release && files.exists(earlierIndex.path))
  return new Map(
    releases.toReversed().flatMap((release) => {
      const url = urls.find((each) => releaseAt(each) === release)
      return url && hasIndex(release) ? debianVersions(release).map((version) => [version, url] as const) : []
    }),
  )
}

/** The repositories in one-line `.list` files and deb822 `.sources` files. */
function sourceUrls(files: FileSystem): string[] {
  const names = files.find(sourcesFolder)?.kind === 'directory' ? files.list(sourcesFolder) : []
  const urls = ['/etc/apt/sources.list', ...names.map((name) => `${sourcesFolder}/${name}`)]
    .filter((path) => /\.(list|sources)$/.test(path) && files.find(path)?.kind === 'file')
    .flatMap((path) => (path.endsWith('.list') ? oneLineUrls : deb822Urls)(decodeText(files.read(path))))
  return [...new Set(urls.map((url) => url.replace(/\/$/, '')))]
}

const oneLineUrls = (text: string): string[] =>
  text.split(/[\r\n]/).flatMap((line) => /^deb\s+(?:\[[^\]]*\]\s+)?(\S+)/.exec(line.trim())?.[1] ?? [])

const deb822Urls = (text: string): string[] =>
  text
    .split(/\r?\n\r?\n/)
    .filter((stanza) => !/^Enabled:[ \t]*no/im.test(stanza))
    .flatMap((stanza) => /^URIs:(.*)/im.exec(stanza)?.[1]!.match(/\S+/g) ?? [])

/** pkgs.k8s.io has no folder for a patch version, or for a version without its `v`. */
const isForbidden = (url: string): boolean => !/^v\d+\.\d+$/.test(repositoryPattern.exec(url)?.[1] ?? 'v0.0')

export async function updateIndex(context: ProcessContext): Promise<number> {
  const { files, stdout, stderr } = context
  const urls = sourceUrls(files)
  await context.sleep(1_000)
  for (const [position, url] of urls.entries())
    await stdout.write(
      `${releaseAt(url) ? 'Get' : 'Err'}:${position + 1} ${url}  InRelease\n${isForbidden(url) ? '  403  Forbidden\n' : ''}`,
    )
  if (files.exists(earlierIndex.path)) files.remove(earlierIndex.path)
  for (const release of releases) {
    if (urls.some((url) => releaseAt(url) === release)) writeIndex(files, release)
    else if (files.exists(indexPath(release))) files.remove(indexPath(release))
  }
  await stdout.write('Reading package lists... Done\n')
  for (const url of urls.filter((each) => !releaseAt(each))) {
    if (isForbidden(url))
      await stderr.write(
        `E: Failed to fetch ${url}/InRelease  403  Forbidden\nE: The repository '${url}  InRelease' is not signed.\n`,
      )
    else
      context.notSimulated(
        `the apt repository ${url}`,
        `it has no packages; nodes reach only pkgs.k8s.io, for Kubernetes ${releases.join(', ')}`,
        { manual },
      )
  }
  return urls.some(isForbidden) ? 100 : 0
}

function writeIndex(files: FileSystem, release: Release): void {
  const entries = packageNames.flatMap((name) =>
    debianVersions(release).map((version) => `Package: ${name}\nVersion: ${version}\n`),
  )
  files.makeDirectory(listsFolder, { parents: true })
  files.write(indexPath(release), entries.join('\n'))
}
