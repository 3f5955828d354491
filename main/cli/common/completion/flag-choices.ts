/** Ranks and describes a command's flags for Tab's list. */
import type { Candidate } from '../../../api/machinery/flags/candidate.ts'
import type { Flag } from '../../../api/machinery/flags/flag.ts'
import type { FlagValues } from '../../../api/machinery/flags/values.ts'
import { isSimulated, shortLine } from './choices.ts'
import { fixedValues } from './flag-values.ts'
import { isOpen, valueFlag } from './protocol.ts'

const words = (text: string): string[] => text.split(/\s+/)

/** Flags that say what a command is to do. They come before the others of its usage line. */
const leading =
  words(`replicas port target-port from-literal from-file type container follow previous tail stdin tty restart rm
  env labels to-revision for ignore-daemonsets delete-emptydir-data patch current requests limits set values install
  version create-namespace overwrite`)
/** Flags that many commands share, and that are used daily. */
const everyday = words(`dry-run output namespace all-namespaces selector watch show-labels sort-by field-selector all
  force`)
/** Flags that many commands share, and that are seldom used. */
const seldom =
  words(`filename kustomize recursive help validate save-config template field-manager show-managed-fields chunk-size
  allow-missing-template-keys`)
const commonGlobals = words('context kube-context as kubeconfig v')

export interface FlagPlace {
  /** The command's usage line. */
  readonly use: string
  readonly own: readonly Flag[]
  readonly globals: readonly Flag[]
  readonly values: FlagValues
  /** Flags that the command is of little use without, although it does not declare them required. */
  readonly needed?: readonly string[]
  /** The namespace that applies without a flag. */
  readonly namespace?: string | undefined
}

const helpFlag: Flag = { name: 'help', short: 'h', type: 'bool', help: 'Show how to use this command' }

/** From this group on, flags are seldom used, global or not simulated. */
const firstSeldomGroup = 5

/** The flags that can still be given: required ones first, and those that are not simulated last. */
export function flagChoices(place: FlagPlace): Candidate[] {
  const { own, globals, values } = place
  return [...own, helpFlag, ...globals.filter((flag) => !own.some(({ name }) => name === flag.name))]
    .filter((flag) => !flag.hidden && !flag.deprecated && isOpen(flag, values))
    .map((flag) => ({ flag, rank: rankOf(flag, place) }))
    .sort((a, b) => a.rank[0] - b.rank[0] || a.rank[1] - b.rank[1])
    .map(({ flag, rank }) => ({ ...flagCandidate(flag, place), isSeldom: rank[0] >= firstSeldomGroup }))
}

function rankOf(flag: Flag, { use, globals, values, needed = [] }: FlagPlace): [group: number, position: number] {
  const { name } = flag
  if (!isSimulated(flag.help)) return [9, 0]
  if (flag.required || needed.includes(name)) return values.changed(name) ? [4, -1] : [0, 0]
  // `kubectl apply` overwrites without being told to.
  if (name === 'overwrite' && flag.default === 'true') return [4, 0]
  if (leading.includes(name)) return [1, leading.indexOf(name)]
  if (everyday.includes(name)) return [3, everyday.indexOf(name)]
  if (globals.includes(flag)) return commonGlobals.includes(name) ? [6, commonGlobals.indexOf(name)] : [7, 0]
  const inUsage = use.search(new RegExp(`--${name}(?![\\w-])`))
  if (inUsage >= 0) return [2, inUsage]
  return seldom.includes(name) ? [5, seldom.indexOf(name)] : [4, 0]
}

function flagCandidate(flag: Flag, place: FlagPlace): Candidate {
  const { name, short, type, bare, help, aliases = [] } = flag
  const takesValue = type !== 'bool' && (bare === undefined || fixedValues(flag).length > 0)
  const text = `--${name}${takesValue ? '=' : ''}`
  // `--label` would otherwise lead only to `--label-columns`.
  const isLabels = name === 'selector' && !place.own.some((other) => other.name === 'labels')
  return {
    text,
    label: short ? `-${short}, ${text}` : text,
    description: descriptionOf(flag, place),
    partial: takesValue,
    aliases: [...(short ? [`-${short}`] : []), ...[name, ...aliases, ...(isLabels ? ['labels'] : [])].map(long)],
    keywords: help,
  }
}

const long = (name: string): string => `--${name}`

function descriptionOf(flag: Flag, { globals, values, namespace }: FlagPlace): string {
  const { name, help, type, required } = flag
  if (name === 'namespace' && namespace && globals.includes(flag)) return `Use a namespace other than ${namespace}`
  if (name === 'dry-run') return 'Only show what would happen'
  if (name === 'output' && help.length > 50 && help.includes('yaml')) return 'How to print the result, such as yaml'
  const line = shortLine(help.replace(' (required)', ''))
  const clause = line.replace(/;.*/, '')
  if (required && !values.changed(name)) return `${clause}. Required.`
  const hasAmount = (type === 'int' || type === 'duration') && /^[1-9]/.test(flag.default ?? '')
  return hasAmount && clause.length < 55 ? `${clause}. The default is ${flag.default}.` : line
}

export interface ValuePlace {
  readonly flag: Flag
  /** What the word has before the value, such as `--output=`. It is empty if the value is a word of its own. */
  readonly start: string
  readonly part: string
}

/** Finds the flag whose value is being typed. Unlike cobra, it also reads `-o=yaml` and `-oyaml`. */
export function valuePlace(flags: readonly Flag[], before: readonly string[], word: string): ValuePlace | undefined {
  const found = valueFlag(flags, before, word)
  if (found) return { flag: found.flag, start: word.slice(0, word.length - found.part.length), part: found.part }
  const [, start, short] = /^(-(\w)(?:=|(?=.)))/.exec(word) ?? []
  const flag = flags.find((each) => each.short === short && each.type !== 'bool')
  return start && flag ? { flag, start, part: word.slice(start.length) } : undefined
}
