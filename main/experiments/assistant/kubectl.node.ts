/** Runs the built-in kubectl on a machine that has no files, programs or sockets. */
import { once, setMaxListeners } from 'node:events'
import type { KubectlConnector } from '../../cli/kubectl/connector.ts'
import { rootCommand, runKubectl } from '../../cli/kubectl/whole.ts'
import type { Environment, Streams } from '../../cli/streams.ts'
import { configStore } from '../../cli/common/config/store.ts'
import type { Cluster } from '../../cluster/cluster.ts'
import { assistantLimits } from './bridge.ts'
import { readTransport, type ReadListener } from './read-transport.node.ts'

const outputMax = 4 * 1024 * 1024
const kubeconfigPath = '/kubeconfig'
/** The transport ignores it, but kubectl reads `--as` and `--namespace` through one. */
const kubeconfig = JSON.stringify({
  'current-context': 'lab',
  contexts: [{ name: 'lab', context: { cluster: 'lab' } }],
  clusters: [{ name: 'lab', cluster: { server: 'https://kubernetes' } }],
})

function connectorOf(cluster: Cluster, environment: Environment, listener: ReadListener): KubectlConnector {
  const files = (): never => listener.refuse('use files')
  const programs = (): never => listener.refuse('run programs')
  const sockets = (): never => listener.refuse('open connections')
  return {
    ...configStore(environment, {
      exists: (path) => path === kubeconfigPath || files(),
      read: (path) => (path === kubeconfigPath ? Buffer.from(kubeconfig) : files()),
      replace: files,
      resolve: (_, path) => path,
      folderOf: () => '/',
    }),
    // It would pass for the user's.
    config: () => listener.refuse('read a kubeconfig'),
    transport: () => readTransport(cluster, listener),
    webSocket: programs,
    readFile: files,
    readFileNow: files,
    kindOfPath: files,
    listFiles: files,
    plainFiles: files,
    // Without the optional members, kubectl would use the host's own.
    machine: {
      randomSuffix: (length) => 'x'.repeat(length),
      decided: () => {},
      plugin: () => Promise.resolve(undefined),
      which: programs,
      capture: programs,
      edit: programs,
      diff: programs,
      writeFile: files,
      tree: { localName: files, localEntries: files, writeEntries: files },
      download: sockets,
      clone: sockets,
      forwardPorts: sockets,
      serveApiProxy: sockets,
    } satisfies Required<KubectlConnector['machine']>,
  }
}

/** Rejects if the command tries anything but a read. */
export async function readOnlyKubectl(cluster: Cluster, args: readonly string[]): Promise<string> {
  const ended = new AbortController()
  const { signal } = ended
  setMaxListeners(0, signal)
  const refuse = (what: string): never => {
    ended.abort(new Error(`This kubectl only reads the lab, and cannot ${what}. try_commands has a shell, on a copy.`))
    throw signal.reason
  }
  let output = ''
  let note = ''
  const print = (text: string | Uint8Array): void => {
    output += typeof text === 'string' ? text : Buffer.from(text).toString()
    if (output.length > outputMax) refuse('print this much')
  }
  const streams: Streams = {
    out: print,
    err: print,
    readInput: () => refuse('read standard input'),
    onInput: () => refuse('read standard input'),
    inputIsTerminal: false,
    onInterrupt: () => () => {},
  }
  const environment: Environment = {
    variables: { KUBECONFIG: kubeconfigPath },
    homeFolder: '/',
    workingFolder: '/',
    now: () => cluster.kernel.now(),
    sleep: () => refuse('wait'),
    templateStepsMax: assistantLimits.templateSteps,
    after: () => () => {},
  }
  const onSecret = (): void => void (note = '[Each byte of a Secret’s value reads as an asterisk here.]')
  const connector = connectorOf(cluster, environment, { signal, refuse, onSecret })
  // `plugin list` alone reads the host's folders without the connector.
  const root = { ...rootCommand, subcommands: rootCommand.subcommands?.filter(({ name }) => name !== 'plugin') }
  const { kubectlWallMs } = assistantLimits
  const late = new Error(`The API server did not answer within ${kubectlWallMs / 1_000} s.`)
  const timer = setTimeout(() => ended.abort(late), kubectlWallMs)
  try {
    const exitCode = await Promise.race([
      once(signal, 'abort').then(() => 1),
      runKubectl(root, args, streams, environment, connector),
    ])
    signal.throwIfAborted()
    return [output.trimEnd(), note, exitCode !== 0 && `[exit code ${exitCode}]`].filter(Boolean).join('\n')
  } finally {
    clearTimeout(timer)
    ended.abort()
  }
}
