import { NotSimulatedError } from '../../kernel/not-simulated.ts'
import { FileError } from '../../node/file-error.ts'
import type { FileSystem } from '../../node/runtime/files/file-system.ts'
import { FileInode } from '../../node/runtime/files/inode.ts'
import { debianPackages, executablesOf, withDependencies } from '../../node/runtime/images/packages.ts'
import type { ProcessContext, Program } from '../../node/runtime/processes/program.ts'
import type { OptionTable } from '../lib/option-table.ts'
import { readOptions } from '../lib/options.ts'
import { installOptional, isOptional, optionalPaths } from './installed.ts'
import { manual, missingPackage, missingVersion } from './notes.ts'

const fetchMs = 400
const packageMs = 100
/** Has a file for each package or virtual package that `apk add` installed, with the paths that it added. */
const addedFolder = '/lib/apk/db/added'

/** The global options, and those of add, del and upgrade. */
const apkOptions: OptionTable = {
  simulated: '-q,--quiet --print-arch -t,--virtual=',
  noEffect: `--no-cache -U,--update-cache,--update -u,--upgrade -l,--latest -a,--available -r,--rdepends -X,--repository=
    --allow-untrusted --cache-dir= --cache-max-age= -f,--force --force-overwrite --force-refresh --force-broken-world
    --force-missing-repositories --force-non-repository --force-old-apk --force-binary-stdout --keys-dir= --progress
    --no-progress --no-check-certificate --no-interactive --no-logfile --purge --timeout= --wait= -v,--verbose
    --clean-protected --no-commit-hooks --no-scripts --no-self-upgrade --no-chown`,
  notSimulated: `--arch= -i,--interactive --no-network --progress-fd= --repositories-file= -p,--root= -s,--simulate --initdb
    --initramfs-diskless-boot --overlay-from-stdin --ignore --prune --self-upgrade-only`,
  help: '-h,--help',
  version: ['-V,--version', 'apk-tools 2.14.9, compiled for x86_64.'],
}

const otherCommands = 'fix cache info list dot policy search index fetch manifest verify audit stats version'

/** Alpine's names for the packages of the catalogue, where they differ from Debian's. */
const debianNames: ReadonlyMap<string, string> = new Map([
  ['bind-tools', 'dnsutils'],
  ['busybox-extras', 'telnet'],
  ['envsubst', 'gettext-base'],
  ['iputils', 'iputils-ping'],
  ['mysql-client', 'mariadb-client'],
  ['nodejs-current', 'nodejs'],
  ['nodejs-npm', 'npm'],
  ['procps-ng', 'procps'],
  ['py3-pip', 'python3-pip'],
  ['python2', 'python'],
  ['python3', 'python-is-python3'],
])

/** The executables that a package installs, or undefined if it is not simulated. */
function executables(name: string): ReturnType<typeof executablesOf> | undefined {
  // These are preinstalled on Debian, so the package catalogue has no entry for them.
  if (['bash', 'grep', 'sed', 'tar', 'gzip'].includes(name))
    return [[`/bin/${name}`, new FileInode('', { program: name })]]
  if (name === 'tini') return [['/sbin/tini', new FileInode('', { program: name })]]
  const needed = withDependencies([debianNames.get(name) ?? name])
  return 'unknown' in needed ? undefined : needed.flatMap(executablesOf)
}

/** `apk add`, `apk del` and `apk update`, backed by the same package list as apt-get. */
export const apk: Program = async (context) => {
  const first = context.argv.slice(1).find((word) => !word.startsWith('-')) ?? ''
  if (otherCommands.split(' ').includes(first))
    throw new NotSimulatedError(`apk ${first}`, 'only add, del, update and upgrade work', { manual })
  const { flags, values, operands } = await readOptions(context, apkOptions)
  const [command, ...requests] = operands
  if (flags.has('print-arch')) {
    await context.stdout.write('x86_64\n')
    return 0
  }
  if (!['add', 'del', 'update', 'upgrade'].includes(command ?? '')) {
    const unknown = command === undefined ? '' : `ERROR: '${command}' is not an apk command. `
    await context.stderr.write(`${unknown}See 'apk --help'.\n`)
    return 1
  }
  try {
    if (!context.files.demand()) throw new FileError('EACCES', '')
    context.files.makeDirectory(addedFolder, { parents: true })
    await context.sleep(fetchMs)
    const print = async (text: string): Promise<void> => (flags.has('q') ? undefined : context.stdout.write(text))
    if (command === 'add') await add(context, requests, values.get('t'), print)
    else if (command === 'del') await remove(context, requests, print)
    else await print(`OK: ${debianPackages.size} distinct packages available\n`)
    return 0
  } catch (error) {
    if (!(error instanceof FileError)) throw error
    await context.stderr.write(
      `ERROR: Unable to lock database: ${error.message}\nERROR: Failed to open apk database: ${error.message}\n`,
    )
    return 99
  }
}

async function add(
  context: ProcessContext,
  requests: readonly string[],
  virtual: string | undefined,
  print: (text: string) => Promise<void>,
): Promise<void> {
  const names = requests.map((request) => request.split(/[=<>~@]/)[0]!)
  const unknown = names.find((name) => !executables(name) && !isOptional(name))
  if (unknown !== undefined) throw missingPackage(unknown, 'only packages with simulated programs are available', 1)
  const pinned = requests.find((request, index) => /[=<>~]/.test(request) && !isOptional(names[index]!))
  if (pinned !== undefined) throw missingVersion(pinned, undefined, 1)
  for (const [index, name] of names.entries()) {
    await context.sleep(packageMs)
    await print(`(${index + 1}/${names.length}) Installing ${name}\n`)
    record(context.files, virtual ?? name, [...optionalPaths(name), ...(executables(name) ?? []).map(([path]) => path)])
    if (isOptional(name)) installOptional(context, name)
    for (const [path, file] of executables(name) ?? []) context.files.place(path, file)
  }
  await print('OK\n')
}

const recordOf = (name: string): string => `${addedFolder}/${encodeURIComponent(name)}.list`

const addedPaths = (files: FileSystem): string[] =>
  files.list(addedFolder).flatMap((name) => files.readText(`${addedFolder}/${name}`).match(/.+/g) ?? [])

/** Notes the paths that a package is about to add. Those that the image came with must outlive the package. */
function record(files: FileSystem, name: string, paths: readonly string[]): void {
  const added = addedPaths(files)
  const own = paths.filter((path) => added.includes(path) || !files.exists(path))
  files.write(recordOf(name), own.map((path) => `${path}\n`).join(''), { append: true })
}

async function remove(
  { files }: ProcessContext,
  names: readonly string[],
  print: (text: string) => Promise<void>,
): Promise<void> {
  const other = names.find((name) => !files.exists(recordOf(name)))
  if (other !== undefined)
    throw new NotSimulatedError(`removing the package ${other}`, 'apk del removes only what apk add installed', {
      manual,
    })
  const before = new Set(addedPaths(files))
  for (const name of new Set(names)) files.remove(recordOf(name))
  const kept = addedPaths(files)
  for (const path of before) if (!kept.includes(path) && files.exists(path)) files.remove(path)
  await print(`${names.map((name, index) => `(${index + 1}/${names.length}) Purging ${name}\n`).join('')}OK\n`)
}
