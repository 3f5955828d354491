import type { HttpResponse, ServerExchange } from '../../../kernel/http.ts'
import type { Span } from '../../../kernel/trace.ts'
import type { RequestContext } from '../pipeline/request-context.ts'
import type { RequestInfo } from '../../../api/machinery/request-info/request-info.ts'

/** An authenticated and authorized request, as handlers receive it. */
export interface ApiRequest {
  readonly exchange: ServerExchange
  readonly info: RequestInfo
  readonly context: RequestContext
  readonly span: Span
  /** Sends the complete response, and finishes the request's logging and flow control. */
  respond(response: HttpResponse): void
  /** Starts a streaming response. The request finishes at `end`, or when the client disconnects. */
  open(response: HttpResponse): void
  end(): void
  /**
   * Whether a response was sent or the client disconnected. Slow handlers should check this before starting more work.
   */
  isOver(): boolean
}

export type ApiHandler = (request: ApiRequest) => void | Promise<void>
