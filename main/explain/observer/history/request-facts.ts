import type { RequestDetail } from '../../../../preload/contract/dashboards.ts'
import type { ObjectKey } from '../../../../preload/contract/topics/records.ts'
import type { UnservedPart } from '../../../control-plane/apiserver/pipeline/request-failure.ts'
import type { Span } from '../../../kernel/trace.ts'
import { unmarked, type Prose } from '../../../text/marked-text.ts'
import type { WriteFacts } from './write-facts.ts'

/** Which stage of the API server rejected a request, and why. Its size is bounded. */
export interface Rejection {
  /** Rejections of one type fold into one step. Those of the type `other` need the same cause too. */
  readonly type:
    | `missing-${UnservedPart['part'] | 'namespace' | 'object'}`
    | 'exists'
    | 'stale'
    | 'field-conflict'
    | 'invalid'
    | 'verb'
    | 'media-type'
    | 'other'
  /** Completes "The API server rejects the request because". */
  readonly cause: Prose
  /** The cause names its own subject, so it can be a sentence by itself. */
  readonly standsAlone?: boolean
  /** The API server's own words, where they add to the cause. */
  readonly message?: string
  /** Of the object that already exists. */
  readonly name?: string
  /** The refuser's own reason, where `cause` only names the refuser. */
  readonly detail: string
  /** The object that does not allow it for now, such as a disruption budget. */
  readonly obstacle: ObjectKey | undefined
  readonly nearestRule: string
  readonly facts: readonly (readonly [string, string])[]
}

export const plainCause = ({ cause, message }: Rejection): string =>
  `${unmarked(cause)}${message ? `: ${message}` : ''}`

/** What an admission plugin did to the object, which is given as JSON. */
export interface Mutation {
  readonly plugin: string
  readonly change: { readonly before: string; readonly after: string }
}

/** What a story needs to know about a request. */
export interface RequestFacts {
  readonly span: Span
  /** The client's own span, if the user sent it. */
  readonly userRoot: Span | undefined
  /** The reconcile or scheduling cycle that sent it. */
  work: Span | undefined
  /** The request whose write woke the sender, and the kind that it wrote. */
  readonly cause: { readonly spanId: number; readonly kind: string } | undefined
  /** Its calls to etcd, webhooks and kubelets. */
  readonly calls: readonly Span[]
  /** It was passed on to a kubelet or a backend, so an error is theirs. */
  readonly isRelayed: boolean
  readonly writes: readonly WriteFacts[]
  readonly rejection: Rejection | undefined
  /** Its stages, with their diffs while those last. */
  readonly kept: { detail(): RequestDetail; mutations(): readonly Mutation[] }
}
