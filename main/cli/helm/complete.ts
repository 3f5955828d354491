import type { Flag } from '../../api/machinery/flags/flag.ts'
import type { FlagValues } from '../../api/machinery/flags/values.ts'
import { directives, flagNames, valueFlag, type Completion } from '../common/completion/protocol.ts'
import { parseCommandFlags } from '../common/flags.ts'
import { findCommand, nameOf, rootCommand, type FoundCommand } from './command-tree.ts'
import { settingsOf } from './commands/client.ts'
import { globalFlags, kubectlValues } from './global-flags.ts'
import type { Helm } from './helm.ts'
import { chartLabel } from './release/release.ts'
import { cachedIndex, repositories } from './repository/repositories.ts'

export type HelmFor = (found: FoundCommand, flags: FlagValues, args: readonly string[]) => Helm

type Completer = (helm: Helm, word: string) => Completion | Promise<Completion>

const only = (candidates: readonly string[]): Completion => ({ candidates, directive: directives.noFiles })
export const files = (): Completion => ({ candidates: [], directive: directives.default })
const failed: Completion = { candidates: [], directive: directives.error }
export const none = (): Completion => only([])

const releases: Completer = async ({ storage, namespace, args }) => {
  const latest = new Map((await storage.list(namespace)).map((release) => [release.name, release]))
  const offered = [...latest.values()].filter(({ name }) => !args.includes(name))
  return only(offered.map((each) => `${each.name}\t${chartLabel(each)} -> ${each.info.status}`).sort())
}

const revisions: Completer = async ({ storage, args: [name] }) => {
  const history = name === undefined ? [] : await storage.history(name)
  return name !== undefined && history.length === 0
    ? failed
    : only(history.map((each) => `${each.version}\t${chartLabel(each)}`))
}

const repositoryNames: Completer = (helm) =>
  only(repositories(helm).flatMap(({ name, url }) => (helm.args.includes(name) ? [] : `${name}\t${url}`)))

const urlSchemes = ['oci://', 'https://', 'http://', 'file://']

/** Without candidates, the shell completes files, if the command takes a local chart. */
const chartsWith =
  (takesFiles: boolean): Completer =>
  (helm, word) => {
    const known = repositories(helm).map(({ name }) => name)
    const chosen = known.find((name) => word.startsWith(`${name}/`))
    const prefixes = [...known.map((name) => `${name}/`), ...urlSchemes].filter((prefix) => prefix.startsWith(word))
    const remote = chosen ? [...cachedIndex(helm, chosen).keys()].map((chart) => `${chosen}/${chart}`) : prefixes
    const isUrl = urlSchemes.some((scheme) => word.startsWith(scheme))
    const local = !takesFiles || remote.length === 0 ? [] : word === '' ? ['./', '/'] : helm.machine.list('.')
    const isOpen = isUrl || (!chosen && prefixes.length > 0)
    return {
      candidates: isUrl ? [] : [...remote, ...local],
      directive: (isOpen ? directives.noSpace : 0) | (isUrl || !takesFiles ? directives.noFiles : 0),
    }
  }
export const charts = chartsWith(true)
export const remoteCharts = chartsWith(false)

/** The versions of the chart that the last argument names. */
const versions: Completer = (helm) => {
  const [repository = '', chart = ''] = helm.args.at(-1)?.split('/') ?? []
  return only((cachedIndex(helm, repository).get(chart) ?? []).map(({ version }) => version))
}

/** The completer of each argument, by command. One that is not in a list takes any number of arguments. */
const argumentCompleters: Readonly<Record<string, Completer | readonly Completer[]>> = {
  create: [files],
  dependency: files,
  env: [(helm) => only(Object.keys(settingsOf(helm)).sort())],
  get: [releases],
  history: [releases],
  install: [none, charts],
  lint: files,
  package: files,
  pull: [remoteCharts],
  'repo index': [files],
  'repo remove': repositoryNames,
  'repo update': repositoryNames,
  rollback: [releases, revisions],
  search: files,
  show: [charts],
  status: [releases],
  template: [none, charts],
  test: [releases],
  uninstall: releases,
  upgrade: [releases, charts],
}

const flagCompleters: Readonly<Record<string, Completer>> = {
  color: () => only(['never', 'auto', 'always']),
  output: () => only(['json', 'table', 'yaml']),
  revision: revisions,
  'kube-context': ({ connector, flags }) =>
    only((connector.config(kubectlValues(flags)).contexts ?? []).map(({ name }) => name)),
  async namespace({ cluster }) {
    const { items } = await cluster.request<{ items: { metadata: { name: string } }[] }>('GET', '/api/v1/namespaces')
    return only(items.map(({ metadata }) => metadata.name))
  },
}

/** `helm __complete WORDS… PART`. A failure, such as an unreachable cluster, gives no candidates. */
export async function complete(argv: readonly string[], helmFor: HelmFor): Promise<Completion> {
  const word = argv.at(-1)
  if (word === undefined) throw new Error('requires at least 1 arg(s), only received 0')
  const found = findCommand(argv.slice(0, -1))
  const { command, rest } = found
  const flags = [...found.flags, ...globalFlags]
  const valued = valueFlag(flags, rest, word)
  try {
    const { values, args } = parseCommandFlags(flags, valued?.separate ? rest.slice(0, -1) : rest)
    if (!valued && word.startsWith('-'))
      return only(flagNames(nameOf(command), withAliases(globalFlags), withAliases(found.flags), values, word))
    const completer = valued ? flagCompleter(found, valued.flag.name) : argumentCompleter(found, args.length)
    const part = valued?.part ?? word
    const { candidates, directive } = await completer(helmFor(found, values, args), part)
    return { candidates: candidates.filter((each) => each.startsWith(part)), directive }
  } catch {
    return none()
  }
}

/** The real Helm declares each alias as a flag of its own. */
function withAliases(flags: readonly Flag[]): Flag[] {
  return flags.flatMap((flag) => [
    flag,
    ...(flag.aliases ?? []).map((name) => ({ name, type: flag.type, help: flag.help })),
  ])
}

export function flagCompleter({ path }: FoundCommand, name: string): Completer {
  if (name === 'version' && /^helm (?:install|pull|show|template|upgrade)/.test(path)) return versions
  return flagCompleters[name] ?? files
}

export function argumentCompleter({ command, path }: FoundCommand, position: number): Completer {
  if (command.subcommands && position === 0) {
    const names = command.subcommands.filter(({ hidden }) => !hidden).map((each) => `${nameOf(each)}\t${each.short}`)
    return () => only(command === rootCommand ? [...names, 'help\tshow how to use a command'].sort() : names)
  }
  const [, group = '', name] = path.split(' ')
  const completers = argumentCompleters[`${group} ${name}`] ?? argumentCompleters[group] ?? []
  return typeof completers === 'function' ? completers : (completers[position] ?? none)
}
