import { textResponse } from '../../../kernel/http.ts'
import type { Program, ProcessContext } from '../../../node/runtime/processes/program.ts'
import { answerOn, refuseCommand } from '../../servers/placeholder.ts'
import type { Signal } from '../../../node/runtime/processes/signals.ts'

/** The catalogue settings of a stub server. */
interface ServiceSettings {
  /** Ports that accept connections. */
  readonly ports?: readonly number[]
  /** Lines printed to standard output once it has started. `${name}` expands to an environment variable. */
  readonly says?: readonly string[]
  readonly saysOnError?: readonly string[]
  /** The startup delay before it listens. */
  readonly startMs?: number
  readonly memoryMiB?: number
  readonly loadMillicores?: number
  /** Exit code after TERM, INT or QUIT. Default 0. */
  readonly exitCode?: number
  /** Signals that stop it. Default TERM and INT. */
  readonly stopSignals?: readonly Signal[]
  /** Time from the signal to the exit. */
  readonly stopMs?: number
  /** At least one variable in `anyOf` must be set. Otherwise the server prints `orElse` and exits with 1. */
  readonly requires?: { readonly anyOf: readonly string[]; readonly orElse: readonly string[] }
  /** HTTP responses by path, with `*` as the fallback. If set, the ports serve HTTP. */
  readonly http?: Readonly<Record<string, { readonly status?: number; readonly type?: string; readonly body?: string }>>
}

/** A stub server that listens on its ports, holds memory and exits on a signal. */
export const service: Program = async (context) => {
  if (context.fromExecSession) return refuseCommand(context)
  const settings = (context.settings ?? {}) as ServiceSettings
  if (settings.requires && !settings.requires.anyOf.some((name) => (context.env.get(name) ?? '') !== '')) {
    await context.stderr.write(settings.requires.orElse.map((line) => `${line}\n`).join(''))
    return 1
  }
  const stopping = context.untilSignal(...(settings.stopSignals ?? ['TERM', 'INT']))
  if (settings.memoryMiB !== undefined) context.useMemory(settings.memoryMiB * 1_048_576)
  if (settings.startMs !== undefined) {
    context.load(800)
    await context.sleep(settings.startMs)
  }
  context.load(settings.loadMillicores ?? 1)
  const failed = listen(context, settings)
  if (failed !== undefined) {
    await context.stderr.write(`${failed}\n`)
    return 1
  }
  const fill = (line: string): string => `${expand(context, line)}\n`
  if (settings.says) await context.stdout.write(settings.says.map(fill).join(''))
  if (settings.saysOnError) await context.stderr.write(settings.saysOnError.map(fill).join(''))
  await stopping
  if (settings.stopMs !== undefined) await context.sleep(settings.stopMs)
  return settings.exitCode ?? 0
}

function expand(context: ProcessContext, text: string): string {
  return text.replace(/\$\{(\w+)\}/g, (whole, name: string) =>
    name === 'time' ? new Date(context.clock.now()).toISOString() : (context.env.get(name) ?? whole),
  )
}

function listen(context: ProcessContext, settings: ServiceSettings): string | undefined {
  try {
    for (const port of settings.ports ?? []) {
      const http = settings.http
      if (http) {
        context.serveHttp(port, (exchange) => {
          const answer = http[exchange.request.path.split('?')[0]!] ??
            http['*'] ?? { status: 404, body: '404 page not found\n' }
          exchange.respond(textResponse(answer.status ?? 200, expand(context, answer.body ?? ''), answer.type))
        })
      } else {
        context.checkBind(port)
        const stop = context.stack.listen(port, () => {})
        context.scope.onClose(stop)
      }
    }
    for (const port of context.expectedPorts) if (!settings.ports?.includes(port)) answerOn(context, port)
  } catch (error) {
    return (error as Error).message
  }
  return undefined
}
