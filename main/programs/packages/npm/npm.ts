import { NotSimulatedError, type Note } from '../../../kernel/not-simulated.ts'
import { FileError } from '../../../node/file-error.ts'
import { baseName, joinPath } from '../../../node/runtime/files/path.ts'
import { ExecError, ProgramExit, type Program } from '../../../node/runtime/processes/program.ts'
import { reportRefusal } from '../../network/internet.ts'
import { Config } from './config.ts'
import { labelled, manual, NpmError } from './errors.ts'
import { install } from './install.ts'
import { readJson, writeJson } from './manifest.ts'
import { npmCommands, otherNpmCommands } from './options.ts'
import { registryUrl } from './registry.ts'
import { run } from './scripts.ts'

const startMs = 60
const commandNames = npmCommands.map(([name]) => name).sort()

/** npm, which installs real packages from the public registry and runs a project's scripts. */
export const npm: Program = async (context) => {
  const { refused } = (context.settings ?? {}) as { readonly refused?: Note }
  if (context.causes) context.causes.run.hasRunNpm = true
  if (refused) throw new NotSimulatedError(refused.feature, refused.instead, { manual })
  await context.work(startMs, 1)
  const config = new Config(context)
  try {
    await runCommand(config)
    return 0
  } catch (thrown) {
    const error = npmErrorOf(thrown)
    const text = (error.code ? `code ${error.code}\n` : '') + error.message
    // Names and versions come from packages, and may hold escape sequences.
    await config.print(labelled('npm error', text.replace(/[^\P{Cc}\n]/gu, '')), 'stderr')
    await reportRefusal(context, error.refusal)
    return error.exitCode
  }
}

function npmErrorOf(error: unknown): NpmError {
  if (error instanceof NpmError) return error
  if (error instanceof ExecError)
    return new NpmError('ENOENT', `enoent spawn ${error.command} ENOENT`, { exitCode: 254 })
  if (!(error instanceof FileError)) throw error
  if (error.reason) throw new NotSimulatedError('a project of this size', `npm fails; ${error.reason}`, { manual })
  const { code, path, errno, message } = error
  const text = `path ${path}\nerrno -${errno}\nError: ${code}: ${message.toLowerCase()}, '${path}'`
  return new NpmError(code, text, { exitCode: 256 - errno })
}

async function runCommand(config: Config): Promise<void> {
  const { context } = config
  const [word = 'help', ...words] = config.operands
  const command = npmCommands.find((names) => names.includes(word))?.[0]
  if (config.given.has('version')) return context.stdout.write(`${config.npmVersion}\n`)
  if (parseInt(config.npmVersion) >= 11)
    for (const key of config.unknown)
      await config.warn(`Unknown cli config "--${key}". This will stop working in the next major version of npm.`)
  for (const type of config.omitted)
    if (!/^(?:dev|optional|peer|)$/.test(type))
      await config.warn(`invalid config omit=${JSON.stringify(type)}. Must be one or more of: dev, optional, peer`)
  if (command) config.operands[0] = command
  switch (config.given.has('usage') ? 'help' : command) {
    case 'help':
      await context.stdout.write(`npm <command>\n\nCommands: ${commandNames.join(', ')}\n`)
      if (context.argv.length === 1) throw new ProgramExit(1)
      return
    case 'ci':
    case 'install':
    case 'uninstall':
    case 'prune':
      return install(config, command as Parameters<typeof install>[1], words)
    case 'run':
      return run(config, words)
    case 'start':
    case 'stop':
    case 'restart':
    case 'test':
      return run(config, [command!, ...words])
    case 'init':
      return init(config, words)
    case 'cache':
      return cache(config, words[0])
    case 'config':
      return configure(config, words)
    case 'get':
    case 'set':
      return configure(config, [command!, ...words])
    case undefined:
      break
  }
  if (otherNpmCommands.includes(word)) throw unsimulated(word, `these commands work: ${commandNames.join(', ')}`)
  await context.stdout.write(
    `Unknown command: "${word}"\n\nTo see a list of supported npm commands, run:\n  npm help\n`,
  )
  throw new ProgramExit(1)
}

const unsimulated = (command: string, advice: string): NotSimulatedError =>
  new NotSimulatedError(`npm ${command}`, `the command fails; ${advice}`, { manual })

async function init(config: Config, words: readonly string[]): Promise<void> {
  const { files, cwd } = config.context
  if (words.length > 0) throw unsimulated('init with a template', 'use npm init -y')
  if (!config.isOn('yes') && !config.isOn('force')) throw unsimulated('init with questions', 'use npm init -y')
  const path = joinPath(cwd, 'package.json')
  const scripts = files.list(cwd).filter((name) => name.endsWith('.js'))
  const start = scripts.includes('server.js') ? { start: 'node server.js' } : {}
  const project = {
    name: baseName(cwd)
      .replace(/^node-|[.-]js$/g, '')
      .replaceAll(' ', '-')
      .toLowerCase(),
    version: '1.0.0',
    description: '',
    main: scripts.includes('index.js') ? 'index.js' : (scripts[0] ?? 'index.js'),
    scripts: { test: 'echo "Error: no test specified" && exit 1', ...start },
    keywords: [],
    author: '',
    license: 'ISC',
    ...(parseInt(config.npmVersion) >= 11 && { type: 'commonjs' }),
    ...(files.exists(path) && readJson(files, path)),
  }
  writeJson(files, path, project)
  await config.print(`Wrote to ${path}:\n\n${JSON.stringify(project, undefined, 2)}\n\n`)
}

/** Downloads are cached by the lab, outside the container, so there is nothing to clean or verify. */
async function cache(config: Config, action = ''): Promise<void> {
  if (action === 'verify') return config.print('Cache verified and compressed\nContent verified: 0 (0 bytes)')
  if (!['clean', 'clear', 'rm'].includes(action))
    throw unsimulated(`cache ${action}`.trim(), 'only clean and verify work')
  if (config.isOn('force')) return config.warn('using --force Recommended protections disabled.')
  throw new NpmError(undefined, "If you're sure you want to delete the entire cache, rerun this command with --force.")
}

async function configure(config: Config, [action = '', ...words]: readonly string[]): Promise<void> {
  const { files, stdout } = config.context
  const [key = ''] = words
  if (action === 'get' && key)
    return stdout.write(`${config.get(key) ?? (key === 'registry' ? `${registryUrl}/` : 'undefined')}\n`)
  if (action !== 'set' || !key) throw unsimulated(`config ${action}`.trim(), 'only get and set of a key work')
  const lines = key.includes('=') ? words : [`${key}=${words[1] ?? ''}`]
  files.write(config.userFile, `${lines.join('\n')}\n`, { append: true })
}
