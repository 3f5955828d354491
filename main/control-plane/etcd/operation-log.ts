import type { EtcdOperation } from '../../../preload/contract/topics/etcd.ts'

const operationsKept = 100
const userOperationsKept = 8

/** The operations that a member applied, for the dashboard. Both lists are oldest first. */
export class OperationLog {
  readonly recent: EtcdOperation[] = []
  /** The first operation of the user's last request, and those that directly followed it in the log. */
  lastByUser: EtcdOperation[] = []
  #lastRequest = 0

  /** `request` identifies the user's request that caused it, and is 0 if none did. Later requests have higher ids. */
  add(applied: Omit<EtcdOperation, 'byUser'>, request: number): void {
    // The API server writes only in transactions, so these come from etcdctl.
    const isDirect = applied.type === 'put' || applied.type === 'deleteRange'
    const operation = Object.assign(applied, { byUser: isDirect || request > 0 })
    if (this.recent.push(operation) > operationsKept * 2) this.recent.splice(0, operationsKept)
    if (isDirect || (request > this.#lastRequest && operation.key !== '')) {
      this.#lastRequest = Math.max(request, this.#lastRequest)
      this.lastByUser = [operation]
    } else if (this.lastByUser.length > 0 && this.lastByUser.length < userOperationsKept)
      this.lastByUser.push(operation)
  }
}
