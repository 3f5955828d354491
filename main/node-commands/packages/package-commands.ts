import { kubernetesVersion } from '../../api/machinery/kubernetes-version.ts'
import type { FileSystem } from '../../node/runtime/files/file-system.ts'
import type { RuntimeIdentity } from '../../node/runtime/identity.ts'
import type { Program, ProcessContext } from '../../node/runtime/processes/program.ts'
import { basePackages } from './base-packages.ts'

/** dpkg's database of installed packages. */
export const statusPath = '/var/lib/dpkg/status'
const suffix = '-1.1'

export interface Package {
  readonly name: string
  /** `install ok installed`, or `hold ok installed` for a held package. */
  readonly status: string
  readonly version: string
  readonly description: string
}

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
  return packages.map(textOf).join('\n')
}

const textOf = ({ name, status, version, description }: Package): string =>
  `Package: ${name}\nStatus: ${status}\nPriority: optional\nSection: admin\nArchitecture: amd64\nVersion: ${version}\nDescription: ${description}\n`

/** Lists the installed packages. Base packages are added here because the initial status file omits them. */
export function packagesIn(files: FileSystem): Package[] {
  const recorded = recordedPackages(files)
  const base = basePackages
    .filter(([name]) => !recorded.some((each) => each.name === name))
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
  files.write(statusPath, packages.map(textOf).join('\n'))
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

/** dpkg -l, -s and --print-architecture. Other options are rejected. */
export const dpkg: Program = async (context) => {
  const [option, ...names] = context.argv.slice(1)
  const packages = packagesIn(context.files)
  if (option === '--print-architecture') {
    await context.stdout.write('amd64\n')
    return 0
  }
  if (option === '-s' || option === '--status') {
    const found = matching(packages, names)
    for (const name of names)
      if (!found.some((each) => each.name === name))
        await context.stderr.write(`dpkg-query: package '${name}' is not installed and no information is available\n`)
    await context.stdout.write(found.map(textOf).join('\n'))
    return found.length === names.length ? 0 : 1
  }
  if (option !== '-l' && option !== '--list') {
    await context.stderr.write(`dpkg: error: only -l and -s are simulated; change packages with apt-get\n`)
    return 2
  }
  const found = matching(packages, names)
  if (found.length === 0) {
    await context.stderr.write(`dpkg-query: no packages found matching ${names.join(' ')}\n`)
    return 1
  }
  const rows = found.map(
    ({ name, status, version, description }) =>
      [name, version, 'amd64', description, status.startsWith('hold') ? 'hi' : 'ii'] as const,
  )
  const widths = [0, 1, 2, 3].map((column) => Math.max(12, ...rows.map((row) => row[column]!.length)))
  const line = (mark: string, cells: readonly string[]): string =>
    `${mark} ${cells.map((cell, column) => (column === 3 ? cell : cell.padEnd(widths[column]!))).join(' ')}\n`
  await context.stdout.write(
    `Desired=Unknown/Install/Remove/Purge/Hold\n| Status=Not/Inst/Conf-files/Unpacked/halF-conf/Half-inst/trig-aWait/Trig-pend\n|/ Err?=(none)/Reinst-required (Status,Err: uppercase=bad)\n${line('||/', ['Name', 'Version', 'Architecture', 'Description']).replace('||/ ', '||/ ')}+++-${widths.map((width) => '='.repeat(width)).join('-')}\n${rows.map(([name, version, architecture, description, mark]) => line(`${mark} `, [name, version, architecture, description])).join('')}`,
  )
  return 0
}

/** apt-mark hold, unhold and showhold. */
export const aptMark: Program = async (context) => {
  const [command, ...names] = context.argv.slice(1)
  const packages = packagesIn(context.files)
  if (command === 'showhold') {
    await context.stdout.write(
      matching(packages, names)
        .filter(isHeld)
        .map(({ name }) => `${name}\n`)
        .join(''),
    )
    return 0
  }
  if (command !== 'hold' && command !== 'unhold') {
    await context.stderr.write(`E: Invalid operation ${command ?? ''}\n`)
    return 100
  }
  const unknown = names.find((name) => !packages.some((each) => each.name === name))
  if (unknown !== undefined) return unlocated(context, unknown)
  const holds = command === 'hold'
  for (const each of packages.filter(({ name }) => names.includes(name))) {
    await context.stdout.write(
      isHeld(each) === holds
        ? `${each.name} was already ${holds ? 'set on hold' : 'not on hold'}.\n`
        : holds
          ? `${each.name} set on hold.\n`
          : `Canceled hold on ${each.name}.\n`,
    )
  }
  const status = `${holds ? 'hold' : 'install'} ok installed`
  savePackages(
    context.files,
    packages.map((each) => (names.includes(each.name) ? { ...each, status } : each)),
  )
  return 0
}

async function unlocated(context: ProcessContext, name: string): Promise<number> {
  await context.stderr.write(`E: Unable to locate package ${name}\n`)
  return 100
}
