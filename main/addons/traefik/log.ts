import { formatTime } from '../../api/machinery/time.ts'
import type { ProcessContext } from '../../node/runtime/processes/program.ts'
import type { StaticConfiguration } from './static-configuration.ts'

export type Log = (level: 'info' | 'error', message: string, fields?: Readonly<Record<string, string>>) => void

/** Traefik's own log, without its colours. v2 uses logrus, and v3 zerolog. */
export function logger(context: ProcessContext, options: StaticConfiguration, isV2: boolean): Log {
  const threshold = options.text('log.level')?.toLowerCase() ?? 'error'
  return (level, message, fields = {}) => {
    if (/^(?:fatal|panic)$/.test(threshold) || (level === 'info' && /^(?:warn|error)/.test(threshold))) return
    const time = formatTime(context.clock.now())
    const pairs = Object.entries(fields).map(
      ([name, value]) => `${name}=${/[\s"]/.test(value) ? JSON.stringify(value) : value}`,
    )
    const start = isV2
      ? [`time="${time}"`, `level=${level}`, `msg=${JSON.stringify(message)}`]
      : [time, level === 'info' ? 'INF' : 'ERR', message]
    const isJson = options.text('log.format') === 'json'
    const line = isJson
      ? JSON.stringify({ level, ...fields, time, [isV2 ? 'msg' : 'message']: message })
      : [...start, ...pairs].filter(Boolean).join(' ')
    void context.stdout.write(`${line}\n`)
  }
}
