import type { Cluster } from '../../../../../main/cluster/cluster.ts'
import type { Diagnosis } from '../../../../../main/explain/diagnosis/diagnosis.ts'
import type { Problem } from '../../../../../main/explain/diagnosis/problems.ts'
import type { Snapshot } from '../../../../../main/explain/diagnosis/snapshot.ts'
import type { ApiObject } from '../../../../../main/explain/objects/object.ts'
import type { FailingCall } from '../../../../../preload/contract/evidence.ts'
import type { ShownFinding } from '../../../../../preload/contract/finding.ts'

/** An object that does not work, or a call that keeps failing, with its entry in Problems. */
export interface Fault {
  readonly cluster: Cluster
  readonly snapshot: Snapshot
  readonly problems: readonly Problem[]
  /** For a call, the pod that makes it. */
  readonly object: ApiObject
  readonly call: FailingCall | undefined
  readonly entry: Diagnosis
  /** The object is the entry's culprit, and none of its members. */
  readonly isCulprit?: boolean
}

/** A place where a user reads why something is broken. */
export interface View {
  readonly name: string
  /** Whether this is the kind of thing that the view draws. It must not depend on what the view says. */
  covers(fault: Fault): boolean
  /** Runs the view's own code. It may run commands, and settles the cluster's clock itself. */
  ask(fault: Fault): Promise<ShownFinding | undefined> | ShownFinding | undefined
  /** The faults about which the view says nothing by design. Any other silence fails. */
  readonly silences?: readonly { readonly reason: string; applies(fault: Fault): boolean }[]
}
