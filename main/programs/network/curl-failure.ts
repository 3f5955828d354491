import { missingBytes, type WebAddress } from './http-client.ts'
import type { TimedResult } from './timed-fetch.ts'
import { curlTlsError } from './tls/error-texts.ts'

export interface CurlError {
  readonly code: number
  readonly text: string
}

const cutText = 'transfer closed with outstanding read data remaining'

/** curl's error for a request that did not complete. A timeout's text tells which step was slow. */
export function curlError(
  { outcome, expired, times }: TimedResult,
  { host, port }: WebAddress,
  elapsedMs: number,
): CurlError | undefined {
  if (outcome.ok) return undefined
  const { failure, partial, refusal } = outcome
  const after = `timed out after ${elapsedMs} milliseconds`
  const missing = partial ? missingBytes(partial) : 0
  if (failure.kind === 'timeout' && times.connected !== undefined) {
    const size = partial?.body.length ?? 0
    const total = missing > 0 ? ` out of ${size + missing}` : ''
    return { code: 28, text: `Operation ${after} with ${size}${total} bytes received` }
  }
  if (expired) return { code: 28, text: `${failure.kind === 'unresolved' ? 'Resolving' : 'Connection'} ${after}` }
  if (partial || refusal?.reason === 'truncated')
    return { code: 18, text: missing > 0 ? `end of response with ${missing} bytes missing` : cutText }
  if (failure.kind === 'unresolved') return { code: 6, text: `Could not resolve host: ${failure.host}` }
  if (failure.kind === 'tls') return curlTlsError(failure.error)
  if (failure.kind === 'lost') return { code: 52, text: 'Empty reply from server' }
  return {
    code: failure.kind === 'timeout' ? 28 : 7,
    text: `Failed to connect to ${host} port ${port} after ${elapsedMs} ms: Could not connect to server`,
  }
}
