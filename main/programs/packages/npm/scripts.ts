/** Runs the scripts of package.json. */
import type { NotSimulatedError } from '../../../kernel/not-simulated.ts'
import { baseName, joinPath } from '../../../node/runtime/files/path.ts'
import { ProgramExit } from '../../../node/runtime/processes/program.ts'
import { signalNumbers, type Signal } from '../../../node/runtime/processes/signals.ts'
import { foldersUpFrom, type Config } from './config.ts'
import { manual, NpmError } from './errors.ts'
import { commandsOf, manifestOf, readJson, type Json } from './manifest.ts'
import { toolRefusal } from './tools.ts'

const forwarded = ['INT', 'TERM'] as const
/** How long npm waits to die of the signal that ended its script. */
const signalWaitMs = 500
/** The first word of each command in a script, after variables and wrappers. */
const commandWords = /(?:^|&&|;)\s*(?:(?:\w+=\S*|cross-env|npx|exec)\s+)*([\w./-]+)/g

/** `npm run`, with the script's pre and post scripts. */
export async function run(config: Config, [event, ...args]: readonly string[]): Promise<void> {
  const { context, prefix } = config
  const project = readJson(context.files, joinPath(prefix, 'package.json'))
  const own = Object.entries(manifestOf(project).scripts ?? {})
  if (event === undefined)
    return config.print(
      ['Scripts available via `npm run`:', ...own.map(([name, text]) => `  ${name}\n    ${text}`)].join('\n'),
    )
  const scripts = new Map([['env', 'env'], ['restart', 'npm stop --if-present && npm start'], ...own])
  if (!scripts.has('start') && context.files.exists(joinPath(prefix, 'server.js')))
    scripts.set('start', 'node server.js')
  if (!scripts.has(event)) {
    if (config.isOn('if-present')) return
    throw new NpmError(undefined, `Missing script: "${event}"\n\nTo see a list of scripts, run:\n  npm run`)
  }
  for (const name of config.isOn('ignore-scripts') ? [event] : [`pre${event}`, event, `post${event}`]) {
    const code = await runScript(config, project, name, scripts.get(name), name === event ? args : [])
    if (code !== 0) throw new ProgramExit(code)
  }
}

/** Runs the project's own scripts for an installation. */
export async function runInstallScripts(config: Config, project: Json): Promise<void> {
  const { scripts = {} } = manifestOf(project)
  for (const event of 'preinstall install postinstall prepublish preprepare prepare postprepare'.split(' ')) {
    const exitCode = await runScript(config, project, event, scripts[event], [])
    const text = `path ${config.prefix}\ncommand failed\ncommand sh -c ${scripts[event]}`
    if (exitCode !== 0) throw new NpmError(String(exitCode), text, { exitCode })
  }
  // Otherwise the user would learn this only from a pod that crashes.
  const tool = refusedToolIn(config, scripts.start ?? '')
  if (tool) config.context.notSimulated(tool.feature, `npm start needs it, but ${tool.instead}`, { manual })
}

async function runScript(
  config: Config,
  project: Json,
  event: string,
  script: string | undefined,
  args: readonly string[],
): Promise<number> {
  if (!script) return 0
  const { context, prefix } = config
  const { name, version } = manifestOf(project)
  const shown = [script.trim().replaceAll('\n', '\n> '), ...args].join(' ')
  await config.print(`\n> ${name && version ? `${name}@${version} ` : ''}${event}\n> ${shown}\n`)
  const refusal = refusedToolIn(config, script)
  if (refusal) throw refusal
  const quoted = args.map((arg) => (/^[\w@%+=:,./-]+$/.test(arg) ? arg : `'${arg.replaceAll("'", "'\\''")}'`))
  const argv = [config.get('script-shell') ?? 'sh', '-c', [script, ...quoted].join(' ')]
  const env = environmentOf(config, project).set('npm_lifecycle_event', event).set('npm_lifecycle_script', script)
  const child = context.spawn(argv, { env, cwd: prefix })
  for (const signal of forwarded) context.onSignal(signal, () => child.kill(signal))
  const code = await child.wait()
  for (const signal of forwarded) context.onSignal(signal, 'default')
  const signal = (Object.keys(signalNumbers) as Signal[]).find((each) => signalNumbers[each] === child.endSignal)
  if (!signal) return code
  // As PID 1, npm survives the signal that it sends to itself, and reports a failure.
  if (context.pid !== 1) context.kill(signal)
  await context.sleep(signalWaitMs)
  throw new NpmError(undefined, `path ${prefix}\ncommand failed\nsignal SIG${signal}\ncommand ${argv.join(' ')}`)
}

/** Covers the tools that this npm did not install. One that is missing is left to the shell, as it really would be. */
function refusedToolIn({ context, prefix }: Config, script: string): NotSimulatedError | undefined {
  for (const [, word] of script.matchAll(commandWords)) {
    const refusal = toolRefusal(baseName(word!))
    const isThere = ['node_modules/.bin/', ''].some((at) => context.files.find(joinPath(prefix, at + word), false))
    if (refusal && (isThere || context.which(word!)) && !/^(?:\.\/)?(?!node_modules)\w+\//.test(word!)) return refusal
  }
  return undefined
}

function environmentOf(config: Config, project: Json): Map<string, string> {
  const { context, prefix, npmVersion, nodeVersion } = config
  const env = new Map(context.env)
  const add = (name: string, value: unknown): void => {
    if (value && typeof value === 'object') for (const [key, each] of Object.entries(value)) add(`${name}_${key}`, each)
    else if (value !== undefined) env.set(name, value === null || value === false ? '' : `${value as string}`)
  }
  const { name, version, engines } = project
  const bin = Object.fromEntries(commandsOf(manifestOf(project)))
  add('npm_package', { name, version, config: project.config, engines, bin, json: joinPath(prefix, 'package.json') })
  for (const [key, value] of config.given) add(`npm_config_${key.replaceAll('-', '_')}`, value !== 'false' && value)
  const user_agent = `npm/${npmVersion} node/v${nodeVersion} linux x64 workspaces/false`
  add('npm_config', { local_prefix: prefix, global_prefix: '/usr/local', npm_version: npmVersion, user_agent })
  add('npm', { command: config.operands[0], execpath: '/usr/local/bin/npm', node_execpath: '/usr/local/bin/node' })
  const folders = foldersUpFrom(prefix).map((folder) => joinPath(folder, 'node_modules/.bin'))
  env.set('PATH', [...folders, env.get('PATH') ?? '/usr/local/bin:/usr/bin:/bin'].join(':'))
  return env.set('INIT_CWD', context.cwd).set('NODE', '/usr/local/bin/node')
}
