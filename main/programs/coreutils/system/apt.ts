import { debianPackages, executablesOf, withDependencies } from '../../../node/runtime/images/packages.ts'
import type { ProcessContext, Program } from '../../../node/runtime/processes/program.ts'
import { linesOf } from '../../lib/text-input.ts'

const lists = '/var/lib/apt/lists'
const updateMs = 1_500
/** The time to download and install one package. */
const packageMs = 150

interface Mirror {
  readonly url: string
  readonly suite: string
}

function mirrorOf(context: ProcessContext): Mirror {
  const release = context.files.exists('/etc/os-release') ? context.files.readText('/etc/os-release') : ''
  const suite = /^VERSION_CODENAME=(\w+)/m.exec(release)?.[1] ?? 'bookworm'
  return {
    url: /^ID=ubuntu$/m.test(release) ? 'http://archive.ubuntu.com/ubuntu' : 'http://deb.debian.org/debian',
    suite,
  }
}

/**
 * apt and apt-get in containers. A simulated mirror offers only the packages whose programs are simulated. As on a real
 * system, `apt-get update` must run first.
 */
export const apt: Program = async (context) => {
  const all = context.argv.slice(1)
  const flags = new Set(
    all
      .filter((word) => word.startsWith('-'))
      .flatMap((word) => (word.startsWith('--') ? [word.slice(2)] : [...word.slice(1)])),
  )
  const [command = '', ...names] = all.filter(
    (word, index) => !word.startsWith('-') && !/^-[oct]$/.test(all[index - 1] ?? ''),
  )
  const isQuiet = all.includes('-qq')
  const print = (text: string): Promise<void> => (isQuiet ? Promise.resolve() : context.stdout.write(text))
  if (command === '' || command === 'help') {
    await context.stdout.write('apt 2.6.1 (amd64)\nUsage: apt-get [options] command\n')
    return command === '' ? 1 : 0
  }
  if (command === 'list' || command === 'search' || command === 'policy') {
    for (const [name, { version }] of debianPackages)
      if (names.length === 0 || names.some((each) => name.includes(each)))
        await context.stdout.write(
          `${name}/${mirrorOf(context).suite} ${version} amd64${isInstalled(context, name) ? ' [installed]' : ''}\n`,
        )
    return 0
  }
  if (
    !['update', 'install', 'remove', 'purge', 'upgrade', 'dist-upgrade', 'clean', 'autoclean', 'autoremove'].includes(
      command,
    )
  ) {
    await context.stderr.write(`E: Invalid operation ${command}\n`)
    return 100
  }
  if (context.userId !== 0) {
    const lock = command === 'update' ? `${lists}/lock` : '/var/lib/dpkg/lock-frontend'
    await context.stderr.write(
      `E: Could not open lock file ${lock} - open (13: Permission denied)\nE: Unable to ${command === 'update' ? `lock directory ${lists}/` : `acquire the dpkg frontend lock (${lock}), are you root?`}\n`,
    )
    return 100
  }
  if (command.endsWith('clean')) return 0
  if (command === 'update') return update(context, print)
  await print('Reading package lists...\nBuilding dependency tree...\nReading state information...\n')
  if (command === 'install') return install(context, names, flags, print)
  const removed = command === 'remove' || command === 'purge' ? names.filter((name) => isInstalled(context, name)) : []
  for (const name of removed) for (const [path] of executablesOf(name)) context.files.remove(path)
  await print(
    `${removed.length > 0 ? `The following packages will be REMOVED:\n  ${removed.join(' ')}\n` : ''}0 upgraded, 0 newly installed, ${removed.length} to remove and 0 not upgraded.\n`,
  )
  return 0
}

const isInstalled = (context: ProcessContext, name: string): boolean => {
  if (context.files.exists(`/var/lib/dpkg/info/${name}.list`)) return true
  const programs = executablesOf(name)
  return programs.length > 0 && programs.every(([path]) => context.files.exists(path))
}

async function update(context: ProcessContext, print: (text: string) => Promise<void>): Promise<number> {
  const { url, suite } = mirrorOf(context)
  await context.sleep(updateMs)
  context.files.makeDirectory(lists, { parents: true })
  context.files.write(`${lists}/${url.slice(7).replaceAll('/', '_')}_dists_${suite}_InRelease`, `Suite: ${suite}\n`)
  await print(
    `Get:1 ${url} ${suite} InRelease [151 kB]\nGet:2 ${url} ${suite}/main amd64 Packages [8791 kB]\nFetched 8942 kB in ${updateMs / 1000}s (5961 kB/s)\nReading package lists...\n`,
  )
  return 0
}

async function install(
  context: ProcessContext,
  asked: readonly string[],
  flags: ReadonlySet<string>,
  print: (text: string) => Promise<void>,
): Promise<number> {
  const hasLists =
    context.files.find(lists)?.kind === 'directory' &&
    context.files.list(lists).some((name) => name.endsWith('_InRelease'))
  const names = asked.map((word) => word.split(/[=/]/)[0]!)
  const wanted = hasLists ? withDependencies(names) : { unknown: names.find((name) => !isInstalled(context, name)) }
  if ('unknown' in wanted && wanted.unknown !== undefined) {
    await context.stderr.write(`E: Unable to locate package ${wanted.unknown}\n`)
    return 100
  }
  const there = names.filter((name) => isInstalled(context, name))
  for (const name of there)
    await print(`${name} is already the newest version (${debianPackages.get(name)!.version}).\n`)
  const missing = ('unknown' in wanted ? [] : (wanted as readonly string[])).filter(
    (name) => !isInstalled(context, name),
  )
  const more = missing.filter((name) => !names.includes(name))
  const counts = `0 upgraded, ${missing.length} newly installed, 0 to remove and 0 not upgraded.\n`
  if (missing.length === 0) {
    await print(counts)
    return 0
  }
  const size = missing.reduce((sum, name) => sum + debianPackages.get(name)!.sizeKiB, 0)
  await print(
    `${more.length > 0 ? `The following additional packages will be installed:\n  ${more.join(' ')}\n` : ''}The following NEW packages will be installed:\n  ${[...missing].sort().join(' ')}\n${counts}Need to get ${size} kB of archives.\nAfter this operation, ${size * 3} kB of additional disk space will be used.\n`,
  )
  if (more.length > 0 && !['y', 'yes', 'assume-yes'].some((flag) => flags.has(flag)) && !(await confirm(context)))
    return 1
  const { url, suite } = mirrorOf(context)
  let number = 0
  for (const name of missing) {
    await context.sleep(packageMs)
    const { version, sizeKiB } = debianPackages.get(name)!
    await print(`Get:${++number} ${url} ${suite}/main amd64 ${name} amd64 ${version} [${sizeKiB} kB]\n`)
  }
  await print(`Fetched ${size} kB in 1s (${size} kB/s)\n`)
  context.files.makeDirectory('/var/lib/dpkg/info', { parents: true })
  for (const name of missing) {
    const { version } = debianPackages.get(name)!
    for (const [path, file] of executablesOf(name)) context.files.place(path, file)
    context.files.write(
      `/var/lib/dpkg/info/${name}.list`,
      executablesOf(name)
        .map(([path]) => `${path}\n`)
        .join(''),
    )
    await print(`Setting up ${name} (${version}) ...\n`)
  }
  return 0
}

async function confirm(context: ProcessContext): Promise<boolean> {
  await context.stdout.write('Do you want to continue? [Y/n] ')
  for await (const { text } of linesOf(context.stdin)) {
    if (/^(?:y.*)?$/i.test(text)) return true
    break
  }
  await context.stdout.write('Abort.\n')
  return false
}
