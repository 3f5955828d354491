/** Runs kubectl's own code on a command line, without any effect, to see whether a correction would work. */
import { withMistake } from '../../../cli/common/mistake.ts'
import type { ConfigStore } from '../../../cli/common/config/store.ts'
import type { KubectlConnector } from '../../../cli/kubectl/connector.ts'
import { configStore, rootCommand, runKubectl } from '../../../cli/kubectl/whole.ts'
import type { Environment, Streams } from '../../../cli/streams.ts'
import type { HttpRequest } from '../../../kernel/http.ts'
import { absolutePath, directoryName } from '../../../node/runtime/files/path.ts'
import type { Scene, Write } from '../base/scene.ts'
import { TrialApi, type TrialCall } from './trial-api.ts'

export interface Trial {
  /** It ended well, or got as far as a trial can follow it. */
  readonly passed: boolean
  readonly error: unknown
  readonly calls: readonly TrialCall[]
  /** Without the API server's defaults. */
  readonly writes: readonly Write[]
  readonly output: string
  /** Equal for two command lines that do the same. */
  readonly effect: string
}

const outputMax = 16_384
const callsMax = 100
/** These commands reach for the host's own sockets and files if a machine supplies none. */
export const neverTried = ['cp', 'proxy', 'plugin', 'completion', 'kustomize', 'cluster-info']
const never = <T>(): Promise<T> => new Promise<T>(() => {})

function environmentOf({ env, cwd }: Scene, sleep: Environment['sleep']): Environment {
  return {
    variables: Object.fromEntries(env),
    homeFolder: env.get('HOME') ?? '/',
    workingFolder: cwd,
    now: () => 0,
    sleep,
    after: () => () => {},
  }
}

function readFile({ files }: Scene, path: string): Uint8Array {
  const bytes = files.read(path)
  if (!bytes) throw withMistake(new Error(`open ${path}`), { reason: 'missing-file', path })
  return bytes
}

/** Opens the run's kubeconfig files. `written` receives what a command would save. */
export function configOf(scene: Scene, written: (text: string) => void = () => {}): ConfigStore {
  return configStore(environmentOf(scene, never), {
    exists: (path) => scene.files.kindOf(path) !== undefined,
    read: (path) => readFile(scene, path),
    replace: (_, text) => written(text),
    resolve: absolutePath,
    folderOf: directoryName,
  })
}

export function tryKubectl(scene: Scene, argv: readonly string[], validates: boolean): Promise<Trial> {
  const { files, cluster, client } = scene
  const api = new TrialApi(cluster, validates)
  let [output, error]: [string, unknown] = ['', undefined]
  return new Promise((resolve, reject) => {
    const finish = (passed: boolean, rest = ''): void =>
      resolve({
        passed,
        error,
        calls: api.calls,
        writes: api.writes,
        output,
        effect: [...api.calls.map(({ request }) => request), output, rest].join('\n'),
      })
    /** Leaves the command waiting for ever, at a point that only the real cluster could take it past. */
    const stop = <T>(what: unknown = ''): Promise<T> => {
      const isWrite = api.calls.at(-1)?.info.verb === 'create'
      finish(
        api.calls.every(({ status, info }) => status < 400 || (isWrite && info.verb === 'get')),
        JSON.stringify(what),
      )
      return never()
    }
    const print = (text: string | Uint8Array): void => void (output = (output + String(text)).slice(0, outputMax))
    const streams: Streams = {
      out: print,
      err: () => {},
      note: () => {},
      failed: (thrown) => void (error = thrown),
      readInput: () => (client?.input ? Promise.resolve(client.input) : stop('input')),
      onInput: () => () => {},
      inputIsTerminal: false,
      onInterrupt: () => () => {},
    }
    const request = (sent: HttpRequest): ReturnType<TrialApi['answer']> =>
      api.calls.length < callsMax ? api.answer(sent) : undefined
    const below = (path: string): string[] =>
      files.kindOf(path) === 'folder'
        ? files
            .list(path)
            .map((name) => `${path}/${name}`)
            .filter((each) => files.kindOf(each) === 'file')
        : [path]
    const connector: KubectlConnector = {
      ...configOf(scene, print),
      transport: () => ({
        request: async (sent) => request(sent) ?? stop(),
        stream: (sent) => (request(sent), stop()),
      }),
      webSocket: (_, path) => stop(path),
      readFile: async (path) => readFile(scene, path),
      readFileNow: (path) => readFile(scene, path),
      kindOfPath: (path) => files.kindOf(path),
      async listFiles(path) {
        if (files.kindOf(path) !== 'folder') return (readFile(scene, path), [path])
        return below(path).filter((each) => /\.(?:json|ya?ml)$/.test(each))
      },
      plainFiles: async (path) => files.kindOf(path) && { folder: files.kindOf(path) === 'folder', paths: below(path) },
      machine: {
        randomSuffix: (length) => 'x'.repeat(length),
        plugin: async () => undefined,
        which: (command) => command,
        capture: () => stop('program'),
        edit: () => stop('edit'),
        diff: () => stop('diff'),
        writeFile: (path) => stop(path),
        download: (url) => stop(url),
        forwardPorts: (_, path, ports) => stop([path, ports]),
      },
    }
    const subcommands = rootCommand.subcommands?.map((command) =>
      neverTried.includes(command.name)
        ? {
            ...command,
            subcommands: undefined,
            run: ({ args }: { args: readonly string[] }) => stop<void>([command.name, args]),
          }
        : command,
    )
    runKubectl(
      { ...rootCommand, subcommands },
      argv.slice(1),
      streams,
      environmentOf(scene, () => stop('wait')),
      connector,
    ).then((exitCode) => finish(exitCode === 0), reject)
  })
}
