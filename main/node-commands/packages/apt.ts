import { isNewerVersion } from '../../api/machinery/kubernetes-version.ts'
import type { ProcessContext, Program } from '../../node/runtime/processes/program.ts'
import { prompt } from '../../programs/lib/prompt.ts'
import { adviceFor } from '../host/missing-tools.ts'
import type { Host } from '../host/host.ts'
import { installClusterPackage, isClusterPackage } from './cluster-packages.ts'
import { providers } from './base-packages.ts'
import { availableVersions, updateIndex } from './apt-repository.ts'
import { isHeld, matches, matching, packagesIn, savePackages, statusPath } from './package-database.ts'
import { installDebs } from './install-deb.ts'
import { installExtra, isExtra } from './extra-packages.ts'
import { readAptCommand, refused } from '../../programs/packages/apt-options.ts'
import { missingPackage, missingVersion } from '../../programs/packages/notes.ts'
import type { Package } from '../../programs/packages/dpkg-status.ts'

class AptError extends Error {}

/** Packages whose program a node may have without the package. */
const unpackagedTools: ReadonlyMap<string, string> = new Map([
  ['etcd-client', 'etcdctl'],
  ['kubectx', 'kubectx'],
  ['kustomize', 'kustomize'],
])

const commands = `update install upgrade dist-upgrade full-upgrade autoremove clean autoclean list madison policy
  show`.split(/\s+/)

const help = `Usage: apt-get [options] update|upgrade|install [PACKAGE[=VERSION]...]
       apt list|show|policy|madison [PACKAGE...]
kubeadm, kubelet and kubectl come in several versions.

Options: -a -q -s -y --allow-change-held-packages --allow-downgrades --installed --only-upgrade --upgradable
`

/** apt, apt-get and apt-cache on a node. */
export function apt({ state }: Host): Program {
  return (context) => run(context, state.isEmpty)
}

async function run(context: ProcessContext, isEmptyMachine: boolean): Promise<number> {
  const { command, names, options } = await readAptCommand(context, commands)
  if (command === '' || options.includes('-h')) {
    await context.stdout.write(help)
    return options.includes('-h') ? 0 : 1
  }
  if (options.includes('--reinstall')) throw refused('apt-get --reinstall on a node')
  try {
    if (command === 'update') return await updateIndex(context)
    if (command === 'install') return await install(context, command, names, options, isEmptyMachine)
    if (/^(dist-|full-)?upgrade$/.test(command)) return await install(context, 'upgrade', names, options)
    if (command === 'clean' || command === 'autoclean') return 0
    if (command === 'autoremove') {
      if (names.length > 0) throw refused('removing a package from a node')
      return await install(context, command, [], options)
    }
    const packages = matching(packagesIn(context.files), names)
    for (const name of names)
      if (matching(packages, [name]).length === 0)
        context.notSimulated(`the index entry of the package ${name}`, 'only installed packages are listed', {
          manual: 'differences.md#packages',
        })
    for (const line of packages.flatMap((each) => describe(context, command, each, options)))
      await context.stdout.write(`${line}\n`)
    return 0
  } catch (error) {
    if (!(error instanceof AptError)) throw error
    await context.stderr.write(`E: ${error.message}\n`)
    return 100
  }
}

/** A package's available and installed versions, newest first. */
function versionsOf({ files }: ProcessContext, { name, version }: Package): string[] {
  const all = new Set([...availableVersions(files, name).keys(), version])
  return [...all].sort((one, other) => (isNewerVersion(one, other) ? -1 : 1))
}

function describe(context: ProcessContext, command: string, installed: Package, options: readonly string[]): string[] {
  const { name, version, description } = installed
  const available = availableVersions(context.files, name)
  const all = versionsOf(context, installed)
  const shown = options.includes('-a') ? all : options.includes('--installed') ? [version] : all.slice(0, 1)
  if (command === 'madison')
    return [...available].map(([each, url]) => `${name.padStart(10)} | ${each} | ${url}  Packages`)
  if (command === 'show')
    return shown.map((each) => `Package: ${name}\nVersion: ${each}\nDescription: ${description}\n`)
  if (command === 'list') {
    if (options.includes('--upgradable') && all[0] === version) return []
    const note = (each: string): string =>
      each === version ? ' [installed]' : each === all[0] ? ` [upgradable from: ${version}]` : ''
    return shown.map((each) => `${name}/unknown ${each} amd64${note(each)}`)
  }
  return [
    `${name}:\n  Installed: ${version}\n  Candidate: ${all[0]}\n  Version table:`,
    ...all.flatMap((each) => [
      ` ${each === version ? '***' : '   '} ${each} ${available.has(each) ? 500 : 100}`,
      ...(available.has(each) ? [`        500 ${available.get(each)}  Packages`] : []),
      ...(each === version ? [`        100 ${statusPath}`] : []),
    ]),
  ]
}

function insteadOf(name: string): string {
  const advice = adviceFor(name.replace(/^python3-|[.-](io|ce)$/, ''))
  return advice ?? 'a node has the packages that "apt list" shows, and a few clients'
}

async function install(
  context: ProcessContext,
  command: string,
  requests: readonly string[],
  options: readonly string[],
  isEmptyMachine = false,
): Promise<number> {
  const print = (line: string): Promise<void> => context.stdout.write(`${line}\n`)
  await print('Reading package lists... Done\nBuilding dependency tree... Done\nReading state information... Done')
  const packages = packagesIn(context.files)
  const outdated = packages.filter((each) => versionsOf(context, each)[0] !== each.version)
  const implied = command === 'upgrade' ? outdated.filter((each) => !isHeld(each)).map(({ name }) => name) : []
  const targets = new Map<Package, string>()
  const isForEmptyMachine = (name: string): boolean => isEmptyMachine && isClusterPackage(providers.get(name) ?? name)
  const extras: string[] = []
  // apt takes a word for a file only if it starts like a path.
  const debs = requests.filter((request) => /^\.{0,2}\/.*\.deb$/.test(request))
  for (const request of [...implied, ...requests]) {
    if (debs.includes(request)) {
      if (!context.files.exists(context.path(request)))
        throw new AptError(`Unsupported file ${request} given on commandline`)
      continue
    }
    if (request.endsWith('.deb')) throw new AptError(`Unable to locate package ${request}`)
    const [name = '', pattern = '*'] = request.split('=')
    const found = packages.find((each) => each.name === (providers.get(name) ?? name))
    const tool = found ? undefined : unpackagedTools.get(name)
    const path = tool && context.which(tool)
    if (path) {
      await print(`${tool} is already installed in ${path.slice(0, path.lastIndexOf('/'))}.`)
      continue
    }
    if (isEmptyMachine && /^(?:kubeadm|kubelet|etcd.*)$/.test(name))
      throw missingPackage(name, 'download its release, or use the "Bare machines" template for kubeadm', 100)
    if (!found && (isExtra(name) || isForEmptyMachine(name))) {
      if (!options.includes('--only-upgrade')) extras.push(request)
      continue
    }
    if (name === 'python') throw new AptError(`Package '${name}' has no installation candidate`)
    if (!found) throw missingPackage(name, insteadOf(name), 100)
    if (found.name !== name) await print(`Note, selecting '${found.name}' instead of '${name}'`)
    const version = versionsOf(context, found).find((each) => matches(pattern, each))
    if (!version && !/^kube(?:adm|ctl|let)$/.test(name)) throw missingVersion(request, found.version, 100)
    if (!version) throw new AptError(`Version '${pattern}' for '${name}' was not found`)
    if (version !== found.version) targets.set(found, version)
    else {
      targets.delete(found)
      await print(`${found.name} is already the newest version (${version}).`)
    }
  }
  const changed = [...targets.keys()]
  const held = changed.filter(isHeld)
  const upgraded = changed.filter((each) => isNewerVersion(targets.get(each)!, each.version))
  const downgraded = changed.filter((each) => !upgraded.includes(each))
  const kept = outdated.filter((each) => !targets.has(each))
  for (const [heading, list] of Object.entries({
    'packages have been kept back': command === 'upgrade' ? kept : [],
    'held packages will be changed': held,
    'packages will be upgraded': upgraded,
    'packages will be DOWNGRADED': downgraded,
  }))
    if (list.length > 0) await print(`The following ${heading}:\n  ${list.map(({ name }) => name).join(' ')}`)
  const downgrades = downgraded.length > 0 ? `${downgraded.length} downgraded, ` : ''
  await print(
    `${upgraded.length} upgraded, ${extras.length + debs.length} newly installed, ${downgrades}0 to remove and ${kept.length} not upgraded.`,
  )
  if (changed.length + extras.length + debs.length === 0 || options.includes('-s')) return 0
  if (options.includes('-y')) {
    if (downgraded.length > 0 && !options.includes('--allow-downgrades'))
      throw new AptError('Packages were downgraded and -y was used without --allow-downgrades.')
    if (held.length > 0 && !options.includes('--allow-change-held-packages'))
      throw new AptError('Held packages were changed and -y was used without --allow-change-held-packages.')
  } else if (held.length + downgraded.length + implied.length > 0) {
    if (!/^(y|yes|)$/i.test((await prompt(context, 'Do you want to continue? [Y/n] ')) ?? 'n')) {
      await print('Abort.')
      return 1
    }
  }
  for (const [old, version] of targets) await unpack(context, old, version)
  for (const request of extras) {
    const [name = '', pin] = request.split('=')
    if (isForEmptyMachine(name)) await installClusterPackage(context, providers.get(name) ?? name, pin)
    else await installExtra(context, request)
  }
  if ((await installDebs(context, debs)) !== 0)
    throw new AptError('Sub-process /usr/bin/dpkg returned an error code (1)')
  return 0
}

/** Installs another version of a package. A running kubelet keeps its old version until it is restarted. */
async function unpack(context: ProcessContext, old: Package, version: string): Promise<void> {
  await context.stdout.write(`Unpacking ${old.name} (${version}) over (${old.version}) ...\n`)
  await context.sleep(500)
  const installed = { ...old, version, status: 'install ok installed' }
  savePackages(
    context.files,
    packagesIn(context.files).map((each) => (each.name === old.name ? installed : each)),
  )
  await context.stdout.write(`Setting up ${old.name} (${version}) ...\n`)
}
