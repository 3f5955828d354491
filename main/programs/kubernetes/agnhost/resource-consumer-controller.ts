import { readGoFlags } from '../../lib/go-flags.ts'
import { goError, goFetch, goListen, goText, goRoutes, untilKilled, type GoRoute } from '../../network/go-http.ts'
import { readResolvConf } from '../../network/name-lookup.ts'
import { consumerErrors } from '../resource-consumer.ts'
import type { ProcessContext } from '../../../node/runtime/processes/program.ts'

/** A resource to consume: the form fields for its total and per-request amounts, and its progress messages. */
interface Consumption {
  readonly value: string
  readonly requestSize: string
  readonly sending: (size: number) => string
  readonly done: (amount: number, metric: string) => string
}

const kinds: Readonly<Record<string, Consumption>> = {
  '/ConsumeCPU': {
    value: 'millicores',
    requestSize: 'requestSizeMillicores',
    sending: (size) => `consume ${size} millicores`,
    done: (amount) => `Consumed ${amount} millicores`,
  },
  '/ConsumeMem': {
    value: 'megabytes',
    requestSize: 'requestSizeMegabytes',
    sending: (size) => `consume ${size} MB`,
    done: (amount) => `Consumed ${amount} megabytes`,
  },
  '/BumpMetric': {
    value: 'delta',
    requestSize: 'requestSizeMetrics',
    sending: (size) => `bump custom metric by ${size}`,
    done: (amount, metric) => `Bumped metric ${metric} by ${amount}`,
  },
}

/**
 * `agnhost resource-consumer-controller`: splits a load into fixed-size requests and spreads them over the pods of a
 * Service.
 */
export async function resourceConsumerController(context: ProcessContext, words: readonly string[]): Promise<number> {
  const flags = await readGoFlags(context, words, {
    port: 8080,
    'consumer-port': 8080,
    'consumer-service-name': 'resource-consumer',
    'consumer-service-namespace': 'default',
  })
  if (!flags) return 1
  const {
    port,
    'consumer-port': consumerPort,
    'consumer-service-name': service,
    'consumer-service-namespace': namespace,
  } = flags.values
  const domain = (): string =>
    readResolvConf(context).searches.find((each) => each.startsWith('svc.')) ?? 'svc.cluster.local'
  const spread =
    (path: string, kind: Consumption): GoRoute =>
    async ({ method, value }) => {
      if (method !== 'POST') return goError(consumerErrors.badRequest, 400)
      const metric = value('metric')
      const texts = [value('durationSec'), value(kind.value), value(kind.requestSize)]
      if (texts.includes('') || (path === '/BumpMetric' && metric === ''))
        return goError(consumerErrors.missingArgument, 400)
      const [seconds, amount, size] = texts.map(Number) as [number, number, number]
      if (texts.some((text) => !/^-?\d+$/.test(text)) || size <= 0) return goError(consumerErrors.wrongArgument, 400)
      const count = Math.trunc(amount / size)
      const rest = amount - count * size
      const lines = [
        `RC manager: sending ${count} requests to ${kind.sending(size)}${path === '/BumpMetric' ? '' : ' each'} and 1 request to ${kind.sending(rest)}`,
      ]
      const parts = [...Array.from({ length: count }, () => size), ...(rest > 0 ? [rest] : [])]
      const outcomes = parts.map(async (part) => {
        const form = {
          [kind.value]: String(part),
          durationSec: String(seconds),
          ...(path === '/BumpMetric' ? { metric } : {}),
        }
        const reply = await goFetch(context, `http://${service}.${namespace}.${domain()}:${consumerPort}${path}`, {
          form,
        })
        lines.push(reply.ok ? kind.done(part, metric) : `Failed to connect to consumer: ${reply.error}`)
      })
      await Promise.all(outcomes)
      return goText(`${lines.join('\n')}\n`)
    }
  const routes = Object.fromEntries(Object.entries(kinds).map(([path, kind]) => [path, spread(path, kind)]))
  const handler = goRoutes({
    ...routes,
    '/': ({ method }) =>
      method === 'POST' ? goError(consumerErrors.unknownFunction, 404) : goError(consumerErrors.badRequest, 400),
  })
  return (await goListen(context, port, handler)) ? untilKilled(context) : 1
}
