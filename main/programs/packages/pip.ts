import { NotSimulatedError } from '../../kernel/not-simulated.ts'
import { decodeText } from '../../kernel/text-file.ts'
import { FileError } from '../../node/file-error.ts'
import { ProgramExit, type ProcessContext, type Program } from '../../node/runtime/processes/program.ts'
import { builtInPackages, locationOf, userPrefix } from '../languages/python/site-packages.ts'
import { readOptions, type ParsedOptions } from '../lib/options.ts'
import { FileInode } from '../../node/runtime/files/inode.ts'
import { manual, missingPackage, missingVersion } from './notes.ts'
import { otherPipCommands, pipCommandOptions, pipOptions } from './pip-options.ts'
import { isAtLeast, releaseOf } from './release.ts'
import { absolutePath } from '../../node/runtime/files/path.ts'

const version = '25.2'
const installMs = 1200

/** Build tools, and the real packages' dependencies, which `pip freeze` puts in requirements files. */
const unneeded = `setuptools wheel blinker click itsdangerous jinja2 markupsafe werkzeug certifi chardet
  charset-normalizer idna urllib3 async-timeout importlib-metadata zipp packaging colorama`.split(/\s+/)

/** pip, which can install only flask, gunicorn, requests and redis. */
export const pip: Program = async (context) => {
  const global = await readOptions(context, pipOptions, { stop: true })
  const [command = 'help', ...words] = global.operands
  if (global.flags.has('V') || command === 'help') {
    await context.stdout.write(
      global.flags.has('V')
        ? `pip ${version} from ${siteOf(context, '/usr/local')}/pip (python ${pythonVersion(context)})\n`
        : `\nUsage:   \n  pip <command> [options]\n\nCommands: ${[...pipCommandOptions.keys()].join(' ')}\n`,
    )
    return 0
  }
  if (otherPipCommands.includes(command))
    throw new NotSimulatedError(`pip ${command}`, 'only install, list and freeze work', { manual })
  const table = pipCommandOptions.get(command) ?? (await fail(context, `unknown command "${command}"`))
  const options = await readOptions(context, table, { words, command: `pip ${command}` })
  if (command === 'install') return install(context, options, global.flags.has('q') || options.flags.has('q'))
  const rows = [...builtInPackages].flatMap(([name, about]) =>
    locationOf(context, name) ? [[name, about.version] as const] : [],
  )
  await context.stdout.write(
    command === 'freeze'
      ? rows.map(([name, at]) => `${name}==${at}\n`).join('')
      : `Package Version\n------- -------\n${[...rows, ['pip', version] as const].map(([name, at]) => `${name.padEnd(7)} ${at}\n`).join('')}`,
  )
  return 0
}

async function fail(context: ProcessContext, message: string): Promise<never> {
  await context.stderr.write(`ERROR: ${message}\n`)
  throw new ProgramExit(1)
}

function pythonSettings(context: ProcessContext): { readonly version?: string } | undefined {
  const inode = context.files.find(context.which('python3') ?? '/usr/local/bin/python3')
  return inode?.kind === 'file' ? (inode.settings as { readonly version?: string } | undefined) : undefined
}

const pythonVersion = (context: ProcessContext): string =>
  (pythonSettings(context)?.version ?? '3.13').split('.', 2).join('.')

const siteOf = (context: ProcessContext, prefix: string): string =>
  `${prefix}/lib/python${pythonVersion(context)}/site-packages`

interface Requirement {
  readonly requirement: string
  /** Such as `line 3 of requirements.txt`. */
  readonly place?: string
}

async function requirementsIn(context: ProcessContext, file: string): Promise<Requirement[]> {
  if (context.files.findNeeded(context.path(file))?.kind !== 'file')
    await fail(context, `Could not open requirements file: [Errno 2] No such file or directory: '${file}'`)
  const lines = decodeText(context.files.read(context.path(file)))
    .split(/\r\n?|\n/)
    .map((line, at) => ({ requirement: line.replace(/#.*/, '').trim(), place: `line ${at + 1} of ${file}` }))
    .filter(({ requirement }) => !/^(?:$|(?:-i|--(?:extra-)?index-url|--trusted-host)\b)/.test(requirement))
  const option = lines.find(({ requirement }) => requirement.startsWith('-'))
  if (!option) return lines
  const feature = `${option.requirement.split(/[ =]/)[0]} in a requirements file`
  throw new NotSimulatedError(feature, `nothing is installed; it is on ${option.place}`, { manual })
}

/** Whether a version meets a constraint such as `>=2,<4`. */
function satisfies(installed: string, constraint: string): boolean {
  return constraint.split(',').every((clause) => {
    const [, operator = '', wanted = ''] = /^\s*([<>=!~]*)\s*(\S*)/.exec(clause)!
    const order = installed.localeCompare(wanted, 'en', { numeric: true })
    const startsWith = (prefix: string): boolean => `${installed}.`.startsWith(prefix)
    const equal = wanted.endsWith('.*') ? startsWith(wanted.slice(0, -1)) : order === 0
    if (operator === '~=') return order >= 0 && startsWith(wanted.replace(/\d+$/, ''))
    return { '': true, '==': equal, '!=': !equal, '>=': order >= 0, '>': order > 0, '<=': order <= 0, '<': order < 0 }[
      operator
    ]
  })
}

/** PEP 668: newer distributions reserve their own Python for their package manager. */
function isExternallyManaged({ files, env }: ProcessContext): boolean {
  return (
    !files.exists('/usr/local/bin/python3') &&
    !env.get('PIP_BREAK_SYSTEM_PACKAGES') &&
    isAtLeast(releaseOf(files), { debian: '12', ubuntu: '23.04', alpine: '3.19' })
  )
}

async function install(context: ProcessContext, options: ParsedOptions, quiet: boolean): Promise<number> {
  const { flags, values } = options
  const { files } = context
  const print = async (text: string): Promise<void> => (quiet ? undefined : context.stdout.write(text))
  const requirements: Requirement[] = options.operands.map((requirement) => ({ requirement }))
  for (const file of options.all.get('r') ?? []) requirements.push(...(await requirementsIn(context, file)))
  if (requirements.length === 0 && !flags.has('r'))
    await fail(context, 'You must give at least one requirement to install (see "pip help install")')
  const hasOwnTarget = flags.has('t') || flags.has('prefix')
  if (!hasOwnTarget && !flags.has('break-system-packages') && isExternallyManaged(context)) {
    await context.stderr.write(
      'error: externally-managed-environment\n\nhint: See PEP 668, or pass --break-system-packages.\n',
    )
    return 1
  }
  const requests = requirements.map(({ requirement, place }) => {
    const [, given, constraint = ''] = /^(\w[\w.-]*)(?:\[[^\]]*\])?\s*([<>=!~][^;]*)?(?:;.*)?$/.exec(requirement) ?? []
    const name = given?.toLowerCase().replaceAll('_', '-') ?? requirement
    const offered = name === 'pip' ? version : builtInPackages.get(name)?.version
    if (offered && !satisfies(offered, constraint)) throw missingVersion(requirement, offered, 1)
    if (offered || unneeded.includes(name)) return { requirement, name }
    const available = `pip has only ${[...builtInPackages.keys()].join(', ')}`
    throw missingPackage(name, place ? `it is on ${place}, and ${available}` : available, 1)
  })
  const defaultsToUser = !hasOwnTarget && !flags.has('user') && context.userId !== 0
  if (defaultsToUser) await print('Defaulting to user installation because normal site-packages is not writeable\n')
  const prefix =
    flags.has('user') || defaultsToUser
      ? userPrefix(context)
      : absolutePath(context.cwd, values.get('prefix') ?? '/usr/local')
  const site = flags.has('t') ? absolutePath(context.cwd, values.get('t')!) : siteOf(context, prefix)
  const done: string[] = []
  for (const { requirement, name } of requests) {
    if (unneeded.includes(name)) {
      context.notSimulated(`the package ${name}`, 'it is skipped; the simulated packages do not need it', { manual })
      continue
    }
    const { version: available, source } = builtInPackages.get(name) ?? { version, source: undefined }
    const location = hasOwnTarget ? undefined : locationOf(context, name)
    if (location || source === undefined) {
      await print(`Requirement already satisfied: ${requirement} in ${location ?? site} (${available})\n`)
      continue
    }
    await print(`Collecting ${requirement}\n  Downloading ${name}-${available}-py3-none-any.whl\n`)
    await context.sleep(installMs)
    try {
      files.makeDirectory(`${site}/${name}`, { parents: true })
      files.write(`${site}/${name}/__init__.py`, source)
      if (['flask', 'gunicorn'].includes(name) && !flags.has('t')) {
        files.makeDirectory(`${prefix}/bin`, { parents: true })
        files.place(`${prefix}/bin/${name}`, new FileInode('', { program: name, settings: pythonSettings(context) }))
      }
    } catch (error) {
      if (!(error instanceof FileError)) throw error
      await fail(context, `Could not install packages due to an OSError: ${error.message}: '${error.path}'`)
    }
    done.push(name)
  }
  if (done.length > 0) {
    const versions = done.map((name) => `${name}-${builtInPackages.get(name)!.version}`)
    await print(`Installing collected packages: ${done.join(', ')}\nSuccessfully installed ${versions.join(' ')}\n`)
  }
  return 0
}
