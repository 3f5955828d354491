import { encodeBase64 } from '../../../../api/machinery/codec/base64.ts'
import { HttpClient, type HttpRequest } from '../../../../kernel/http.ts'
import type { RegistryAuth, RegistryCaller } from '../registry.ts'

export interface LabRegistryRequest extends Pick<HttpRequest, 'method' | 'path'> {
  readonly headers?: HttpRequest['headers']
  readonly body?: Uint8Array
  readonly auth?: RegistryAuth
}

export interface LabRegistryResponse {
  readonly status: number
  readonly headers: Readonly<Record<string, string>>
  readonly body: Uint8Array
}

const loopback = /^(?:localhost|127\.0\.0\.1):(\d{1,5})$/

/** Whether an image's host, such as `localhost:5000`, is a port of the node itself. Runtimes use plain HTTP there. */
export const isLabRegistry = (host: string): boolean => loopback.test(host)

/** Sends one request over the simulated network. Rejects with the dial error if there is no response. */
export async function requestLabRegistry(
  { stack, clock, scope }: RegistryCaller,
  host: string,
  { method, path, headers, body, auth }: LabRegistryRequest,
): Promise<LabRegistryResponse> {
  const port = loopback.exec(host)?.[1]
  if (port === undefined) throw new Error(`${host} is not a registry in this lab`)
  const own = scope.child()
  try {
    const client = new HttpClient(
      { stack, clock, scope: own, kernel: stack.network.kernel },
      { address: '127.0.0.1', port: Number(port) },
      undefined,
      'plain',
    )
    const response = await client.request(
      { method, path, headers: { host, ...(auth && { authorization: basicAuthorization(auth) }), ...headers }, body },
      { kind: 'traffic' },
    )
    return { ...response, body: response.body instanceof Uint8Array ? response.body : new Uint8Array() }
  } finally {
    own.close()
  }
}

function basicAuthorization({ username, password }: RegistryAuth): string {
  const bytes = new TextEncoder().encode(`${username}:${password}`)
  return `Basic ${encodeBase64(bytes)}`
}
