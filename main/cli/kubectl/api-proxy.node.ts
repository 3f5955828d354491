import { lstatSync, unlinkSync } from 'node:fs'
import { createServer, type IncomingMessage, type Server, type ServerResponse } from 'node:http'
import { endToEndHeaders, proxyRejection, type ApiProxy, type ApiProxyOptions } from './api-proxy.ts'

/** Starts a local HTTP proxy to the API server that adds the user's credentials. Resolves once it is listening. */
export function serveApiProxy(options: ApiProxyOptions): Promise<ApiProxy> {
  const server: Server = createServer((request, response) => {
    pass(request, response, options).catch((error: Error) => {
      if (!response.headersSent) response.writeHead(502)
      response.end(`${error.message}\n`)
    })
  })
  return new Promise((resolve, reject) => {
    server.once('error', reject)
    if (options.unixSocket !== undefined && lstatSync(options.unixSocket, { throwIfNoEntry: false })?.isSocket())
      unlinkSync(options.unixSocket)
    server.listen(
      options.unixSocket === undefined ? { port: options.port, host: options.address } : { path: options.unixSocket },
      () => {
        const address = server.address()
        resolve({
          port: typeof address === 'object' && address ? address.port : options.port,
          close: () => {
            server.close()
            server.closeAllConnections()
          },
        })
      },
    )
  })
}

async function pass(request: IncomingMessage, response: ServerResponse, options: ApiProxyOptions): Promise<void> {
  const path = request.url ?? '/'
  const { apiPrefix, transport } = options
  const rejection = proxyRejection(request.method ?? 'GET', request.headers.host ?? '', path, options)
  if (rejection) {
    response.writeHead(rejection.status, { 'content-type': 'text/plain; charset=utf-8' })
    response.end(`${rejection.text}\n`)
    return
  }
  const chunks: Buffer[] = []
  for await (const chunk of request) chunks.push(chunk as Buffer)
  const headers = endToEndHeaders(request.headers)
  const body = Buffer.concat(chunks)
  const stream = await transport.stream({
    method: request.method ?? 'GET',
    path: path.slice(apiPrefix.length - 1),
    headers,
    ...(body.length > 0 ? { body } : {}),
  })
  const { status, headers: answered, body: whole } = stream.response
  response.writeHead(status, endToEndHeaders(answered))
  response.flushHeaders()
  if (whole instanceof Uint8Array) return void response.end(whole)
  response.on('close', () => stream.cancel())
  stream.onData((data) => response.write(data as Uint8Array))
  stream.onEnd(() => response.end())
}
