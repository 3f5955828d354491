import type { KubectlConnector } from '../connector.ts'
import type { HttpResponse, HttpTransport } from '../../../kernel/http.ts'
import type { Streams } from '../../streams.ts'
import { rootCommand } from '../commands/root.ts'
import type { ServerAccess } from '../../common/config/kubeconfig.ts'
import type { WebSocketConnection } from '../../common/connection/web-socket.ts'
import type { Environment } from '../../streams.ts'
import { localMachine } from '../local-machine.node.ts'
import { runKubectl } from '../run.ts'
import { checkedSpans } from '../../../../test/support/spans.ts'

/** A scripted server's responses to `GET path`: an object, plain text such as a log, or a Status with its code. */
export type Answers = Readonly<Record<string, unknown>>

export interface ScriptedRun {
  readonly answers: Answers
  readonly argv: readonly string[]
  /** The command's clock, in milliseconds since the epoch. */
  readonly now?: number
  readonly namespace?: string
  readonly input?: string
  readonly webSocket?: (path: string, protocols: readonly string[]) => Promise<WebSocketConnection>
}

export interface Printed {
  readonly stdout: string
  readonly stderr: string
  readonly code: number
}

const access: ServerAccess = {
  server: 'https://127.0.0.1:6443',
  namespace: 'default',
  insecure: false,
  contextName: 'lab',
}

/** Runs kubectl against recorded responses. A request without one fails the run. */
export async function runScripted({
  answers,
  argv,
  now = 0,
  namespace = 'default',
  input = '',
  webSocket,
}: ScriptedRun): Promise<Printed> {
  let stdout = ''
  let stderr = ''
  const marked: Parameters<typeof checkedSpans>[] = []
  // It takes marks, so that the real kubectl's recorded output proves that they change no byte.
  const checked = (...[data, spans]: Parameters<Streams['out']>): string => {
    const text = typeof data === 'string' ? data : new TextDecoder().decode(data)
    if (spans) marked.push([text, spans()])
    return text
  }
  const streams: Streams = {
    out: (text, spans) => void (stdout += checked(text, spans)),
    err: (text, spans) => void (stderr += checked(text, spans)),
    readInput: async () => new TextEncoder().encode(input),
    onInput(data, end) {
      if (input !== '') data(new TextEncoder().encode(input))
      end()
      return () => {}
    },
    inputIsTerminal: false,
    onInterrupt: () => () => {},
  }
  const environment: Environment = {
    variables: {},
    homeFolder: '/home',
    workingFolder: '/',
    now: () => now,
    sleep: async () => {},
    after: (_delayMs: number, run: () => void) => (void Promise.resolve().then(run), () => {}),
  }
  const connector: KubectlConnector = {
    machine: localMachine(environment),
    access: () => ({ ...access, namespace }),
    transport: () => scriptedTransport(answers),
    ...(webSocket ? { webSocket: (_access, path, protocols) => webSocket(path, protocols) } : {}),
    config: () => ({}),
    configPath: () => '/config',
    changeConfig: () => {},
    readFile: async (path) => {
      throw new Error(`no file ${path}`)
    },
    readFileNow: (path) => {
      throw new Error(`open ${path}: no such file or directory`)
    },
    kindOfPath: () => undefined,
    listFiles: async () => [],
    plainFiles: async () => undefined,
  }
  const code = await runKubectl(rootCommand, argv, streams, environment, connector)
  for (const write of marked) checkedSpans(...write)
  return { stdout, stderr, code }
}

function scriptedTransport(answers: Answers): HttpTransport {
  const answer = (method: string, path: string): HttpResponse => {
    if (method !== 'GET' || !(path in answers)) throw new Error(`no recorded answer to ${method} ${path}`)
    const value = answers[path]
    if (typeof value === 'string') return { status: 200, headers: {}, body: new TextEncoder().encode(value) }
    const status = value as { readonly kind?: string; readonly code?: number }
    return {
      status: status.kind === 'Status' ? (status.code ?? 500) : 200,
      headers: { 'content-type': 'application/json' },
      body: new TextEncoder().encode(JSON.stringify(value)),
    }
  }
  return {
    request: async ({ method, path }) => answer(method, path),
    stream: async ({ method, path }) => {
      const response = answer(method, path)
      return {
        response,
        onData: (handler) => handler(response.body),
        onEnd: (handler) => handler(),
        send: () => {},
        cancel: () => {},
      }
    },
  }
}
