import type { Locator } from 'playwright-core'
import type { ClusterReader } from './dashboard-window.ts'

/** A count, a state or an address that a dashboard draws as present, beside the cluster's own. They must be equal. */
export interface Claim {
  readonly about: string
  readonly drawn: unknown
  readonly actual: unknown
}

export interface Judged {
  /** The picture with its sentence. */
  readonly figure: Locator
  /** In the state `work`, only what the picture says of the present is judged. */
  readonly state: 'now' | 'work'
  /** The instance that the title line names: a node, or a pod for DNS. */
  readonly instance: string
  readonly cluster: ClusterReader
}

/** Reads what a user sees in a dashboard, and works out from the API what it should be. */
export type Judge = (judged: Judged) => Promise<Claim[]>
