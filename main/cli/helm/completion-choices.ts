/** What Tab's list offers for a Helm command line. Unlike `__complete`, it ranks, describes and does not narrow. */
import { candidate, type Candidate, type Choices } from '../../api/machinery/flags/candidate.ts'
import type { Flag } from '../../api/machinery/flags/flag.ts'
import {
  after,
  folders,
  fromCobra,
  noChoices,
  opening,
  shortLine,
  subcommandChoices,
} from '../common/completion/choices.ts'
import { flagChoices, valuePlace } from '../common/completion/flag-choices.ts'
import { fileValues, fixedValues } from '../common/completion/flag-values.ts'
import { parseCommandFlags } from '../common/flags.ts'
import { findCommand, nameOf, type FoundCommand } from './command-tree.ts'
import { argumentCompleter, charts, files, flagCompleter, none, remoteCharts, type HelmFor } from './complete.ts'
import { valueKeyChoices } from './completion-values.ts'
import { globalFlags } from './global-flags.ts'
import type { Helm } from './helm.ts'
import { builtInUrl } from './repository/built-in.ts'
import { cachedIndex, repositories } from './repository/repositories.ts'

const commonest = 'install upgrade list uninstall add update repo search status history rollback values'.split(' ')

/** A failure, such as an unreachable cluster, gives no choices. */
export async function choicesAt(argv: readonly string[], helmFor: HelmFor): Promise<Choices> {
  const word = argv.at(-1) ?? ''
  const asksForHelp = argv.length > 1 && argv[0] === 'help'
  const found = findCommand(argv.slice(asksForHelp ? 1 : 0, -1))
  const { command, rest } = found
  const declared = [...found.flags, ...globalFlags]
  const value = valuePlace(declared, rest, word)
  try {
    const { values, args } = parseCommandFlags(declared, value?.start === '' ? rest.slice(0, -1) : rest)
    const helm = helmFor(found, values, args)
    if (value) return after(value.start, await valueChoices(found, value.flag, helm, value.part))
    if (!word.startsWith('-')) {
      if (command.subcommands || asksForHelp) {
        const named = (command.subcommands ?? []).map((each) => ({ ...each, name: nameOf(each) }))
        return { candidates: args.length > 0 ? [] : subcommandChoices(named, commonest) }
      }
      if (args.length < (command.args?.[1] ?? 0) || word !== '') return await operandChoices(found, helm, word)
    }
    const { namespace } = helm
    return { candidates: flagChoices({ use: command.use, own: found.flags, globals: globalFlags, values, namespace }) }
  } catch {
    return noChoices
  }
}

async function valueChoices(found: FoundCommand, flag: Flag, helm: Helm, part: string): Promise<Choices> {
  const fixed = fixedValues(flag)
  if (fixed.length > 0) return { candidates: fixed }
  if (/^set(?:-string|-json|-literal)?$/.test(flag.name)) return valueKeyChoices(helm, part)
  if (flag.name === 'repo') return { candidates: repositories(helm).map(({ name, url }) => candidate(url, name)) }
  return fileValues(flag) ?? { candidates: fromCobra(await flagCompleter(found, flag.name)(helm, part)) }
}

async function operandChoices(found: FoundCommand, helm: Helm, word: string): Promise<Choices> {
  if (found.path === 'helm repo add' && helm.args.length === 1)
    return { candidates: [candidate(builtInUrl, "Orrery's own charts, which need no network")] }
  const completer = argumentCompleter(found, helm.args.length)
  if (completer === charts) return { candidates: chartChoices(helm, word), fileEndings: ['.tgz'] }
  if (completer === remoteCharts || found.path === 'helm search repo') return { candidates: chartChoices(helm, word) }
  if (completer === none) return noChoices
  return completer === files ? folders : { candidates: fromCobra(await completer(helm, word)) }
}

/** The added repositories, or the charts of the one that the word begins with. */
function chartChoices(helm: Helm, word: string): Candidate[] {
  const known = repositories(helm)
  const chosen = known.find(({ name }) => word.startsWith(`${name}/`))
  if (!chosen) return known.map(({ name, url }) => opening(`${name}/`, url))
  return [...cachedIndex(helm, chosen.name)].map(([name, [newest]]) =>
    candidate(`${chosen.name}/${name}`, shortLine(String(newest?.read()['description'] ?? ''))),
  )
}
