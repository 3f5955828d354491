import { spawn } from 'node:child_process'
import { homedir } from 'node:os'
import type { Environment, Streams } from '../../main/cli/streams.ts'
import { rootCommand } from '../../main/cli/kubectl/commands/root.ts'
import { nodeConnector } from '../../main/cli/kubectl/main.ts'
import { runKubectl } from '../../main/cli/kubectl/run.ts'
import { realKubectl } from './real-tools.ts'

export interface Outcome {
  readonly out: string
  readonly err: string
  readonly code: number
}

export interface Invocation {
  readonly argv: readonly string[]
  readonly kubeconfig: string
  readonly folder: string
  readonly input?: string
  /** The value of KUBE_EDITOR. Default: `true`, which changes nothing. */
  readonly editor?: string
  /** Added to the environment. */
  readonly variables?: Readonly<Record<string, string>>
}

/** Runs the real kubectl in a child process. */
export function runReal({ argv, kubeconfig, folder, input, editor = 'true', variables }: Invocation): Promise<Outcome> {
  return new Promise((resolve, reject) => {
    const child = spawn(realKubectl(), argv, {
      cwd: folder,
      env: {
        PATH: process.env.PATH,
        HOME: process.env.HOME ?? folder,
        KUBECONFIG: kubeconfig,
        KUBE_EDITOR: editor,
        ...variables,
      },
    })
    let [out, err] = ['', '']
    child.stdout.on('data', (chunk: Buffer) => (out += chunk.toString()))
    child.stderr.on('data', (chunk: Buffer) => (err += chunk.toString()))
    child.once('error', reject)
    child.once('close', (code) => resolve({ out, err, code: code ?? -1 }))
    // kubectl may exit without reading its input.
    child.stdin.on('error', () => {})
    child.stdin.end(input ?? '')
  })
}

/** Runs our kubectl in this process. */
export async function runOurs({
  argv,
  kubeconfig,
  folder,
  input,
  editor = 'true',
  variables,
}: Invocation): Promise<Outcome> {
  let [out, err] = ['', '']
  const streams: Streams = {
    out: (text) => void (out += typeof text === 'string' ? text : new TextDecoder().decode(text)),
    err: (text) => void (err += text),
    readInput: async () => new TextEncoder().encode(input ?? ''),
    onInput: (data, end) => {
      const given = setTimeout(() => {
        if (input) data(new TextEncoder().encode(input))
        end()
      }, 0)
      return () => clearTimeout(given)
    },
    inputIsTerminal: false,
    onInterrupt: () => () => {},
  }
  const environment: Environment = {
    variables: { KUBECONFIG: kubeconfig, KUBE_EDITOR: editor, PATH: process.env.PATH, ...variables },
    homeFolder: variables?.HOME ?? process.env.HOME ?? homedir(),
    workingFolder: folder,
    now: () => Date.now(),
    sleep: (delayMs) => new Promise((resolve) => setTimeout(resolve, delayMs)),
    after(delayMs, run) {
      const timer = setTimeout(run, delayMs)
      return () => clearTimeout(timer)
    },
  }
  const { connector, close } = nodeConnector(environment)
  try {
    const code = await runKubectl(rootCommand, argv, streams, environment, connector)
    return { out, err, code }
  } finally {
    close()
  }
}

/** Splits a command line into words, with shell quoting but no escapes. */
export function wordsOf(line: string): string[] {
  const words: string[] = []
  for (const match of line.matchAll(/(?:[^\s'"]+|'[^']*'|"[^"]*")+/g))
    words.push(
      match[0].replace(/'([^']*)'|"([^"]*)"/g, (_, single?: string, double?: string) => single ?? double ?? ''),
    )
  return words
}
