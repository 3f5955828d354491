import { textResponse } from '../../../kernel/http.ts'
import type { KubeletRequest } from './request.ts'

/** A read-only view of the node's /var/log. Paths start with a slash and are relative to it. */
export interface NodeLogs {
  /** A directory's entries, with a trailing slash on subdirectories. Undefined if the path is not a directory. */
  list(path: string): readonly string[] | undefined
  read(path: string): Uint8Array | undefined
}

/** GET /logs/{path}: the node's log files, as Go's file server shows them. */
export function serveNodeLogs({ exchange, segments, parts }: KubeletRequest): void {
  const { nodeLogs } = parts
  const path = `/${segments.join('/')}`
  const names = nodeLogs?.list(path)
  if (names) {
    const requestPath = exchange.request.path.split('?')[0]!
    if (!requestPath.endsWith('/'))
      return exchange.respond({ status: 301, headers: { location: `${requestPath.split('/').at(-1)}/` } })
    const links = [...names]
      .sort()
      .map((name) => `<a href="${encodeURI(name)}">${name.replaceAll('&', '&amp;').replaceAll('<', '&lt;')}</a>\n`)
    return exchange.respond(
      textResponse(
        200,
        `<!doctype html>\n<meta name="viewport" content="width=device-width">\n<pre>\n${links.join('')}</pre>\n`,
        'text/html; charset=utf-8',
      ),
    )
  }
  const content = nodeLogs?.read(path)
  if (!content) return exchange.respond(textResponse(404, '404 page not found\n'))
  exchange.respond({ status: 200, headers: { 'content-type': 'text/plain; charset=utf-8' }, body: content })
}
