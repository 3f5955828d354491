import type { RemoteState } from '../../../../preload/contract/remote.ts'
import { LabUsageError } from '../../errors/usage-error.ts'

type Status = Exclude<RemoteState['status'], 'connecting' | 'connected'>

/** A failure whose message is safe to show in the window. */
export class ConnectionError extends Error {
  readonly status: Status

  constructor(status: Status, message: string) {
    super(message)
    this.status = status
  }
}

const causes: readonly (readonly [RegExp, Status, string])[] = [
  [/ECONNREFUSED/, 'unreachable', 'The connection was refused'],
  [/ENOTFOUND|EAI_AGAIN/, 'unreachable', 'The host name could not be resolved'],
  [/ETIMEDOUT/, 'unreachable', 'The server did not answer in time'],
  [/ALERT_.*(CERTIFICATE|UNKNOWN_CA)/, 'unauthorized', 'The server rejected the client certificate'],
  [/CERT|UNABLE_TO_VERIFY/, 'failed', "The server's certificate could not be verified"],
  [/ERR_OSSL/, 'failed', 'The client certificate or key is not valid'],
  [/ERR_INVALID/, 'failed', 'The token or impersonation settings are not valid'],
  [/EPROTO|ERR_SSL/, 'unreachable', 'The TLS handshake failed'],
]

/** Uses only a foreign error's code: its message may quote a token, a key or a proxy password. */
export function connectionError(error: unknown): ConnectionError {
  if (error instanceof ConnectionError) return error
  if (error instanceof LabUsageError) return new ConnectionError('failed', `Kubeconfig: ${error.message}.`)
  const { code = '', message = '' } = error as NodeJS.ErrnoException
  const proxyStatus = /^Bad response: (\d{3})$/.exec(message)?.[1]
  if (proxyStatus) return new ConnectionError('unreachable', `The proxy answered ${proxyStatus}.`)
  const [, status = 'unreachable', text = 'The connection failed'] = causes.find(([codes]) => codes.test(code)) ?? []
  return new ConnectionError(status, code ? `${text} (${code}).` : `${text}.`)
}
