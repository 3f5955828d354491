/** The `kustomize` program. Its `build` is `kubectl kustomize`, as upstream. */
import { NotSimulatedError } from '../../kernel/not-simulated.ts'
import { directives, printCompletion, spellings } from '../common/completion/protocol.ts'
import { clientRelease, Factory } from '../common/connection/factory.ts'
import { parseCommandFlags } from '../common/flags.ts'
import { globalFlags } from '../common/global-flags.ts'
import { suggestions } from '../common/suggestions.ts'
import { refusalIn } from '../common/unsimulated-flags.ts'
import { notSimulated, type Environment, type Streams } from '../streams.ts'
import { kustomizeCommand } from './commands/kustomize.ts'
import { kustomizeVersions } from './commands/version.ts'
import type { KubectlConnector } from './connector.ts'
// A node cannot wait for the modules that a build imports later.
import './whole.ts'

export interface KustomizeParts {
  readonly streams: Streams
  readonly environment: Environment
  readonly connector: KubectlConnector
}

const manual = 'differences.md#kustomize'
const buildFlags = kustomizeCommand.flags ?? []
const summaries = {
  build: 'Build a kustomization target from a directory or URL',
  version: 'Prints the kustomize version',
}
/** The real program's other commands, each with what to do instead. */
const refused: ReadonlyMap<string, string> = new Map([
  ...['create', 'init', 'edit'].map((name) => [name, 'write kustomization.yaml with vim or nano'] as const),
  ...['cfg', 'fn', 'localize'].map((name) => [name, 'only build and version work'] as const),
  ['completion', 'Tab already completes kustomize'],
])

const rows = (entries: readonly (readonly [string, string])[]): string =>
  entries.map(([name, text]) => `  ${name.padEnd(26)}${text}\n`).join('')

const usage = `Manages declarative configuration of Kubernetes.

Usage:
  kustomize [command]

Available Commands:
${rows(Object.entries(summaries))}`

const buildUsage = `${kustomizeCommand.long}

Usage:
  kustomize build DIR [flags]

Flags:
${rows(buildFlags.map(({ name, short, help }) => [`${short ? `-${short}, ` : ''}--${name}`, help]))}`

export async function runKustomize(argv: readonly string[], parts: KustomizeParts): Promise<number> {
  try {
    await dispatch(argv, parts)
    return 0
  } catch (error) {
    const refusal = refusalIn(error)
    if (refusal) notSimulated(parts.streams, refusal.feature, refusal.instead, refusal)
    else parts.streams.err(`Error: ${error instanceof Error ? error.message : String(error)}\n`)
    return 1
  }
}

async function dispatch([command = 'help', ...words]: readonly string[], parts: KustomizeParts): Promise<void> {
  const { streams, connector } = parts
  if (command === 'build') return build(words, parts)
  if (['help', '-h', '--help'].includes(command)) return streams.out(words[0] === 'build' ? buildUsage : usage)
  if (/^__complete(?:NoDesc)?$/.test(command)) return complete(words, streams, command === '__complete')
  if (command === 'version') {
    if (words.length > 0) throw new NotSimulatedError(`kustomize version ${words[0]}`, 'the command fails', { manual })
    return streams.out(`${kustomizeVersions[clientRelease(connector)]}\n`)
  }
  const instead = refused.get(command)
  if (instead) throw new NotSimulatedError(`kustomize ${command}`, instead, { manual })
  if (command.startsWith('-')) throw new Error(`unknown flag: ${command}`)
  const similar = suggestions(
    [...Object.keys(summaries), ...refused.keys()].map((name) => ({ name })),
    command,
  )
  throw new Error(`unknown command "${command}" for "kustomize"${similar}\nRun 'kustomize --help' for usage.`)
}

async function build(words: readonly string[], { streams, environment, connector }: KustomizeParts): Promise<void> {
  const { values: flags, args, argsBeforeDash, help } = parseCommandFlags(buildFlags, words)
  if (help) return streams.out(buildUsage)
  if (flags.text('output') && connector.kindOfPath(flags.text('output')) === 'folder')
    throw new NotSimulatedError('kustomize build -o with a directory', 'the command fails; name a file', { manual })
  const factory = new Factory(parseCommandFlags(globalFlags, []).values, streams, environment, connector)
  await kustomizeCommand.run!({ path: 'kustomize build', flags, args, argsBeforeDash, streams, environment, factory })
}

function complete(words: readonly string[], streams: Streams, isDescribed: boolean): void {
  const word = words.at(-1) ?? ''
  const commands = Object.entries(summaries).map(([name, summary]) => `${name}\t${summary}`)
  const flags = word.startsWith('-') ? buildFlags.flatMap((flag) => spellings(flag, word)) : []
  const candidates = words.length > 1 ? flags : commands.filter((each) => each.startsWith(word))
  const directive = words[0] === 'build' && words.length > 1 && !word.startsWith('-') ? 'default' : 'noFiles'
  printCompletion(streams, { candidates, directive: directives[directive] }, isDescribed)
}
