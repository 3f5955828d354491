/** What Tab's list offers for a kubectl command line. Unlike `__complete`, it ranks, describes and does not narrow. */
import type { Candidate, Choices } from '../../../../api/machinery/flags/candidate.ts'
import type { Flag } from '../../../../api/machinery/flags/flag.ts'
import { after, noChoices, subcommandChoices } from '../../../common/completion/choices.ts'
import { flagChoices, valuePlace } from '../../../common/completion/flag-choices.ts'
import { afterFlag } from '../../../common/completion/protocol.ts'
import { clientRelease } from '../../../common/connection/factory.ts'
import { globalFlags, notSimulatedFlags } from '../../../common/global-flags.ts'
import type { Command, CommandContext } from '../../command.ts'
import { flagsIn } from '../../release-flags.ts'
import { commandOf, contextAt, subcommandsOf, withGlobalFlags } from '../command-line.ts'
import { operandChoices } from './operands.ts'
import { orNone } from './objects.ts'
import { valueChoices } from './values.ts'

/** The subcommands that people use most, in order, by the command that they belong to. */
const commonest: Readonly<Record<string, string>> = {
  '': 'get describe logs apply create run delete exec edit scale rollout expose set explain top label config events',
  auth: 'can-i',
  config: 'get-contexts use-context set-context current-context view',
  create: 'deployment namespace configmap secret service job cronjob serviceaccount role rolebinding ingress',
  'create secret': 'generic tls',
  'create service': 'clusterip nodeport loadbalancer',
  rollout: 'status undo history restart',
  set: 'image env resources',
  top: 'pod',
}

const globals = globalFlags.map((flag) =>
  notSimulatedFlags.includes(flag.name) ? { ...flag, help: 'Not simulated' } : flag,
)

/** A wrong guess that was left on the line would otherwise end all choices after it. */
function withoutUnknownFlags(flags: readonly Flag[], words: readonly string[]): string[] {
  const known = new Set(flags.flatMap(({ name, aliases = [] }) => [name, ...aliases]))
  return words.filter((word, at) => {
    const name = /^--([\w-]+)/.exec(word)?.[1]
    return name === undefined || known.has(name) || afterFlag(flags, words.slice(0, at)) !== undefined
  })
}

export async function choicesAt(
  root: Command,
  outer: CommandContext,
  words: readonly string[],
  word: string,
): Promise<Choices> {
  const asksForHelp = words[0] === 'help'
  const { command, path, rest } = commandOf(root, words.slice(asksForHelp ? 1 : 0))
  const subcommands = subcommandChoices(subcommandsOf(root, command), commonest[path]?.split(' ') ?? [])
  if (asksForHelp) return { candidates: subcommands }
  // What follows `--` belongs to a container's command, and so do its files.
  if (rest.includes('--')) return noChoices

  const own = flagsIn(command.flags ?? [], clientRelease(outer.factory.connector))
  const value = valuePlace(withGlobalFlags(own), rest, word)
  const given = withoutUnknownFlags(withGlobalFlags(own), value?.start === '' ? rest.slice(0, -1) : rest)
  const context = contextAt(outer, path, own, given)
  const takesOnlyFiles = /^[\w -]+ \(?-f FILENAME(?! \| (?:TYPE|NAME))/.test(command.use)
  const flags = async (): Promise<Candidate[]> =>
    flagChoices({
      use: command.use,
      own,
      globals,
      values: context.flags,
      needed: takesOnlyFiles ? ['filename', 'kustomize'] : [],
      namespace: (await orNone(async () => [context.factory.namespace()]))[0],
    })

  if (value) {
    const choices = after(value.start, await valueChoices(path, value.flag, context, value.part))
    // `-name` may be a long flag that lacks a dash, as well as `-n` with a value.
    return /^-\w$/.test(value.start) ? { ...choices, candidates: [...choices.candidates, ...(await flags())] } : choices
  }
  if (word.startsWith('-')) return { candidates: await flags() }
  if (subcommands.length > 0 && context.args.length === 0 && !own.some(({ name }) => context.flags.changed(name))) {
    const file = takesOnlyFiles ? (await flags()).slice(0, 2) : []
    return { candidates: path === 'apply' ? [...file, ...subcommands] : [...subcommands, ...file] }
  }
  if (!command.run) return noChoices
  const operands = await operandChoices(path, context, word)
  if (operands) return operands
  const needsName = context.args.length === 0 && /^[\w -]+ [A-Z_]*NAME\b/.test(command.use) && !takesOnlyFiles
  return needsName ? noChoices : { candidates: await flags() }
}
