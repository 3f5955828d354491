import { parseLogLine } from '../../../../api/machinery/logs/format.ts'
import type { LogLine } from '../../../../kernel/journal.ts'
import type { Launch } from '../../../../node/runtime/launches.ts'
import type { ContainerLog } from '../../../../node/runtime/container-log.ts'
import type { ObservedCluster } from './cluster.ts'
import { containersOf, processIdOf, runningProcess, type Instance } from './instances.ts'

export const logLinesMax = 500
const decoder = new TextDecoder()
const decoded = new WeakMap<ContainerLog, { readonly sizeBytes: number; readonly lines: readonly LogLine[] }>()

/** A container's newest log lines, without their headers. */
export function containerLines(log: ContainerLog): readonly LogLine[] {
  const known = decoded.get(log)
  if (known?.sizeBytes === log.sizeBytes) return known.lines
  const lines = log
    .lines()
    .slice(-logLinesMax)
    .map(({ time, bytes }) => ({ time, ...parseLogLine(decoder.decode(bytes)) }))
  decoded.set(log, { sizeBytes: log.sizeBytes, lines })
  return lines
}

const parsed = (line: LogLine): LogLine => (line.raw ? { time: line.time, ...parseLogLine(line.text) } : line)

/** What a program has written to the shell that started it. */
function shellLog(cluster: ObservedCluster, instance: Instance, { time, error }: Launch): readonly LogLine[] {
  const lines = runningProcess(instance)?.journal.lines() ?? cluster.lastExit(processIdOf(instance))?.log ?? []
  const own = lines.filter((line) => line.time >= time)
  return own.length === 0 && error ? [{ time, level: 'error', text: error }] : own
}

/** A unit's journal, or the logs of the last two containers. Once those are removed, the end of the last run's log. */
export function logOf(cluster: ObservedCluster, instance: Instance): readonly LogLine[] {
  if (instance.unit) return instance.node!.systemd.status(instance.unit).journal.lines().slice(-logLinesMax).map(parsed)
  if (instance.launch) return shellLog(cluster, instance, instance.launch)
  const containers = containersOf(instance).slice(0, 2).reverse()
  if (containers.length === 0) return cluster.lastExit(processIdOf(instance))?.log ?? []
  return containers.flatMap(({ log }) => containerLines(log))
}

/** A structured line's message and error, without quotes and other fields. */
export function errorText({ text }: LogLine): string {
  const unquote = (quoted = ''): string =>
    quoted.replace(/\\(.)/g, (_, next: string) => ('nt'.includes(next) ? ' ' : next))
  const message = unquote(/^"((?:[^"\\]|\\.)*)"/.exec(text)?.[1])
  const error = unquote(/ err(?:or)?="((?:[^"\\]|\\.)*)"/.exec(text)?.[1])
  if (!error) return message || text
  return /^(|command failed|Unhandled Error)$/.test(message) ? error : `${message}: ${error}`
}

/** The last warning or error, to quote. */
export function lastError(lines: readonly LogLine[]): string | undefined {
  const line = lines.findLast(({ level }) => level !== 'info')
  return line && errorText(line)
}
