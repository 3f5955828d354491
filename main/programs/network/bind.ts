import { isLoopback } from '../../api/machinery/ip.ts'
import type { ProcessContext } from '../../node/runtime/processes/program.ts'
import { hostsEntry } from './name-lookup.ts'
import { numericHost } from './numeric-host.ts'

const failures = {
  EADDRINUSE: [98, 'Address already in use'],
  EADDRNOTAVAIL: [99, 'Cannot assign requested address'],
  ENOTFOUND: [-2, 'Name or service not known'],
} as const

/** A failed bind. `message` is the C library's error string, which each server wraps in its own message. */
export class BindError extends Error {
  readonly code: keyof typeof failures
  readonly errno: number
  /** The configured host, or `0.0.0.0` for all addresses. */
  readonly host: string
  readonly port: number

  constructor(code: BindError['code'], host: string, port: number) {
    super(failures[code][1])
    this.code = code
    this.errno = failures[code][0]
    this.host = isWildcard(host) ? '0.0.0.0' : host
    this.port = port
  }
}

export const isWildcard = (host: string): boolean => /^(?:|\*|0|0\.0\.0\.0|::0?|\[::\]|::\*)$/.test(host)

/** A TCP port from 1 to 65535, or undefined. */
export function portNumber(text: string): number | undefined {
  return /^\d+$/.test(text) && Number(text) >= 1 && Number(text) <= 65_535 ? Number(text) : undefined
}

/** Splits `host:port`, `[::1]:port`, `:port` or `port`. */
export function splitHostPort(text: string): [host: string, port: string] {
  const colon = text.lastIndexOf(':')
  return [text.slice(0, Math.max(0, colon)).replace(/^\[|\]$/g, ''), text.slice(colon + 1)]
}

/** Validates a configured host as bind(2) does, and returns the address for `stack.listen`. Throws BindError. */
export function bindAddress(context: ProcessContext, host: string, port: number): string {
  const { stack } = context
  const address = isWildcard(host) ? '*' : (numericHost(host) ?? hostsEntry(context, host))
  if (address === undefined) throw new BindError('ENOTFOUND', host, port)
  if (address !== '*' && !isLoopback(address) && !stack.owns(address)) throw new BindError('EADDRNOTAVAIL', host, port)
  const taken = stack
    .listening()
    .find(
      (other) =>
        other.protocol === 'tcp' &&
        other.port === port &&
        (other.address === address || other.address === '*' || address === '*'),
    )
  if (!taken) return address
  context.refusePort(taken)
  throw new BindError('EADDRINUSE', host, port)
}

/** Listens on all of the hosts. If any bind fails, listens on none and returns the error. */
export function bindAll(
  context: ProcessContext,
  hosts: readonly string[],
  port: number,
  listen: (address: string) => unknown,
): BindError | undefined {
  let addresses: string[]
  try {
    addresses = hosts.map((host) => bindAddress(context, host, port))
  } catch (error) {
    if (error instanceof BindError) return error
    throw error
  }
  for (const address of addresses.includes('*') ? ['*'] : new Set(addresses)) listen(address)
  return undefined
}
