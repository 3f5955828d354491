import type { GateName, SentEvents } from '../../../../preload/contract/topics/api-server.ts'
import type { User } from '../authn/user.ts'
import type { Attributes, AuthorizationResult, Refusal } from '../authz/attributes.ts'
import type { RequestFailure, UnservedPart } from './request-failure.ts'
import type { Sender } from '../../../kernel/sender.ts'

export interface AdmissionStep {
  readonly plugin: string
  readonly type: 'admit' | 'validate'
  readonly rejected: boolean
  /** The object as JSON, if the plugin changed it. */
  readonly change: { readonly before: string; readonly after: string } | undefined
}

/** A span event that is emitted when a request arrives. Each stage fills in its result. */
export class RequestRecord {
  readonly name = 'request-record'
  client: { readonly agent: string; readonly source: string; readonly byUser: boolean } | undefined
  /** Undefined for a component, and for a client outside the lab. */
  sender: Sender | undefined
  /** The `kubectl-session` header. */
  session: string | undefined
  user: User | undefined
  impersonated: User | undefined
  authenticationError: string | undefined
  flow: { level: string | undefined; schema: string | undefined; queued: boolean } | undefined
  attributes: Attributes | undefined
  authorizationResult: AuthorizationResult | undefined
  refusal: Refusal | undefined
  readonly admission: AdmissionStep[] = []
  /** The PodDisruptionBudgets because of which an eviction was refused. */
  refusedByBudgets: readonly string[] | undefined
  /** The name of an object whose creation was refused, which the request's path does not have. */
  refusedName: string | undefined
  /** The fields that the user's update changed, before defaults and allocation. A list counts as one field. */
  sentFields: readonly (readonly (string | number)[])[] | undefined
  /** Those of them that it removed. */
  unsetFields: RequestRecord['sentFields']
  valid: boolean | undefined
  /** The error that the client got, in the response or inside its stream. */
  error = ''
  /** Set only for the user's requests. */
  failure: RequestFailure | undefined
  unserved: UnservedPart | undefined
  /** Where the request was passed on to, such as `the kubelet on worker-1`. */
  relay: string | undefined
  /** Set if that was a kubelet. */
  relayNode?: string | undefined
  /** The status with which a streaming response began. */
  streamStatus: number | undefined
  /** Of the process of an exec or attach. */
  exitCode: number | undefined
  /** Kept only for the user's watches. */
  events: SentEvents | undefined
  dryRun = false
  /** The size of the path and the impersonated identity, which the fields above retain. */
  inputBytes = 0
}

/** Finds the gate that refused a request which ended with the error `code`. A 404 or a conflict has none. */
export function refusingGate(record: RequestRecord, code: number): GateName | undefined {
  if (record.authenticationError !== undefined) return 'Authentication'
  // Impersonation is denied before the request has attributes of its own.
  if (!record.attributes) return code === 429 ? 'Flow control' : code === 403 ? 'Authorization' : undefined
  if (record.authorizationResult?.decision !== 'allow') return 'Authorization'
  const rejection = record.admission.find(({ rejected }) => rejected)
  if (rejection) return rejection.type === 'admit' ? 'Mutating admission' : 'Validating admission'
  return record.valid === false ? 'Validation' : undefined
}

/** A span event, emitted under the etcd write whose change a watch delivers. */
export interface WatchDelivery {
  readonly name: 'watch-delivery'
  readonly user: string
  readonly userAgent: string
  readonly isUsers: boolean
}
