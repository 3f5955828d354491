/** One request to one server: address rules, deadlines and the size limit. */
import { isIP } from 'node:net'
import { hostOf, isFakeIp, isPlainlyPrivate, isPublicAddress } from './addresses.ts'
import type { StoredResponse } from './cache.ts'
import type { Limits } from './limits.ts'
import { networkRefusal, Refusal } from './refusal.ts'
import type { Transport, TransportRequest, TransportResponse } from './transport.ts'

export interface Exchange extends Omit<TransportRequest, 'addresses' | 'proxy'> {
  /** The origin that the lab asked for. It differs from the URL's when a mirror serves it. */
  readonly origin: string
  readonly isMirror: boolean
  readonly limits: Pick<Limits, 'bytes' | 'responseMs' | 'totalMs'>
}

const droppedHeaders = new Set(['set-cookie', 'set-cookie2', 'connection', 'keep-alive', 'transfer-encoding'])

/** Throws a Refusal. */
export async function exchange(transport: Transport, request: Exchange): Promise<StoredResponse> {
  const { url, method, headers, body, origin, limits } = request
  const controller = new AbortController()
  const { signal } = controller
  const aborted = new Promise<never>((_, reject) => signal.addEventListener('abort', () => reject(signal.reason)))
  const cancel = (): void => controller.abort(request.signal.reason)
  const deadline = (ms: number, what: string): NodeJS.Timeout => {
    const message = `${url.origin} did not ${what} within ${ms / 1000} s; check your network connection and try again`
    return setTimeout(() => controller.abort(new Refusal('timeout', origin, message)), ms)
  }
  const timers = [deadline(limits.responseMs, 'respond'), deadline(limits.totalMs, 'finish its response')]
  const perform = async (): Promise<StoredResponse> => {
    request.signal.throwIfAborted()
    const proxy = await transport.proxyFor(url)
    const addresses = request.isMirror ? undefined : await checkedAddresses(transport, url, proxy !== undefined)
    signal.throwIfAborted()
    const response = await transport.send({ url, method, headers, body, addresses, proxy, signal })
    clearTimeout(timers[0])
    const kept = Object.entries(response.headers).filter(([name]) => !droppedHeaders.has(name))
    return {
      status: response.status,
      headers: Object.fromEntries(kept.map(([name, value]) => [name, [value].flat().join(', ')])),
      body: await readBody(response, request),
    }
  }
  request.signal.addEventListener('abort', cancel)
  try {
    return await Promise.race([aborted, perform()])
  } catch (error) {
    throw networkRefusal(error, origin, url.origin)
  } finally {
    request.signal.removeEventListener('abort', cancel)
    timers.forEach(clearTimeout)
    controller.abort()
  }
}

export function privateAddressRefusal(url: URL, address?: string): Refusal {
  const what = address === undefined ? `${url.hostname} is` : `${url.hostname} resolves to ${address}, which is`
  const remedy = `to use that server, start Orrery with --mirror ORIGIN=${url.origin}`
  return new Refusal('private-address', url.origin, `${what} not a public address; ${remedy}`)
}

async function checkedAddresses(transport: Transport, url: URL, isProxied: boolean): Promise<string[] | undefined> {
  if (isPlainlyPrivate(url)) throw privateAddressRefusal(url)
  const host = hostOf(url)
  if (isIP(host)) return [host]
  let addresses: readonly string[]
  try {
    addresses = await transport.resolve(host)
  } catch (error) {
    // On some networks only the proxy can resolve public names.
    if (isProxied) return undefined
    throw error
  }
  const refused = addresses.find((address) => !isPublicAddress(address) && !isFakeIp(address))
  if (refused !== undefined) throw privateAddressRefusal(url, refused)
  // The range may also be a real private network. A proxy never uses our answer, and a certificate proves the name.
  const fake = addresses.find(isFakeIp)
  if (fake !== undefined && !isProxied && !(url.protocol === 'https:' && transport.verifiesCertificates()))
    throw fakeIpRefusal(url, fake)
  return [...addresses]
}

function fakeIpRefusal({ hostname, origin, protocol }: URL, address: string): Refusal {
  const remedy =
    protocol === 'https:'
      ? 'unset NODE_TLS_REJECT_UNAUTHORIZED or set HTTPS_PROXY'
      : 'use an https:// URL or set HTTP_PROXY'
  const what = `${hostname} resolves to ${address}, which is not a public address`
  return new Refusal('private-address', origin, `${what}; behind a VPN in fake-IP mode, ${remedy}`)
}

export function tooLargeRefusal(origin: string, bytes: number): Refusal {
  const size = bytes < 2 ** 20 ? `${bytes} bytes` : `${Math.round(bytes / 2 ** 20)} MiB`
  const remedy = 'download it on this computer and put it in the workspace folder'
  return new Refusal('too-large', origin, `the response from ${origin} is over the limit of ${size}; ${remedy}`)
}

async function readBody(response: TransportResponse, { method, origin, limits }: Exchange): Promise<Uint8Array> {
  if (method !== 'HEAD' && Number(response.headers['content-length']) > limits.bytes)
    throw tooLargeRefusal(origin, limits.bytes)
  const parts: Uint8Array[] = []
  let bytes = 0
  try {
    for await (const part of response.body) {
      bytes += part.length
      if (bytes > limits.bytes) break
      parts.push(part)
    }
  } catch {
    throw new Refusal('truncated', origin, `${origin} closed the connection after ${bytes} bytes; try again`)
  }
  if (bytes > limits.bytes) throw tooLargeRefusal(origin, limits.bytes)
  // A copy: a small Buffer shares its memory with others, and all of that would be sent to the cluster's thread.
  return new Uint8Array(Buffer.concat(parts))
}
