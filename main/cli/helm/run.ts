import { FlagError } from '../../api/machinery/flags/parse.ts'
import { parseCommandFlags, type CommandFlags } from '../common/flags.ts'
import { FlagValues } from '../../api/machinery/flags/values.ts'
import type { Flag } from '../../api/machinery/flags/flag.ts'
import { Factory, type Connector } from '../common/connection/factory.ts'
import { globalFlags as kubectlFlags } from '../common/global-flags.ts'
import type { Environment, Streams } from '../streams.ts'
import { helmVersion } from './chart/built-in-objects.ts'
import { createCommand, packageCommand, pullCommand, showCommand } from './commands/charts.ts'
import { dependencyCommand } from './commands/dependency.ts'
import { getCommand, historyCommand, listCommand, statusCommand } from './commands/inspect.ts'
import { errorText, installCommand, upgradeCommand } from './commands/install.ts'
import { rollbackCommand, testCommand, uninstallCommand } from './commands/lifecycle.ts'
import { lintCommand } from './commands/lint.ts'
import { repoCommand, searchCommand } from './commands/repo.ts'
import { templateCommand } from './commands/template.ts'
import { bool, Helm, text, type HelmCommand } from './helm.ts'
import type { HelmMachine } from './machine.ts'

/** Helm's connection flags, each with the environment variable for its default and the equivalent kubectl flag. */
const connection = [
  {
    flag: text('namespace', 'namespace of the release', { short: 'n' }),
    variable: 'HELM_NAMESPACE',
    as: 'namespace',
  },
  { flag: text('kubeconfig', 'path to the kubeconfig file'), variable: '', as: 'kubeconfig' },
  { flag: text('kube-context', 'kubeconfig context to use'), variable: 'HELM_KUBECONTEXT', as: 'context' },
  { flag: text('kube-as-user', 'user to impersonate'), variable: 'HELM_KUBEASUSER', as: 'as' },
  { flag: text('kube-token', 'bearer token to authenticate with'), variable: 'HELM_KUBETOKEN', as: 'token' },
  { flag: text('kube-apiserver', 'address of the API server'), variable: 'HELM_KUBEAPISERVER', as: 'server' },
]
const globalFlags: readonly Flag[] = [
  bool('debug', 'print values and manifests too'),
  ...connection.map(({ flag }) => flag),
]
const notSimulated = ['completion', 'env', 'hub', 'plugin', 'push', 'registry', 'verify']

const versionCommand: HelmCommand = {
  use: 'version',
  short: 'show the helm version',
  flags: [bool('short', 'print only the version number')],
  run(helm) {
    const fields = Object.entries(helmVersion).map(([key, value]) => `${key}:"${value}"`)
    helm.print(helm.flags.bool('short') ? `${helmVersion.Version}+orrery` : `version.BuildInfo{${fields.join(', ')}}`)
  },
}

const rootCommand: HelmCommand = {
  use: 'helm',
  short: 'The Kubernetes package manager',
  subcommands: [
    ...[createCommand, dependencyCommand, getCommand, historyCommand, installCommand, lintCommand, listCommand],
    ...[packageCommand, pullCommand, repoCommand, rollbackCommand, searchCommand, showCommand, statusCommand],
    ...[templateCommand, testCommand, uninstallCommand, upgradeCommand, versionCommand],
  ],
}

const nameOf = ({ use }: HelmCommand): string => use.split(' ')[0]!

function findCommand(argv: readonly string[]): { command: HelmCommand; path: string; rest: string[] } {
  const takesValue = (word: string): boolean =>
    connection.some(({ flag }) => word === `--${flag.name}` || word === `-${flag.short}`)
  const found = { command: rootCommand, path: 'helm', rest: [...argv] }
  for (let at = 0; found.command.subcommands && at < found.rest.length;) {
    const word = found.rest[at]!
    if (word.startsWith('-')) {
      at += takesValue(word) ? 2 : 1
      continue
    }
    const next = found.command.subcommands.find((each) => nameOf(each) === word || each.aliases?.includes(word))
    if (!next)
      throw new Error(
        notSimulated.includes(word)
          ? `${found.path} ${word} is not simulated`
          : `unknown command "${word}" for "${found.path}"`,
      )
    found.command = next
    found.path += ` ${nameOf(next)}`
    found.rest.splice(at, 1)
  }
  return found
}

const usageOf = ({ use, subcommands }: HelmCommand, path: string): string =>
  subcommands ? `${path} [command]` : `${path}${use.slice(nameOf({ use, short: '' }).length)} [flags]`

function helpText(command: HelmCommand, path: string): string {
  const section = (title: string, rows: readonly (readonly [string, string])[]): string => {
    const width = Math.max(0, ...rows.map(([name]) => name.length))
    return rows.length === 0
      ? ''
      : `\n${title}:\n${rows.map(([name, help]) => `  ${name.padEnd(width)}   ${help}\n`).join('')}`
  }
  const flagRows = (flags: readonly Flag[] = []): [string, string][] =>
    flags
      .filter(({ hidden }) => !hidden)
      .toSorted((a, b) => (a.name < b.name ? -1 : 1))
      .map(({ name, short, help }) => [`${short ? `-${short},` : '   '} --${name}`, help])
  return [
    `${command.short}\n\nUsage:\n  ${usageOf(command, path)}\n`,
    section(
      'Available Commands',
      (command.subcommands ?? []).map((each) => [nameOf(each), each.short]),
    ),
    section('Flags', flagRows(command.flags)),
    section('Global Flags', flagRows(globalFlags)),
  ].join('')
}

export interface HelmHost {
  readonly streams: Streams
  readonly environment: Environment
  readonly connector: Connector
  readonly machine: HelmMachine
}

/** Runs one helm command line and returns its exit code. */
export async function runHelm(argv: readonly string[], host: HelmHost): Promise<number> {
  const { streams, environment } = host
  try {
    const { command, path, rest } = findCommand(argv[0] === 'help' ? [...argv.slice(1), '--help'] : argv)
    const { values: flags, args, help } = parseCommandLine(command, rest)
    if (help || !command.run) return (streams.out(helpText(command, path)), 0)
    checkArgumentCount(command, path, args.length)
    for (const { flag } of flags.typed)
      if (flag.deprecated) streams.err(`Flag --${flag.name} has been deprecated, ${flag.deprecated}\n`)
    const forKubectl = new FlagValues(kubectlFlags)
    for (const { flag, variable, as } of connection) {
      const value = flags.text(flag.name) || environment.variables[variable]
      if (value)
        forKubectl.set(
          kubectlFlags.find(({ name }) => name === as)!,
          value,
        )
    }
    const factory = new Factory(forKubectl, streams, environment, host.connector, path)
    await command.run(new Helm({ ...host, flags, args }, factory))
    return 0
  } catch (error) {
    streams.err(`Error: ${errorText(error)}\n`)
    return 1
  }
}

function parseCommandLine(command: HelmCommand, words: readonly string[]): CommandFlags {
  try {
    return parseCommandFlags([...(command.flags ?? []), ...globalFlags], words)
  } catch (error) {
    if (!(error instanceof FlagError) || error.unknownFlag === undefined) throw error
    throw new Error(`${error.message} (or not simulated)`, { cause: error })
  }
}

function checkArgumentCount(command: HelmCommand, path: string, count: number): void {
  const [least, most] = command.args ?? [0, 0]
  if (count >= least && count <= most) return
  const limit = count < least ? least : most
  const amount = `${least === most ? '' : count < least ? 'at least ' : 'at most '}${limit} argument${limit === 1 ? '' : 's'}`
  throw new Error(
    `"${path}" ${most === 0 ? 'accepts no arguments' : `requires ${amount}`}\n\nUsage:  ${usageOf(command, path)}`,
  )
}
