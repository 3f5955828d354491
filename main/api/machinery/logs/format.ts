/** Converts between journal lines and the text that Go's logging libraries print. */
import type { LogLevel, LogLine } from '../../../kernel/journal.ts'
import { klogHeader } from './klog.ts'
import { sourceOf } from './sources.ts'

export type LogFormat = 'klog' | 'zap' | 'logrus'

const formats: ReadonlyMap<string, LogFormat> = new Map([
  ['etcd', 'zap'],
  ['containerd', 'logrus'],
  ['crio', 'logrus'],
  ['dockerd', 'logrus'],
  ['cri-dockerd', 'logrus'],
])

export const logFormatOf = (program: string): LogFormat => formats.get(program) ?? 'klog'

const severities = { info: 'I', warning: 'W', error: 'E' } as const
const zapLevels = { info: 'info', warning: 'warn', error: 'error' } as const

export function formatLogLine(format: LogFormat, { time, level, text, isFatal }: LogLine, pid: number): string {
  if (format === 'klog') return `${klogHeader(isFatal ? 'F' : severities[level], time, pid, sourceOf(text))} ${text}`
  const stamp = new Date(time).toISOString().slice(0, -1)
  // A truncated line may end inside a value.
  const structured = text.startsWith('"') && !text.endsWith('…') ? text : JSON.stringify(text)
  if (format === 'logrus') return `time="${stamp}000000Z" level=${isFatal ? 'fatal' : level} msg=${structured}`
  const members = structured.replace(/"(?:[^"\\]|\\.)*"| ([^ =]+)=/g, (token, key?: string) =>
    key ? `,"${key}":` : token,
  )
  return `{"level":"${isFatal ? 'fatal' : zapLevels[level]}","ts":"${stamp}000Z","caller":"${sourceOf(text)}","msg":${members}}`
}

/** Logs that earlier versions stored have no source in their klog headers. */
const header = /^([IWEF])\d{4} [\d:.]+ +\d+ (?:\S+:\d+\] )?|^time="[^"]*" level=(\w)\w* msg=/
const levelOf = (letter = ''): LogLevel => (/w/i.test(letter) ? 'warning' : /[efp]/i.test(letter) ? 'error' : 'info')

/** Reads a printed line of any format. A line in no known format is returned whole. */
export function parseLogLine(printed: string): Pick<LogLine, 'level' | 'text'> {
  const found = header.exec(printed)
  if (found) return { level: levelOf(found[1] ?? found[2]), text: printed.slice(found[0].length) }
  const letter = /^\[([WEF])[A-Z]+\]/.exec(printed)?.[1] ?? /^(E)rror: /.exec(printed)?.[1]
  return parseZap(printed) ?? { level: levelOf(letter), text: printed }
}

function parseZap(printed: string): Pick<LogLine, 'level' | 'text'> | undefined {
  if (!printed.startsWith('{"level":"')) return undefined
  let entry: Record<string, unknown>
  try {
    entry = JSON.parse(printed) as Record<string, unknown>
  } catch {
    return undefined
  }
  const fields = Object.entries(entry)
    .filter(([key]) => !['level', 'ts', 'caller', 'msg'].includes(key))
    .map(([key, value]) => ` ${key}=${JSON.stringify(value)}`)
  return { level: levelOf(String(entry.level)[0]), text: JSON.stringify(entry.msg ?? '') + fields.join('') }
}
