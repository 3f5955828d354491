import { allowedPlugin } from '../../../api/client/plugin-policy.ts'
import { quote } from '../../../api/machinery/go-text.ts'
import { encodeBase64 } from '../../../api/machinery/codec/base64.ts'
import { CliError } from '../cli-error.ts'
import type { ExecConfig, ServerAccess } from '../config/kubeconfig.ts'
import { ConnectionError } from './connection-error.ts'

export interface Captured {
  readonly code: number
  readonly output: string
}

/** Runs credential plugins. */
export interface ProgramRunner {
  /** Finds a program in the user's PATH. */
  which(command: string): string | undefined
  /**
   * Runs a program with extra environment variables and captures its stdout. Returns undefined if the program is not
   * found.
   */
  capture(
    argv: readonly string[],
    variables: Readonly<Record<string, string>>,
    interactive: boolean,
  ): Promise<Captured | undefined>
}

interface ExecCredential {
  readonly apiVersion?: string
  readonly status?: {
    readonly token?: string
    readonly clientCertificateData?: string
    readonly clientKeyData?: string
  }
}

const versions = ['client.authentication.k8s.io/v1', 'client.authentication.k8s.io/v1beta1']

/** Runs a kubeconfig's exec credential plugin. If the plugin cannot use standard input, `noInput` gives the reason. */
export async function withExecCredentials(
  access: ServerAccess,
  exec: ExecConfig,
  machine: ProgramRunner,
  noInput: string | undefined,
): Promise<ServerAccess> {
  const { apiVersion = '', command = '', interactiveMode } = exec
  if (!versions.includes(apiVersion)) throw new CliError(`exec plugin: invalid apiVersion ${quote(apiVersion)}`)
  const failure = (text: string): Error =>
    new ConnectionError(`Unable to connect to the server: getting credentials: ${text}`)
  if (interactiveMode === 'Always' && noInput) throw failure(`exec plugin cannot support interactive mode: ${noInput}`)
  const interactive = interactiveMode !== 'Never' && !noInput
  const cluster = {
    server: access.server,
    'tls-server-name': access.serverName,
    'insecure-skip-tls-verify': access.insecure || undefined,
    'certificate-authority-data':
      access.certificateAuthority && encodeBase64(new TextEncoder().encode(access.certificateAuthority)),
  }
  const spec = { ...(exec.provideClusterInfo ? { cluster } : {}), interactive }
  const variables = {
    ...Object.fromEntries((exec.env ?? []).map(({ name, value }) => [name, value])),
    KUBERNETES_EXEC_INFO: JSON.stringify({ kind: 'ExecCredential', apiVersion, spec }),
  }
  let program = command
  try {
    if (access.pluginPolicy) program = allowedPlugin(access.pluginPolicy, command, (name) => machine.which(name))
  } catch (error) {
    throw failure((error as Error).message)
  }
  const result = await machine.capture([program, ...(exec.args ?? [])], variables, interactive)
  if (!result)
    throw failure(`exec: executable ${command} not found${exec.installHint ? `\n\n${exec.installHint}` : ''}`)
  if (result.code !== 0) throw failure(`exec: executable ${command} failed with exit code ${result.code}`)
  let answer: ExecCredential | null
  try {
    answer = JSON.parse(result.output) as ExecCredential | null
  } catch {
    // Omit the parser's message, which would quote output that may contain a secret.
    throw failure("decoding stdout: couldn't get version/kind; json parse error: the output is not JSON")
  }
  if (answer?.apiVersion !== apiVersion)
    throw failure(
      `exec plugin is configured to use API version ${apiVersion}, plugin returned version ${answer?.apiVersion ?? ''}`,
    )
  if (!answer.status) throw failure("exec plugin didn't return a status field")
  const { token, clientCertificateData, clientKeyData } = answer.status
  if (!token && !clientCertificateData && !clientKeyData)
    throw failure("exec plugin didn't return a token or cert/key pair")
  if (!clientCertificateData !== !clientKeyData) throw failure('exec plugin returned only certificate or key, not both')
  return { ...access, token, clientCertificate: clientCertificateData, clientKey: clientKeyData }
}
