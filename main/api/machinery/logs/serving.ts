import type { Journal } from '../../../kernel/journal.ts'
import { hostPort } from '../../../kernel/network/connection.ts'

/** Go opens a dual-stack socket for the IPv4 wildcard. */
export const listenerText = (port: number, address = '*'): string =>
  hostPort({ address: address === '*' || address === '0.0.0.0' ? '::' : address, port })

export function logServing(journal: Journal, port: number, address?: string): void {
  journal.infof(`Serving securely on ${listenerText(port, address)}`)
}
