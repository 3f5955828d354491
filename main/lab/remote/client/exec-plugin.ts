import type { ChildProcess } from 'node:child_process'
import { existsSync, readFileSync } from 'node:fs'
import { homedir } from 'node:os'
import { isAbsolute, resolve } from 'node:path'
import { stripVTControlCharacters } from 'node:util'
import { ExecAuth, type CredentialStatus } from 'client-node-1/dist/exec_auth.js'
import spawn from 'cross-spawn'
import { closingDescriptors } from '../../host/close-descriptors.ts'
import { allowedPlugin, readPluginPolicy } from '../../../api/client/plugin-policy.ts'
import { findExecutable } from '../../../kernel/find-executable.node.ts'
import { asSentence } from '../../../../preload/contract/letter-case.ts'
import { redactText } from '../../../text/redact-text.ts'
import { ConnectionError } from './connection-error.ts'
import type { KubeContext } from './kubeconfig.ts'

/** Long enough for a login in a browser. */
const timeoutMinutes = 5
const outputMax = 2 ** 20
/** A plugin that is still running this long after it printed is taken to wait for the user. */
const promptAfterMs = 500
const promptMax = 2_000
const loginAdvice = 'Run kubectl once in a terminal to log in or to see its output.'

export interface PluginHost {
  readonly environment: NodeJS.ProcessEnv
  readonly closed: AbortSignal
  /** Receives the plugin's login instructions, such as a device code, and undefined when it has ended. */
  readonly onPrompt: (prompt: string | undefined) => void
}

/** Returns the program to run if the user's kuberc has a policy. Throws ConnectionError if that forbids the plugin. */
function checkedAgainstKuberc(command: string, variables: NodeJS.ProcessEnv): string | undefined {
  const environment = { variables, homeFolder: variables.HOME || homedir(), workingFolder: process.cwd() }
  try {
    const policy = readPluginPolicy(environment, { exists: existsSync, read: (path) => readFileSync(path), resolve })
    return policy && allowedPlugin(policy, command, (name) => findExecutable(name, variables))
  } catch (error) {
    throw new ConnectionError('unauthorized', asSentence((error as Error).message))
  }
}

/** Runs a context's credential plugin. Its output never enters an error message. */
export async function runExecPlugin(
  { user, cluster }: KubeContext,
  caData: string,
  { environment, closed, onPrompt }: PluginHost,
): Promise<Partial<CredentialStatus>> {
  const { exec } = user
  if (!exec) return {}
  const failure = (what: string): ConnectionError =>
    new ConnectionError('unauthorized', `The credential plugin "${exec.command}" ${what}`.trim())
  if (exec.interactiveMode === 'Always') throw failure('needs a terminal (interactiveMode: Always).')

  const { extensions, 'certificate-authority': _file, ...settings } = cluster
  const config = extensions.find(({ name }) => name === 'client.authentication.k8s.io/exec')?.extension
  const spec = {
    interactive: false,
    ...(exec.provideClusterInfo && { cluster: { ...settings, 'certificate-authority-data': caData, config } }),
  }
  const env = {
    ...environment,
    ...Object.fromEntries(exec.env.map(({ name, value }) => [name, value])),
    KUBERNETES_EXEC_INFO: JSON.stringify({ apiVersion: exec.apiVersion, kind: 'ExecCredential', spec }),
  }
  const program =
    checkedAgainstKuberc(exec.command, environment) ??
    findExecutable(exec.command, environment) ??
    findExecutable(exec.command, env)
  if (!program && isAbsolute(exec.command) && existsSync(exec.command)) throw failure('is not executable.')
  if (!program) throw failure(`was not found. ${exec.installHint}`)
  let child: ChildProcess | undefined
  let promptTimer: NodeJS.Timeout | undefined
  let stoppedBecause: string | undefined
  const stop = (reason: string): void => {
    stoppedBecause = reason
    child?.kill('SIGKILL')
    // The plugin's own children may hold the pipes open.
    child?.stdout?.destroy()
    child?.stderr?.destroy()
  }
  // client-node sets no KUBERNETES_EXEC_INFO, and cannot time out or cancel a plugin.
  const auth = new ExecAuth()
  auth['execFn'] = (): ChildProcess => {
    // Node's own spawn refuses .cmd and .bat files.
    child = spawn(...closingDescriptors(program, exec.args, env), {
      env,
      stdio: ['ignore', 'pipe', 'pipe'],
      windowsHide: true,
    })
    let printed = 0
    for (const stream of [child.stdout, child.stderr])
      stream?.on('data', (chunk: string) => (printed += chunk.length) > outputMax && stop('printed more than 1 MiB.'))
    let errorOutput = ''
    child.stderr?.on('data', (chunk: string) => {
      errorOutput += chunk
      promptTimer ??= setTimeout(() => {
        promptTimer = undefined
        onPrompt(redactText(stripVTControlCharacters(errorOutput), env).trim().slice(-promptMax) || undefined)
      }, promptAfterMs)
    })
    // Unredacted output goes to a terminal only: the desktop app copies its stderr to a log file.
    if (process.stderr.isTTY && !process.versions.electron) child.stderr?.pipe(process.stderr)
    return child
  }
  closed.throwIfAborted()
  const cancel = (): void => stop('was cancelled.')
  closed.addEventListener('abort', cancel)
  const timer = setTimeout(
    () => stop(`did not finish in ${timeoutMinutes} minutes. ${loginAdvice}`),
    timeoutMinutes * 60_000,
  )
  try {
    const { status } = (await auth['getCredential']({ name: 'user', exec })) as { status: CredentialStatus }
    const parts = status.token ? [status.token] : [status.clientCertificateData, status.clientKeyData]
    if (parts.every((part) => part && typeof part === 'string')) return status
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException
    if (stoppedBecause) throw failure(stoppedBecause)
    if (code) throw failure(`could not start (${code}).`)
    if (child?.exitCode) throw failure(`exited with code ${child.exitCode}. ${loginAdvice}`)
  } finally {
    clearTimeout(timer)
    clearTimeout(promptTimer)
    onPrompt(undefined)
    closed.removeEventListener('abort', cancel)
  }
  throw failure('did not print a valid ExecCredential.')
}
