import { readGoFlags } from '../../lib/go-flags.ts'
import { goFetch, goListen, goRoutes, goText } from '../../network/go-http.ts'
import { goLog } from '../../lib/go-log.ts'
import { getFromApi, inClusterConfig, type InClusterConfig } from '../in-cluster.ts'
import type { ProcessContext } from '../../../node/runtime/processes/program.ts'

const logLinesMax = 500
const rounds = 15

/** The state that /read returns as JSON. */
interface State {
  readonly Hostname: string
  Sent: Record<string, number> | null
  Received: Record<string, number> | null
  Errors: string[] | null
  Log: string[] | null
  StillContactingPeers: boolean
}

/**
 * `agnhost nettest`: discovers the other pods of its Service, sends a request to each, and reports which pods contacted
 * it.
 */
export async function networkTest(context: ProcessContext, words: readonly string[]): Promise<number> {
  const flags = await readGoFlags(context, words, {
    port: 8080,
    peers: 8,
    service: 'nettest',
    namespace: 'default',
    'delay-shutdown': 0,
  })
  if (!flags) return 1
  const { port, peers, service, namespace, 'delay-shutdown': delaySeconds } = flags.values
  const state: State = {
    Hostname: context.hostname,
    Sent: null,
    Received: null,
    Errors: null,
    Log: null,
    StillContactingPeers: true,
  }
  const count = (record: Record<string, number> | null, name: string): Record<string, number> => ({
    ...record,
    [name]: (record?.[name] ?? 0) + 1,
  })
  const note = (text: string): void => {
    state.Log = [...(state.Log ?? []), text].slice(-logLinesMax)
  }
  const recordError = (text: string): void => {
    state.Errors = [...(state.Errors ?? []), text]
  }
  return new Promise((exit) => {
    void context.untilSignal('TERM', 'INT').then(async () => {
      if (delaySeconds === 0) return exit(2)
      await goLog(context, `Sleeping ${delaySeconds} seconds before exit ...`)
      await context.sleep(delaySeconds * 1000)
      exit(0)
    })
    const enough = (record: Record<string, number> | null): boolean => Object.keys(record ?? {}).length >= peers
    const handler = goRoutes({
      '/quit': () => {
        exit(0)
        return goText('')
      },
      '/read': () => goText(JSON.stringify(state, null, '\t')),
      '/status': () =>
        goText(enough(state.Sent) && enough(state.Received) ? 'pass' : state.StillContactingPeers ? 'running' : 'fail'),
      '/write': ({ body }) => {
        const source = sourceOf(body)
        if (source instanceof Error) recordError(source.message)
        if (typeof source === 'string' && source !== '') state.Received = count(state.Received, source)
        else recordError(`${state.Hostname}: Got request with no source`)
        return goText(`${JSON.stringify({ Hostname: state.Hostname })}\n`)
      },
    })
    void goListen(context, port, handler).then(async (listening) => {
      if (!listening) return exit(1)
      const config = inClusterConfig(context)
      if (typeof config === 'string') {
        await goLog(context, `Unable to create config; error: ${config}`)
        return exit(1)
      }
      await contactOthers(config)
      state.StillContactingPeers = false
    })
  })

  async function contactOthers(config: InClusterConfig): Promise<void> {
    const pauseMs = Math.max(5_000, Math.floor(peers / 10) * 1000)
    const giveUpAt = context.clock.now() + Math.max(300_000, peers * 1000)
    for (
      let others = await endpoints(config);
      others.length < peers && context.clock.now() < giveUpAt;
      others = await endpoints(config)
    ) {
      note(
        `${namespace}/${service} has ${others.length} endpoints ([${others.join(' ')}]), which is less than ${peers} as expected. Waiting for all endpoints to come up.`,
      )
      await context.sleep(pauseMs)
    }
    for (let round = 0; round < rounds; round++) {
      for (const other of await endpoints(config)) {
        note(`Attempting to contact ${other}`)
        const reply = await goFetch(context, `${other}/write`, { json: { Source: state.Hostname, Dest: other } })
        if (reply.ok) state.Sent = count(state.Sent, (JSON.parse(reply.text) as { readonly Hostname: string }).Hostname)
        else note(`Warning: unable to contact the endpoint ${JSON.stringify(other)}: ${reply.error}`)
      }
      await context.sleep(pauseMs)
    }
  }

  async function endpoints(config: InClusterConfig): Promise<string[]> {
    const reply = await getFromApi(context, config, `/api/v1/namespaces/${namespace}/endpoints/${service}`)
    if (!reply.ok || reply.status !== 200) {
      note(
        `Unable to read the endpoints for ${namespace}/${service}: ${reply.ok ? `endpoints ${JSON.stringify(service)} not found` : reply.error}.`,
      )
      return []
    }
    const { subsets = [] } = JSON.parse(reply.text) as {
      readonly subsets?: readonly {
        readonly addresses?: readonly { readonly ip: string }[]
        readonly ports?: readonly { readonly port: number }[]
      }[]
    }
    return subsets
      .flatMap((subset) =>
        (subset.addresses ?? []).flatMap(({ ip }) => (subset.ports ?? []).map((each) => `http://${ip}:${each.port}`)),
      )
      .sort()
  }
}

function sourceOf(body: Uint8Array): string | Error {
  try {
    return (JSON.parse(new TextDecoder().decode(body)) as { readonly Source?: string }).Source ?? ''
  } catch (error) {
    return error as Error
  }
}
