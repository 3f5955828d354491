import type { SpanEvent } from '../../../kernel/trace.ts'
import type { RequestInfo } from '../../../api/machinery/request-info/request-info.ts'
import type { RequestRecord } from './request-record.ts'

/** A span event for a failed request of kubectl, Helm or the window. The error still has its typed causes, which a Status lacks. */
export interface ClientRefusal extends SpanEvent {
  readonly name: 'client-refusal'
  /** The `kubectl-session` header, which all requests of one run share. The window's is ''. */
  readonly session: string
  readonly auditId: string
  readonly info: RequestInfo
  readonly record: RequestRecord
  readonly error: unknown
}
