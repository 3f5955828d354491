import { textResponse, type HttpRequest, type HttpResponse } from '../../../kernel/http.ts'
import type { Program, ProcessContext } from '../../../node/runtime/processes/program.ts'
import {
  answerOn,
  answerOnAnyPort,
  isPlaceholderProbe,
  notePlaceholder,
  pathOf,
  refuseCommand,
} from '../../servers/placeholder.ts'
import { placeholderPage } from '../../servers/placeholder-page.ts'
import type { Signal } from '../../../node/runtime/processes/signals.ts'

/** The catalogue settings of a stub server. */
interface ServiceSettings {
  /** Ports that it answers on, besides those that the pod declares. */
  readonly ports?: readonly number[]
  /** Lines printed to standard output once it has started. */
  readonly says?: readonly string[]
  /** The startup delay before it listens. A probe could fail by it, so a probed placeholder has none. */
  readonly startMs?: number
  readonly memoryMiB?: number
  /** Exit code after a signal. Default 0. */
  readonly exitCode?: number
  /** Signals that stop it. Default TERM and INT. */
  readonly stopSignals?: readonly Signal[]
  /** Responses by path, with `*` for the others. The default body is the placeholder's page. */
  readonly http?: Readonly<Record<string, { readonly status?: number; readonly type?: string; readonly body?: string }>>
}

/** A placeholder with the real server's ports, memory and startup time. */
export const service: Program = async (context) => {
  if (context.fromExecSession) return refuseCommand(context)
  const settings = (context.settings ?? {}) as ServiceSettings
  const own = settings.ports ?? []
  const ports = [...new Set([...own, ...context.expectedPorts])]
  notePlaceholder(context, ports)
  const stopping = context.untilSignal(...(settings.stopSignals ?? ['TERM', 'INT']))
  if (settings.memoryMiB !== undefined) context.useMemory(settings.memoryMiB * 1_048_576)
  const limitMiB = context.limits.memoryLimitBytes / 1_048_576
  if (context.facts?.isPlaceholder && limitMiB > 0 && (settings.memoryMiB ?? 0) > limitMiB)
    context.facts.assume('memory', `${Math.round(limitMiB)}Mi`, 'resources.limits.memory')
  if (settings.startMs !== undefined && !context.facts?.isProbed) {
    context.load(800)
    await context.sleep(settings.startMs)
  }
  context.load(1)
  for (const port of ports) {
    if (answerOn(context, port, { own: (request) => responseFor(context, settings, request) }) || !own.includes(port))
      continue
    // The pod declares other ports, so the real server was told to use those.
    if (context.expectedPorts.length > 0 && !context.expectedPorts.includes(port)) continue
    await context.stderr.write(`listen tcp :${port}: bind: address already in use\n`)
    return 1
  }
  answerOnAnyPort(context)
  if (settings.says) await context.stdout.write(settings.says.map((line) => `${line}\n`).join(''))
  await stopping
  return settings.exitCode ?? 0
}

function responseFor(
  context: ProcessContext,
  { http }: ServiceSettings,
  request: HttpRequest,
): HttpResponse | undefined {
  const answer = http?.[pathOf(request)] ?? http?.['*']
  if (!answer || isPlaceholderProbe(context, request)) return undefined
  const { status = 200, body, type } = answer
  return body === undefined ? { ...placeholderPage(context, request, false), status } : textResponse(status, body, type)
}
