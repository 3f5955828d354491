import type { EtcdOperation } from '../../../preload/contract/topics/etcd.ts'
import type { Member } from './client.ts'
import type { MvccStore } from './mvcc/store.ts'

const operationsKept = 100

/** A span event, which each member emits under the call that proposed an entry when it has applied that entry. */
export interface AppliedEntry {
  readonly name: 'etcd-apply'
  readonly operation: EtcdOperation
  readonly clusterId: string
  readonly memberId: string
  readonly leaderId: string
  readonly members: readonly Member[]
  /** The member's keys, for an observer to read. */
  readonly store: KeyReader
}

export type KeyReader = Pick<MvccStore, 'versionsOf' | 'range'>

export const isLeaseKey = (key: string): boolean =>
  key.startsWith('/registry/leases/') || key.startsWith('/registry/masterleases/')

/** The operations that a member applied, for the dashboard. Oldest first. */
export class OperationLog {
  readonly recent: EtcdOperation[] = []

  add(operation: EtcdOperation): void {
    if (this.recent.push(operation) > operationsKept * 2) this.recent.splice(0, operationsKept)
  }
}
