import { hostPort, type Endpoint } from './connection.ts'
import type { NetworkStack } from './stack.ts'

export const isWildcard = (address: string): boolean => address === '*' || address === '0.0.0.0' || address === '::'

/** Go's error for listening on a TCP endpoint, or undefined if that would succeed. */
export function bindProblem(stack: NetworkStack, { address, port }: Endpoint): string | undefined {
  const failure = `listen tcp ${hostPort({ address: address === '*' ? '0.0.0.0' : address, port })}: bind:`
  if (!(isWildcard(address) || address.startsWith('127.') || address === '::1' || stack.owns(address)))
    return `${failure} cannot assign requested address`
  const isTaken = stack
    .listening()
    .filter((other) => other.protocol === 'tcp' && other.port === port)
    .some((other) => other.address === address || isWildcard(other.address) || isWildcard(address))
  return isTaken ? `${failure} address already in use` : undefined
}

/** A listener's address as Go logs it. Go opens a dual-stack socket for the IPv4 wildcard. */
export const listenerText = (port: number, address = '*'): string =>
  hostPort({ address: isWildcard(address) ? '::' : address, port })
