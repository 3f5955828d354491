import type { HttpResponse } from '../../kernel/http.ts'
import { readGoFlags } from '../lib/go-flags.ts'
import { goError, goListen, goRoutes, goText, untilKilled, type GoRequest, type GoRoute } from '../network/go-http.ts'
import { goLog } from '../lib/go-log.ts'
import type { ProcessContext, Program } from '../../node/runtime/processes/program.ts'

const megabyte = 1_000_000

export const consumerErrors = {
  badRequest: 'Bad request. Not a POST request',
  unknownFunction: 'unknown function',
  wrongArgument: 'incorrect function argument',
  missingArgument: 'not given function argument',
} as const

/**
 * registry.k8s.io/e2e-test-images/resource-consumer: on request, consumes CPU or memory or raises a custom metric for a
 * given time.
 */
export const resourceConsumer: Program = async (context) => {
  // The real program uses Go's flag package, in which `-port` means `--port`.
  const words = context.argv.slice(1).map((word) => word.replace(/^-(?=[a-z]{2})/, '--'))
  const flags = await readGoFlags(context, words, { port: 8080 })
  if (!flags) return 1
  const metrics = new Map<string, number>()
  const bump = (metric: string, delta: number): void => void metrics.set(metric, (metrics.get(metric) ?? 0) + delta)
  const post =
    (answer: GoRoute): GoRoute =>
    (request) =>
      request.method === 'POST' ? answer(request) : goError(consumerErrors.badRequest, 400)
  const handler = goRoutes({
    '/metrics': () =>
      goText(
        [...metrics]
          .map(([name, value]) => `# HELP ${name} info message.\n# TYPE ${name} gauge\n${name} ${value.toFixed(6)}\n`)
          .join(''),
      ),
    '/ConsumeCPU': post((request) =>
      consume(request, 'millicores', (millicores, seconds) => {
        void goLog(context, `ConsumeCPU millicores: ${millicores}, durationSec: ${seconds}`)
        occupy(
          context,
          ['./consume-cpu/consume-cpu', `-millicores=${millicores}`, `-duration-sec=${seconds}`],
          seconds,
          (worker) => worker.load(millicores),
        )
      }),
    ),
    '/ConsumeMem': post((request) =>
      consume(request, 'megabytes', (megabytes, seconds) => {
        void goLog(context, `ConsumeMem megabytes: ${megabytes}, durationSec: ${seconds}`)
        occupy(
          context,
          ['stress', '-m', '1', '--vm-bytes', `${megabytes}M`, '--vm-hang', '0', '-t', String(seconds)],
          seconds,
          (worker) => worker.useMemory(megabytes * megabyte),
        )
      }),
    ),
    '/BumpMetric': post((request) => {
      const metric = request.value('metric')
      if (metric === '') return goError(consumerErrors.missingArgument, 400)
      return consume(
        request,
        'delta',
        (delta, seconds) => {
          bump(metric, delta)
          context.clock.after(seconds * 1000, () => bump(metric, -delta))
        },
        `${metric} metric\n`,
      )
    }),
    '/GetCurrentStatus': post(() => goText('Warning: not implemented!\nGetCurrentStatus')),
    '/': post(({ path }) => goError(`${consumerErrors.unknownFunction}: ${path}`, 404)),
  })
  return (await goListen(context, flags.values.port, handler)) ? untilKilled(context) : 1
}

/** Parses the amount and duration from a request, starts consuming, and echoes both in the response. */
function consume(
  request: GoRequest,
  unit: string,
  begin: (amount: number, seconds: number) => void,
  about = '',
): HttpResponse {
  const texts = [request.value(unit), request.value('durationSec')] as const
  if (texts.some((text) => text === '')) return goError(consumerErrors.missingArgument, 400)
  const [amount, seconds] = texts.map(Number) as [number, number]
  if (!Number.isFinite(amount) || !Number.isInteger(seconds) || (unit !== 'delta' && !Number.isInteger(amount)))
    return goError(consumerErrors.wrongArgument, 400)
  begin(amount, seconds)
  return goText(`${request.path.slice(1)}\n${about}${amount} ${unit}\n${seconds} durationSec\n`)
}

/** Forks a worker process that holds a resource for `seconds`. */
function occupy(
  context: ProcessContext,
  title: readonly string[],
  seconds: number,
  take: (worker: ProcessContext) => void,
): void {
  context.fork(
    async (worker) => {
      take(worker)
      await worker.sleep(seconds * 1000)
      return 0
    },
    { title },
  )
}
