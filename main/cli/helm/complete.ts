import type { FlagValues } from '../../api/machinery/flags/values.ts'
import { directives, flagNames, valueFlag, type Completion } from '../common/completion/protocol.ts'
import { parseCommandFlags } from '../common/flags.ts'
import { findCommand, nameOf, rootCommand, type FoundCommand } from './command-tree.ts'
import { globalFlags, kubectlValues } from './global-flags.ts'
import type { Helm } from './helm.ts'
import { chartLabel } from './release/release.ts'
import { cachedIndex, repositories } from './repository/repositories.ts'

type Completer = (helm: Helm, word: string) => Completion | Promise<Completion>

const only = (candidates: readonly string[]): Completion => ({ candidates, directive: directives.noFiles })
const files = (): Completion => ({ candidates: [], directive: directives.default })
const none = (): Completion => only([])

const releases: Completer = async ({ storage, namespace, args }) => {
  const latest = new Map((await storage.list(namespace)).map((release) => [release.name, release]))
  const offered = [...latest.values()].filter(({ name }) => !args.includes(name))
  return only(offered.map((each) => `${each.name}\t${chartLabel(each)} -> ${each.info.status}`).sort())
}

const revisions: Completer = async ({ storage, args }) =>
  only((await storage.history(args[0] ?? '')).map((each) => `${each.version}\t${chartLabel(each)}`))

const repositoryNames: Completer = (helm) =>
  only(repositories(helm).flatMap(({ name, url }) => (helm.args.includes(name) ? [] : `${name}\t${url}`)))

/** A word that starts like a path is left to the shell. */
const charts: Completer = (helm, word) => {
  if (/^[./]/.test(word)) return files()
  const known = repositories(helm)
  const chosen = known.find(({ name }) => word.startsWith(`${name}/`))
  if (chosen) return only([...cachedIndex(helm, chosen.name).keys()].map((chart) => `${chosen.name}/${chart}`))
  const prefixes = [...known.map(({ name }) => `${name}/`), 'oci://', 'https://', 'http://', './', '/']
  const candidates = prefixes.filter((prefix) => prefix.startsWith(word))
  return candidates.length > 0 ? { candidates, directive: directives.noSpace } : files()
}

/** The completer of each argument, by command. One that is not in a list takes any number of arguments. */
const argumentCompleters: Readonly<Record<string, Completer | readonly Completer[]>> = {
  create: [files],
  dependency: [files],
  get: [releases],
  history: [releases],
  install: [none, charts],
  lint: files,
  package: files,
  pull: charts,
  'repo index': [files],
  'repo remove': repositoryNames,
  'repo update': repositoryNames,
  rollback: [releases, revisions],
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
export async function complete(
  argv: readonly string[],
  helmFor: (found: FoundCommand, flags: FlagValues, args: readonly string[]) => Helm,
): Promise<Completion> {
  const word = argv.at(-1)
  if (word === undefined) throw new Error('requires at least 1 arg(s), only received 0')
  const found = findCommand(argv.slice(0, -1))
  const { command, rest } = found
  const flags = [...found.flags, ...globalFlags]
  const valued = valueFlag(flags, rest, word)
  try {
    const { values, args } = parseCommandFlags(flags, valued?.separate ? rest.slice(0, -1) : rest)
    if (!valued && word.startsWith('-')) return only(flagNames(nameOf(command), globalFlags, found.flags, values, word))
    const completer = valued ? (flagCompleters[valued.flag.name] ?? files) : argumentCompleter(found, args.length)
    const part = valued?.part ?? word
    const { candidates, directive } = await completer(helmFor(found, values, args), part)
    return { candidates: candidates.filter((each) => each.startsWith(part)), directive }
  } catch {
    return none()
  }
}

function argumentCompleter({ command, path }: FoundCommand, position: number): Completer {
  if (command.subcommands && position === 0) {
    const names = command.subcommands.filter(({ hidden }) => !hidden).map((each) => `${nameOf(each)}\t${each.short}`)
    return () => only(command === rootCommand ? [...names, 'help\tshow how to use a command'].sort() : names)
  }
  const [, group = '', name] = path.split(' ')
  const completers = argumentCompleters[`${group} ${name}`] ?? argumentCompleters[group] ?? []
  return typeof completers === 'function' ? completers : (completers[position] ?? none)
}
