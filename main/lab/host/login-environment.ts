import { spawn } from 'node:child_process'
import { randomUUID } from 'node:crypto'
import { basename } from 'node:path'
import { closingDescriptors } from './close-descriptors.ts'
import { userEnvironment } from './user-environment.ts'

const timeoutMs = 10_000
const outputMax = 4 * 2 ** 20
/** Set by the shell for itself. */
const shellVariables = new Set(['_', 'PWD', 'OLDPWD', 'SHLVL', 'ORRERY_READING_ENVIRONMENT'])

let source = (): Promise<NodeJS.ProcessEnv> => Promise.resolve(userEnvironment())

/** The variables that the user has in a terminal, such as PATH, KUBECONFIG and HTTPS_PROXY. Never rejects. */
export function loginEnvironment(): Promise<NodeJS.ProcessEnv> {
  return source()
}

/** Called by the desktop app: a launcher gives it none of the variables that shell start-up files set. */
export function useLoginShell(onFailure: (message: string) => void): void {
  if (process.platform === 'win32' || startedFromTerminal(process.env)) return
  let read: Promise<NodeJS.ProcessEnv> | undefined
  source = () =>
    (read ??= readLoginShell(userEnvironment()).catch((error: Error) => {
      onFailure(`The login shell's environment could not be read: ${error.message}`)
      return userEnvironment()
    }))
}

/** Display managers may leave TERM as `linux` or `dumb`. */
export function startedFromTerminal({ TERM = '' }: NodeJS.ProcessEnv): boolean {
  return !['', 'dumb', 'linux'].includes(TERM)
}

/** Runs `$SHELL` as an interactive login shell and returns its variables. */
export function readLoginShell(inherited: NodeJS.ProcessEnv, limitMs = timeoutMs): Promise<NodeJS.ProcessEnv> {
  const shell = inherited.SHELL || (process.platform === 'darwin' ? '/bin/zsh' : '/bin/sh')
  // Start-up files may print before and after the command.
  const marker = `orrery${randomUUID().replaceAll('-', '')}`
  const command = `echo ${marker}; /usr/bin/env -0; echo ${marker}`
  const block = new RegExp(`${marker}\\r?\\n(.*\\0)\\s*${marker}`, 's')
  return new Promise((resolve, reject) => {
    const child = spawn(...closingDescriptors(shell, [...loginFlags(basename(shell)), command], inherited), {
      env: { ...inherited, ORRERY_READING_ENVIRONMENT: '1' },
      stdio: ['ignore', 'pipe', 'ignore'],
      // An interactive shell would otherwise take over the controlling terminal.
      detached: true,
    })
    const fail = (reason: string): void => {
      clearTimeout(timer)
      child.kill('SIGKILL')
      child.stdout.destroy()
      reject(new Error(`${shell} ${reason}`))
    }
    const timer = setTimeout(() => fail(`did not finish in ${limitMs / 1000} s`), limitMs)
    let output = ''
    child.stdout.setEncoding('utf8').on('data', (chunk: string) => {
      if ((output += chunk).length > outputMax) return fail('printed more than 4 MiB')
      const found = block.exec(output)?.[1]
      if (found === undefined) return
      // An agent that a start-up file leaves running can hold the pipe open.
      clearTimeout(timer)
      child.stdout.destroy()
      child.unref()
      resolve(parseVariables(found))
    })
    child.on('error', ({ code }: NodeJS.ErrnoException) => fail(`could not start (${code})`))
    child.on('close', (code) => fail(`exited with code ${code} before printing its variables`))
  })
}

function loginFlags(shell: string): string[] {
  if (shell === 'pwsh') return ['-Login', '-Command']
  // csh accepts -l only as its sole flag.
  return shell.endsWith('csh') ? ['-ic'] : ['-i', '-l', '-c']
}

function parseVariables(block: string): NodeJS.ProcessEnv {
  const pairs = block.split('\0').flatMap((entry) => {
    const [, name, value] = /^([^=]+)=(.*)$/s.exec(entry) ?? []
    return name && !shellVariables.has(name) ? [[name, value] as const] : []
  })
  return Object.fromEntries(pairs)
}
