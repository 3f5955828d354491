import type { EtcdOperation } from '../../../preload/contract/topics/etcd.ts'
import type { Span } from '../../kernel/trace.ts'

const operationsKept = 100
const userOperationsKept = 8

/** The operations that a member applied, for the dashboard. Both lists are oldest first. */
export class OperationLog {
  readonly recent: EtcdOperation[] = []
  /** The first operation of the user's last request, and those that directly followed it in the log. */
  lastByUser: EtcdOperation[] = []
  #lastRequest = 0

  /** `root` is the span of the user's request that caused it, if one did. */
  add(applied: Omit<EtcdOperation, 'command'>, root: Span | undefined): void {
    // Apart from its own lease, the API server writes only in transactions.
    const isDirect =
      (applied.type === 'put' || applied.type === 'deleteRange') && !applied.key.includes('/masterleases/')
    const request = root?.id ?? 0
    const command = isDirect ? 'a direct request' : root ? String(root.attributes.command ?? 'an API request') : ''
    const operation = Object.assign(applied, { command })
    if (this.recent.push(operation) > operationsKept * 2) this.recent.splice(0, operationsKept)
    if (isDirect || (request > this.#lastRequest && operation.key !== '')) {
      this.#lastRequest = Math.max(request, this.#lastRequest)
      this.lastByUser = [operation]
    } else if (this.lastByUser.length > 0 && this.lastByUser.length < userOperationsKept)
      this.lastByUser.push(operation)
  }
}
