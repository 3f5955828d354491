import type { FileSystem } from '../../node/runtime/files/file-system.ts'
import { debianPackages, withDependencies } from '../../node/runtime/images/packages.ts'
import { ProgramExit, type ProcessContext, type Program } from '../../node/runtime/processes/program.ts'
import { prompt } from '../lib/prompt.ts'
import { nameOf } from '../lib/text-input.ts'
import { matchesWildcard } from '../lib/wildcard.ts'
import { readAptCommand, refused, type AptCommand } from './apt-options.ts'
import {
  essentialPackages,
  installOptional,
  isInstalled,
  isOptional,
  removePackage,
  unpackPackage,
  versionOf,
} from './installed.ts'
import { missingPackage, missingVersion } from './notes.ts'
import { isAtLeast, releaseOf } from './release.ts'

const lists = '/var/lib/apt/lists'
const updateMs = 1_500
/** The time to download and install one package. */
const packageMs = 150
const commands = `update install remove purge autoremove upgrade dist-upgrade full-upgrade clean autoclean list search
  policy`.split(/\s+/)

/** Packages that the releases from these on no longer have. */
const removedIn: ReadonlyMap<string, Readonly<Record<string, string>>> = new Map([
  ['python', { debian: '12', ubuntu: '22.04' }],
  ['netcat', { debian: '12', ubuntu: '24.04' }],
])

interface Apt extends AptCommand {
  readonly context: ProcessContext
  readonly print: (text: string) => Promise<void>
}

/** apt, apt-get and apt-cache in containers. As on a real system, `apt-get update` must run first. */
export const apt: Program = async (context) => {
  const given = await readAptCommand(context, commands)
  const { command, options } = given
  const isQuiet = options.filter((option) => option === '-q').length > 1
  const run: Apt = { ...given, context, print: async (text) => (isQuiet ? undefined : context.stdout.write(text)) }
  if (command === '' || options.includes('-h')) {
    const usage = `Usage: ${nameOf(context)} [options] command\n\nCommands: ${commands.join(' ')}`
    await context.stdout.write(`apt 2.6.1 (amd64)\n${usage}\n`)
    return options.includes('-h') ? 0 : 1
  }
  if (['list', 'search', 'policy'].includes(command)) return list(run)
  if (!options.includes('-s') && !context.files.demand()) {
    const lock = command === 'update' ? `${lists}/lock` : '/var/lib/dpkg/lock-frontend'
    const action =
      command === 'update' ? `lock directory ${lists}/` : `acquire the dpkg frontend lock (${lock}), are you root?`
    return fail(context, `Could not open lock file ${lock} - open (13: Permission denied)\nE: Unable to ${action}`)
  }
  if (command.endsWith('clean')) return 0
  if (command === 'update') return update(run)
  await run.print('Reading package lists...\nBuilding dependency tree...\nReading state information...\n')
  return command === 'install' || command.endsWith('upgrade') ? install(run) : remove(run)
}

async function fail(context: ProcessContext, message: string): Promise<never> {
  await context.stderr.write(`E: ${message}\n`)
  throw new ProgramExit(100)
}

function mirrorOf(files: FileSystem): { readonly url: string; readonly suite: string } {
  const { id, codename } = releaseOf(files)
  return { url: id === 'ubuntu' ? 'http://archive.ubuntu.com/ubuntu' : 'http://deb.debian.org/debian', suite: codename }
}

const isRemoved = (files: FileSystem, name: string): boolean =>
  removedIn.has(name) && isAtLeast(releaseOf(files), removedIn.get(name)!)

const namesIn = (files: FileSystem, folder: string): string[] =>
  files.find(folder)?.kind === 'directory' ? files.list(folder) : []

/** A vendor's package needs the vendor's repository among the sources. */
function hasSource(files: FileSystem, name: string): boolean {
  const repository = debianPackages.get(name)?.repository
  const folder = '/etc/apt/sources.list.d'
  return (
    repository === undefined ||
    ['/etc/apt/sources.list', ...namesIn(files, folder).map((each) => `${folder}/${each}`)].some(
      (path) => files.find(path)?.kind === 'file' && files.readText(path).includes(repository),
    )
  )
}

async function list({ context: { files, stdout }, command, names, options }: Apt): Promise<number> {
  const { url, suite } = mirrorOf(files)
  for (const name of [...essentialPackages.keys(), ...debianPackages.keys()].sort()) {
    const matches = (each: string): boolean =>
      command === 'search' ? name.includes(each) : matchesWildcard(name, each)
    const [version, installed] = [versionOf(name), isInstalled(files, name)]
    if ((names.length > 0 && !names.some(matches)) || isRemoved(files, name) || !hasSource(files, name)) continue
    if (options.includes('--upgradable') || (options.includes('--installed') && !installed)) continue
    await stdout.write(
      command === 'policy'
        ? `${name}:\n  Installed: ${installed ? version : '(none)'}\n  Candidate: ${version}\n  Version table:\n` +
            ` ${installed ? '***' : '   '} ${version} 500\n        500 ${url} ${suite}/main amd64 Packages\n`
        : `${name}/${suite} ${version} amd64${installed ? ' [installed]' : ''}\n`,
    )
  }
  return 0
}

async function update({ context, print }: Apt): Promise<number> {
  const { url, suite } = mirrorOf(context.files)
  await context.sleep(updateMs)
  context.files.makeDirectory(lists, { parents: true })
  context.files.write(`${lists}/${url.slice(7).replaceAll('/', '_')}_dists_${suite}_InRelease`, `Suite: ${suite}\n`)
  await print(
    `Get:1 ${url} ${suite} InRelease [151 kB]\nGet:2 ${url} ${suite}/main amd64 Packages [8791 kB]\nFetched 8942 kB in ${updateMs / 1000}s (5961 kB/s)\nReading package lists...\n`,
  )
  return 0
}

/** Checks the requests, and returns their package names. */
async function resolve({ context, names: requests }: Apt): Promise<string[]> {
  const { files } = context
  const hasLists = namesIn(files, lists).some((name) => name.endsWith('_InRelease'))
  const names: string[] = []
  for (const request of requests) {
    if (/^[./]|\.deb$/.test(request)) throw refused('installing a .deb file')
    const name = request.split(/[=/]/)[0]!.replace(/:amd64$/, '')
    const isValid = /^[a-z\d][a-z\d+.*:-]+$/.test(name)
    if (!isInstalled(files, name) && (!hasLists || !isValid || !hasSource(files, name)))
      await fail(context, `Unable to locate package ${name}`)
    if (isRemoved(files, name)) await fail(context, `Package '${name}' has no installation candidate`)
    if (!versionOf(name) && !isOptional(name))
      throw missingPackage(name, '"apt list" shows the simulated packages', 100)
    names.push(name)
  }
  for (const [at, request] of requests.entries()) {
    const [pin, version] = [request.split('=')[1], versionOf(names[at]!)]
    if (pin && version && !matchesWildcard(version, pin)) throw missingVersion(request, version, 100)
  }
  return names
}

async function install(run: Apt): Promise<number> {
  const { context, options, print } = run
  const { files } = context
  const names = (await resolve(run)).filter((name) => !options.includes('--only-upgrade') || isInstalled(files, name))
  if (options.includes('--reinstall')) {
    const essential = names.find((name) => essentialPackages.has(name))
    if (essential) throw refused(`reinstalling ${essential}`)
  }
  const present = options.includes('--reinstall') ? [] : names.filter((name) => isInstalled(files, name))
  for (const name of present) await print(`${name} is already the newest version (${versionOf(name)}).\n`)
  const wanted = names.filter((name) => debianPackages.has(name) && !present.includes(name))
  const missing = (withDependencies(wanted) as readonly string[]).filter(
    (name) => wanted.includes(name) || !isInstalled(files, name),
  )
  const optional = names.filter(isOptional)
  const more = missing.filter((name) => !names.includes(name))
  const all = [...missing, ...optional].sort()
  const size = missing.reduce((sum, name) => sum + debianPackages.get(name)!.sizeKiB, 0)
  if (more.length > 0) await print(`The following additional packages will be installed:\n  ${more.join(' ')}\n`)
  if (all.length > 0) await print(`The following NEW packages will be installed:\n  ${all.join(' ')}\n`)
  await print(`0 upgraded, ${all.length} newly installed, 0 to remove and 0 not upgraded.\n`)
  if (options.includes('-s')) return 0
  if (missing.length > 0) {
    await print(`Need to get ${size} kB of archives.\n`)
    await print(`After this operation, ${size * 3} kB of additional disk space will be used.\n`)
    if (more.length > 0 && !(await confirm(run))) return 1
    const { url, suite } = mirrorOf(files)
    for (const [at, name] of missing.entries()) {
      await context.sleep(packageMs)
      const { version, sizeKiB } = debianPackages.get(name)!
      await print(`Get:${at + 1} ${url} ${suite}/main amd64 ${name} amd64 ${version} [${sizeKiB} kB]\n`)
    }
    await print(`Fetched ${size} kB in 1s (${size} kB/s)\n`)
  }
  for (const name of missing) {
    unpackPackage(files, name)
    await print(`Setting up ${name} (${versionOf(name)}) ...\n`)
  }
  for (const name of optional) installOptional(context, name)
  return 0
}

async function remove(run: Apt): Promise<number> {
  const { context, names, options, print } = run
  const lacking = names.find((name) => essentialPackages.has(name))
  if (lacking) throw refused(`removing the package ${lacking}`)
  const removed = names.filter((name) => isOptional(name) || isInstalled(context.files, name))
  for (const name of names)
    if (!removed.includes(name)) await print(`Package '${name}' is not installed, so not removed\n`)
  if (removed.length > 0) await print(`The following packages will be REMOVED:\n  ${removed.join(' ')}\n`)
  await print(`0 upgraded, 0 newly installed, ${removed.length} to remove and 0 not upgraded.\n`)
  if (removed.length === 0 || options.includes('-s')) return 0
  if (!(await confirm(run))) return 1
  for (const name of removed) removePackage(context.files, name)
  return 0
}

async function confirm({ context, options }: Apt): Promise<boolean> {
  if (options.includes('-y')) return true
  if (/^(?:y.*)?$/i.test((await prompt(context, 'Do you want to continue? [Y/n] ')) ?? 'n')) return true
  await context.stdout.write('Abort.\n')
  return false
}
