import type { Service } from '../../../../main/api/generated/types.ts'
import type { Diagnosis } from '../../../../main/explain/diagnosis/diagnosis.ts'
import type { RoutingState } from '../../../../preload/contract/routing.ts'
import type { CloudView } from '../../../../preload/contract/topics/cloud.ts'
import type { ServiceNetwork } from '../../../../preload/contract/topics/node-network.ts'
import type { ObjectReader } from '../../../../main/explain/objects/relations/object-reader.ts'

/** What the picture is made from. A real cluster and the past have only objects. */
export interface ServiceFacts {
  readonly service: Service
  readonly reader: ObjectReader
  readonly network?: ServiceNetwork | undefined
  readonly routing?: RoutingState | undefined
  /** Null in a lab without a cloud provider. */
  readonly cloud?: Pick<CloudView, 'loadBalancers'> | null | undefined
  /** The nodes on which NetworkPolicies have no effect. */
  readonly unenforced?: ReadonlySet<string>
  readonly finding?: Diagnosis | undefined
}

/** A mismatch on the way in. */
export interface Fault {
  /** A few words, for the part where it is. */
  readonly label: string
  /** A clause, for the verdict. */
  readonly cause: string
  /** It may be intended, or pass by itself. */
  readonly isMild?: boolean
}
