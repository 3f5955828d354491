import { once } from 'node:events'
import { existsSync } from 'node:fs'
import { readFile } from 'node:fs/promises'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { extname, join } from 'node:path'
import { root } from '../../support/lab-process.ts'

export const siteFolder: string = process.env.ORRERY_SITE ?? join(root, 'out', 'site')
const publishedAt = new Date(Date.now() - 86_400_000).toUTCString()
const subPath = '/courses/orrery/'

/** Only the types that every host knows. */
const contentTypes: Readonly<Record<string, string>> = {
  '.css': 'text/css',
  '.html': 'text/html',
  '.js': 'text/javascript',
  '.json': 'application/json',
  '.png': 'image/png',
  '.svg': 'image/svg+xml',
}

export interface StaticServer {
  /** The page's address, which ends in a slash. */
  readonly url: string
  /** Every request so far. A path below the page is relative to it. */
  readonly requests: readonly { readonly path: string; readonly status: number }[]
  readonly connections: number
  /** Ends the connection of each request for these paths. Playwright's routes miss some workers. */
  cutOff(paths: RegExp | undefined): void
  stop(): Promise<void>
  /** After `stop`, serves at the same address again. */
  resume(): Promise<void>
}

/** Serves the built site under a sub-path, with no special headers. `beside` adds files by their relative paths. */
export async function serveSite(beside: Readonly<Record<string, string | Uint8Array>> = {}): Promise<StaticServer> {
  if (!existsSync(join(siteFolder, 'index.html'))) throw new Error(`No site in ${siteFolder}: run npm run site`)
  const requests: { path: string; status: number }[] = []
  const read = async (path: string): Promise<string | Uint8Array | undefined> =>
    path.startsWith('/') ? undefined : (beside[path] ?? readFile(join(siteFolder, path)).catch(() => undefined))
  let cutOff: RegExp | undefined
  const server = createServer((request, response) => {
    const { pathname } = new URL(request.url!, 'http://localhost')
    const path = pathname.startsWith(subPath) ? decodeURI(pathname.slice(subPath.length)) || 'index.html' : pathname
    if (cutOff?.test(path)) return void response.destroy()
    void read(path).then((body) => {
      // Like any static host's date, this lets the browser cache a file.
      if (body !== undefined && !(path in beside)) response.setHeader('last-modified', publishedAt)
      response.statusCode = body === undefined ? 404 : 200
      requests.push({ path, status: response.statusCode })
      response.setHeader('content-type', contentTypes[extname(path)] ?? 'application/octet-stream').end(body)
    })
  })
  let connections = 0
  server.on('connection', () => connections++)
  await once(server.listen(0, '127.0.0.1'), 'listening')
  const { port } = server.address() as AddressInfo
  return {
    url: `http://127.0.0.1:${port}${subPath}`,
    requests,
    get connections() {
      return connections
    },
    cutOff: (paths) => void (cutOff = paths),
    async resume() {
      await once(server.listen(port, '127.0.0.1'), 'listening')
    },
    async stop() {
      server.close().closeAllConnections()
      await once(server, 'close')
    },
  }
}
