/** Cheap checks that run after every command, and decide whether the rules run at all. */
import type { CommandRun } from '../../node-commands/host/line-reports.ts'
import { programOf } from '../../node/runtime/processes/user-commands.ts'
import { remedyTypes } from '../diagnosis/remedies/table.ts'
import { typeName } from '../objects/relations/object-reader.ts'
import type { HintedCluster } from './hinted-cluster.ts'
import type { FinishedLine } from './line-log.ts'

/** Output formats that print nothing, or `<none>`, for a wrong path. */
const pathFlags = /jsonpath|custom-columns|^--sort-by/
/** A value in typographic quotes, which kubectl may well accept. */
const quotedValue = /(?:^|=)[‘“]/
/** Redirected output, or a manifest from standard input. */
const redirection = />|-f[ =]?-/
/** Of two such flags, only the last may count. */
const selectorFlag = /^(?:-l|--(?:field-)?selector)/

/** Only flags and their values may come before the command, as in `helm -n shop list` but not `helm repo list`. */
function listsReleases(argv: readonly string[]): boolean {
  const at = argv.findIndex((word) => word === 'list' || word === 'ls')
  return at > 0 && argv.slice(1, at).every((word, previous) => word.startsWith('-') || /^-[^=]*$/.test(argv[previous]!))
}

/** Checks whether a run failed, or may have found nothing by mistake. */
export function isWorthExamining({ exitCode, client, argv }: CommandRun): boolean {
  if (exitCode !== 0 || client?.missesPods || client?.kindConfig || client?.runningUnits?.length) return true
  const program = programOf(argv)
  if (program === 'kubectl')
    return !client?.hasOutput || argv.some((word) => pathFlags.test(word) || quotedValue.test(word))
  return (
    program === 'journalctl' ||
    (program === 'crictl' && argv.includes('--name')) ||
    (program === 'helm' && listsReleases(argv))
  )
}

/** Words with which kubectl can succeed, write nothing, and still not do what was meant. */
const suspectWords = /^(?:\s*|--|patch|apply|create|replace|set-context|--dry-run.*)$/

/** Checks whether a client that succeeded may not have done what the user meant. It is false for a plain read. */
export function mayMissAim({ exitCode, client, argv }: CommandRun, { text, writes }: FinishedLine): boolean {
  if (exitCode !== 0 || !client) return false
  if (client.rendering || writes.some(({ session }) => session === client.session)) return true
  return (
    programOf(argv) === 'kubectl' &&
    (redirection.test(text) ||
      argv.some((word) => suspectWords.test(word)) ||
      argv.filter((word) => selectorFlag.test(word)).length > 1)
  )
}

/** Checks whether a read may show an object that waits for something that the lab lacks, such as an add-on. */
export function mayShowWait({ argv }: CommandRun, { load }: HintedCluster): boolean {
  if (programOf(argv) !== 'kubectl' || !argv.some((word) => /^(?:get|describe|wait)$/.test(word))) return false
  const words = new Set(argv.flatMap((word) => word.toLowerCase().split(/[,/.]/)))
  return (
    words.has('all') ||
    load.objects
      .kinds()
      .some(
        (kind) =>
          (kind.custom || remedyTypes.includes(typeName(kind))) &&
          [kind.kind.toLowerCase(), kind.plural, ...(kind.shortNames ?? [])].some((name) => words.has(name)),
      )
  )
}

/** Checks whether any rule could apply. The rules are not even loaded for a line that worked and looks right. */
export const mayNeedHint = (line: FinishedLine, cluster: HintedCluster): boolean =>
  line.exitCode !== 0 ||
  line.runs.some((run) => isWorthExamining(run) || mayMissAim(run, line) || mayShowWait(run, cluster))
