import { kubernetesVersion } from '../../api/machinery/kubernetes-version.ts'
import type { FileSystem } from '../../node/runtime/files/file-system.ts'
import type { RuntimeIdentity } from '../../node/runtime/identity.ts'
import { basePackages } from './base-packages.ts'
import { statusText, type Package } from '../../programs/packages/dpkg-status.ts'

/** dpkg's database of installed packages. */
export const statusPath = '/var/lib/dpkg/status'
const suffix = '-1.1'

/**
 * The initial dpkg status file of a Kubernetes node. The Kubernetes packages are held, as kubeadm's documentation
 * advises.
 */
export function packageStatus(runtime: RuntimeIdentity, version: string = kubernetesVersion): string {
  const kubernetes = `${version.slice(1)}${suffix}`
  const runtimePackage =
    { containerd: 'containerd.io', 'cri-o': 'cri-o', docker: 'docker-ce' }[runtime.name] ?? runtime.name
  const packages: Package[] = [
    {
      name: runtimePackage,
      status: 'install ok installed',
      version: `${runtime.version.replace(/^v/, '')}-1`,
      description: 'An open and reliable container runtime',
    },
    {
      name: 'cri-tools',
      status: 'install ok installed',
      version: `1.36.0${suffix}`,
      description: 'Container Runtime Interface Tools',
    },
    {
      name: 'kubeadm',
      status: 'hold ok installed',
      version: kubernetes,
      description: 'Command-line utility for administering a Kubernetes cluster',
    },
    {
      name: 'kubectl',
      status: 'hold ok installed',
      version: kubernetes,
      description: 'Command-line utility for interacting with a Kubernetes cluster',
    },
    {
      name: 'kubelet',
      status: 'hold ok installed',
      version: kubernetes,
      description: 'Node agent for Kubernetes clusters',
    },
    {
      name: 'kubernetes-cni',
      status: 'install ok installed',
      version: `1.8.0${suffix}`,
      description: 'Binaries required to provision kubernetes container networking',
    },
  ]
  return packages.map(statusText).join('\n')
}

/** Lists the installed packages. Base packages are added here because the initial status file omits them. */
export function packagesIn(files: FileSystem): Package[] {
  const recorded = recordedPackages(files)
  const base = basePackages
    .filter(([name]) => !recorded.some((each) => each.name === name))
    .filter(([name]) => name !== 'runc' || files.exists('/usr/sbin/runc'))
    .map(([name, version, description]) => ({ name, version, description, status: 'install ok installed' }))
  return [...recorded, ...base].sort((a, b) => (a.name < b.name ? -1 : 1))
}

function recordedPackages(files: FileSystem): Package[] {
  if (files.find(statusPath)?.kind !== 'file') return []
  return files
    .readText(statusPath)
    .split(/\n{2,}/)
    .filter((paragraph) => paragraph.trim() !== '')
    .map((paragraph) => {
      const field = (name: string): string => new RegExp(`^${name}: (.*)$`, 'm').exec(paragraph)?.[1] ?? ''
      return {
        name: field('Package'),
        status: field('Status'),
        version: field('Version'),
        description: field('Description'),
      }
    })
}

export function savePackages(files: FileSystem, packages: readonly Package[]): void {
  files.write(statusPath, packages.map(statusText).join('\n'))
}

/** The Kubernetes release of a node's package, such as `v1.36.2`. */
export function installedVersion(files: FileSystem, name: 'kubeadm' | 'kubectl' | 'kubelet'): string {
  const version = packagesIn(files).find((each) => each.name === name)?.version
  return version ? `v${version.split('-')[0]}` : kubernetesVersion
}

export const isHeld = ({ status }: Package): boolean => status.startsWith('hold')

/** Matches a pattern in which `*` is a wildcard. */
export function matches(pattern: string, text: string): boolean {
  const [first = '', ...middle] = pattern.split('*')
  const last = middle.pop()
  if (last === undefined) return text === pattern
  let from = first.length
  for (const part of middle) {
    const at = text.indexOf(part, from)
    if (at < 0) return false
    from = at + part.length
  }
  return text.startsWith(first) && text.slice(from).endsWith(last)
}

export const matching = (packages: readonly Package[], patterns: readonly string[]): Package[] =>
  packages.filter(({ name }) => patterns.length === 0 || patterns.some((pattern) => matches(pattern, name)))
