import { programOf, type ProgramRun, type RunStart } from '../../node/runtime/processes/user-commands.ts'
import type { ClientRefusal } from '../../control-plane/apiserver/pipeline/client-refusal.ts'
import type { ClientWrite } from '../../control-plane/apiserver/registry/client-write.ts'
import { remedyTypes } from '../diagnosis/remedies/table.ts'
import { typeName } from '../objects/relations/object-reader.ts'
import { watchLines, type CommandRun, type LineReport } from '../../node-commands/host/line-reports.ts'
import type { Kernel } from '../../kernel/kernel.ts'
import type { Endpoint } from '../../kernel/network/connection.ts'
import type { ServedObjects } from '../../api/kinds/object-cache.ts'
import type { Release } from '../../api/machinery/releases.ts'
import type { KnownSecrets } from '../observer/feeds/known-secrets.ts'
import type { Assumed } from '../../node/runtime/placeholder-assumptions.ts'
import type { RefusedSession } from '../../node/runtime/refusals/refused-session.ts'

interface HintedNode {
  readonly spec: { readonly name: string; readonly address: string; readonly role: string }
  readonly machine: { readonly poweredOn: boolean }
  readonly systemd: {
    names(): readonly string[]
    find(unit: string): { readonly state: string; readonly enabled: boolean } | undefined
  }
}

/** What hints read of a `Cluster`. */
export interface HintedCluster {
  readonly kernel: Kernel
  readonly nodes: ReadonlyMap<string, HintedNode>
  readonly load: { readonly objects: ServedObjects & { readonly release: Release } }
  readonly options: { readonly spec: { readonly clusterDomain: string }; readonly warn?: (message: string) => void }
  readonly server: Endpoint
  readonly observer: { readonly secrets: KnownSecrets }
}

/** A command line, with what the cluster's components reported since a line last started. */
export interface FinishedLine extends LineReport {
  readonly startedAt: number
  /** The user's last runs of `kubectl port-forward` that have ended, also those of earlier lines. */
  readonly endedForwards: readonly ProgramRun[]
  readonly refusals: readonly ClientRefusal[]
  readonly writes: readonly ClientWrite[]
  readonly refusedSessions: readonly RefusedSession[]
}

const eventsMax = 100
const reportedMax = 1_000
/** Output formats that print nothing, or `<none>`, for a wrong path. */
const pathFlags = /jsonpath|custom-columns|^--sort-by/
/** A value in typographic quotes, which kubectl may well accept. */
const quotedValue = /(?:^|=)[‘“]/

/** Checks whether a run failed, or may have found nothing by mistake. It is cheap, because it runs after every command. */
export function isWorthExamining({ exitCode, client, argv }: CommandRun): boolean {
  if (exitCode !== 0 || client?.missesPods || client?.kindConfig || client?.runningUnits?.length) return true
  const program = programOf(argv)
  if (program === 'kubectl')
    return !client?.hasOutput || argv.some((word) => pathFlags.test(word) || quotedValue.test(word))
  return (
    program === 'journalctl' ||
    (program === 'crictl' && argv.includes('--name')) ||
    (program === 'helm' && /^(?:list|ls)$/.test(argv[1] ?? ''))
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
    (/>|-f[ =]?-/.test(text) ||
      argv.some((word) => suspectWords.test(word)) ||
      argv.filter((word) => /^(?:-l|--(?:field-)?selector)/.test(word)).length > 1)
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

/**
 * Calls the listeners inside events. Returns a function that stops them. `noted` gets all that imitations have
 * newly reported since the last line started, each time that this grows.
 */
export function logLines(
  { kernel }: HintedCluster,
  started: () => void,
  ended: (line: FinishedLine) => void,
  noted?: (records: readonly Assumed['record'][]) => void,
): () => void {
  let refusals: ClientRefusal[] = []
  let writes: ClientWrite[] = []
  let refusedSessions: RefusedSession[] = []
  let startedAt = 0
  let records: Assumed['record'][] | undefined
  const reported = new Map<string, unknown>()
  const forwards: RunStart[] = []
  const keep = <T>(list: T[], event: T): void => void (list.push(event) > eventsMax && list.shift())
  const stopEvents = [
    kernel.trace.on<RunStart>('run-start', (_, event) => {
      if (event.run.argv.includes('port-forward')) keep(forwards, event)
    }),
    kernel.trace.on<ClientRefusal>('client-refusal', (_, event) => {
      if (event.session) keep(refusals, event)
    }),
    kernel.trace.on<ClientWrite>('client-write', (_, event) => keep(writes, event)),
    kernel.trace.on<RefusedSession>('refused-session', (_, event) => keep(refusedSessions, event)),
    kernel.trace.on<Assumed>('assumed', (span, { record }) => {
      // Replicas and restarts report the same again, which is news only after another command.
      const key = `${record.container} ${record.image} ${record.detail}`
      const command = kernel.trace.userRoot(span)?.attributes.session
      if (reported.has(key) && (command === undefined || reported.get(key) === command)) return
      if (reported.size >= reportedMax) reported.clear()
      reported.set(key, command)
      if (records && records.length < eventsMax) noted?.((records = [...records, record]))
    }),
  ]
  const stopLines = watchLines(kernel, {
    started() {
      startedAt = kernel.now()
      refusals = []
      writes = []
      refusedSessions = []
      records = []
      started()
    },
    ended(report) {
      const endedForwards = forwards.flatMap(({ run, process }) => (process?.ended ? run : []))
      ended({ ...report, startedAt, endedForwards, refusals, writes: [...writes], refusedSessions })
    },
  })
  return () => {
    for (const stop of stopEvents) stop()
    stopLines()
  }
}
