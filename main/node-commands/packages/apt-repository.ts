import { kubernetesVersion, patchReleases } from '../../api/machinery/kubernetes-version.ts'
import { decodeText } from '../../kernel/text-file.ts'
import type { FileSystem } from '../../node/runtime/files/file-system.ts'
import type { ProcessContext } from '../../node/runtime/processes/program.ts'

const minor = kubernetesVersion.replace(/\.\d+$/, '')
/** The only repository that nodes can reach. */
export const repositoryUrl = `https://pkgs.k8s.io/core:/stable:/${minor}/deb`
export const kubernetesSourceList = `deb [signed-by=/etc/apt/keyrings/kubernetes-apt-keyring.gpg] ${repositoryUrl}/ /\n`

const sourcesFolder = '/etc/apt/sources.list.d'
const listsFolder = '/var/lib/apt/lists'
const indexPath = `${listsFolder}/pkgs.k8s.io_Packages`
const index = ['kubeadm', 'kubectl', 'kubelet'].flatMap((name) =>
  patchReleases.map((release) => ({ name, version: `${release.slice(1)}-1.1` })),
)

/** A package's versions in the repository, newest first. Empty before the first `apt-get update`. */
export function availableVersions(files: FileSystem, name: string): string[] {
  return files.exists(indexPath) ? index.filter((each) => each.name === name).map(({ version }) => version) : []
}

function sourceUrls(files: FileSystem): string[] {
  const names = files.find(sourcesFolder)?.kind === 'directory' ? files.list(sourcesFolder) : []
  return ['/etc/apt/sources.list', ...names.map((name) => `${sourcesFolder}/${name}`)]
    .filter((path) => path.endsWith('.list') && files.find(path)?.kind === 'file')
    .flatMap((path) => decodeText(files.read(path)).split(/[\r\n]/))
    .flatMap((line) => /^deb\s+(?:\[[^\]]*\]\s+)?(\S+)/.exec(line.trim())?.[1]?.replace(/\/$/, '') ?? [])
}

export async function updateIndex(context: ProcessContext): Promise<number> {
  const { files, stdout, stderr } = context
  const urls = sourceUrls(files)
  await context.sleep(1_000)
  for (const [position, url] of urls.entries())
    await stdout.write(`${url === repositoryUrl ? 'Get' : 'Err'}:${position + 1} ${url}  InRelease\n`)
  if (urls.includes(repositoryUrl)) {
    files.makeDirectory(listsFolder, { parents: true })
    files.write(indexPath, index.map(({ name, version }) => `Package: ${name}\nVersion: ${version}\n`).join('\n'))
  } else if (files.exists(indexPath)) files.remove(indexPath)
  await stdout.write('Reading package lists... Done\n')
  for (const url of urls.filter((each) => each !== repositoryUrl))
    await stderr.write(`W: Failed to fetch ${url}/InRelease  Only ${repositoryUrl} is simulated\n`)
  return 0
}
