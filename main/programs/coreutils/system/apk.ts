import { FileError } from '../../../node/file-error.ts'
import { FileInode } from '../../../node/runtime/files/inode.ts'
import { debianPackages, executablesOf, withDependencies } from '../../../node/runtime/images/packages.ts'
import type { ProcessContext, Program } from '../../../node/runtime/processes/program.ts'

const fetchMs = 400
const packageMs = 100

/** Alpine's names for the packages of the catalogue, where they differ from Debian's. */
const debianNames: ReadonlyMap<string, string> = new Map([
  ['bind-tools', 'dnsutils'],
  ['busybox-extras', 'telnet'],
  ['envsubst', 'gettext-base'],
  ['gettext', 'gettext-base'],
  ['iputils', 'iputils-ping'],
  ['mysql-client', 'mariadb-client'],
  ['procps-ng', 'procps'],
])

/** The executables that a package installs, or undefined if it is not simulated. */
function executables(name: string): ReturnType<typeof executablesOf> | undefined {
  // bash is preinstalled on Debian, so the package catalogue has no entry for it.
  if (name === 'bash') return [['/bin/bash', new FileInode('', { program: 'bash' })]]
  const needed = withDependencies([debianNames.get(name) ?? name])
  return 'unknown' in needed ? undefined : needed.flatMap(executablesOf)
}

/** `apk add` and `apk update`, backed by the same package list as apt-get. */
export const apk: Program = async (context) => {
  const all = context.argv.slice(1)
  const [command = '', ...names] = all.filter(
    (word, index) => !word.startsWith('-') && !/^(?:-[tX]|--virtual|--repository)$/.test(all[index - 1] ?? ''),
  )
  if (!['add', 'update', 'upgrade'].includes(command)) {
    context.notSimulated(`apk ${command}`.trim(), 'only add, update and upgrade work', {
      manual: 'differences.md#what-programs-lack',
    })
    return 1
  }
  try {
    if (context.userId !== 0) throw new FileError('EACCES', '')
    context.files.makeDirectory('/lib/apk/db', { parents: true })
    await context.sleep(fetchMs)
    const print = (text: string): Promise<void> =>
      all.includes('-q') || all.includes('--quiet') ? Promise.resolve() : context.stdout.write(text)
    if (command === 'add')
      return await add(
        context,
        names.map((name) => name.split(/[=<>~@]/)[0]!),
        print,
      )
    await print(`OK: ${debianPackages.size} distinct packages available\n`)
    return 0
  } catch (error) {
    if (!(error instanceof FileError)) throw error
    await context.stderr.write(
      `ERROR: Unable to lock database: ${error.message}\nERROR: Failed to open apk database: ${error.message}\n`,
    )
    return 99
  }
}

async function add(context: ProcessContext, names: string[], print: (text: string) => Promise<void>): Promise<number> {
  const unknown = names.filter((name) => !executables(name))
  if (unknown.length > 0) {
    const lines = unknown.map((name) => `  ${name} (no such package):\n    required by: world[${name}]\n`)
    await context.stderr.write(`ERROR: unable to select packages:\n${lines.join('')}`)
    for (const name of unknown)
      context.notSimulated(`the package ${name}`, 'only packages with simulated programs can be installed', {
        manual: 'differences.md#what-programs-lack',
      })
    return 1
  }
  for (const [index, name] of names.entries()) {
    await context.sleep(packageMs)
    await print(`(${index + 1}/${names.length}) Installing ${name}\n`)
    for (const [path, file] of executables(name) ?? []) context.files.place(path, file)
  }
  await print('OK\n')
  return 0
}
