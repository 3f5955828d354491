import type { HealthChecks } from '../../../api/client/health-checks.ts'
import type { ApiRequest } from '../handlers/request.ts'

const encoder = new TextEncoder()
const endpointPaths = new Set(['/healthz', '/livez', '/readyz'])

/** Responds with plain text. */
export function respondText(
  request: ApiRequest,
  status: number,
  text: string,
  contentType = 'text/plain; charset=utf-8',
  more: Readonly<Record<string, string>> = {},
): void {
  const headers: Record<string, string> = { 'content-type': contentType, 'cache-control': 'no-cache, private', ...more }
  if (status >= 400 || endpointPaths.has(request.info.path)) headers['x-content-type-options'] = 'nosniff'
  request.respond({ status, headers, body: encoder.encode(text) })
}

/** Serves a health path. Returns false for any other path. */
export function serveHealth(checks: HealthChecks, request: ApiRequest): false | Promise<void> {
  const { path, query } = request.info
  const { journal } = request.context.process
  return checks.serve({ path, query, journal, respond: (status, text) => respondText(request, status, text) })
}
