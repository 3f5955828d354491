import { STATUS_CODES } from 'node:http'
import type { Duplex } from 'node:stream'
import type { HttpResponse } from '../../../kernel/http.ts'

/** Sends a plain HTTP response instead of upgrading, and closes the connection. */
export function respondWithoutUpgrade(socket: Duplex, response: HttpResponse, method = 'GET'): void {
  const { body } = response
  const bytes =
    body === undefined
      ? Buffer.alloc(0)
      : body instanceof Uint8Array
        ? Buffer.from(body.buffer, body.byteOffset, body.byteLength)
        : Buffer.from(JSON.stringify(body))
  const head = headOf(response.status, {
    ...response.headers,
    'content-length': String(bytes.length),
    connection: 'close',
  })
  socket.end(method === 'HEAD' ? head : Buffer.concat([head, bytes]))
}

/** Encodes a status line and headers. */
export function headOf(status: number, headers: Readonly<Record<string, string>>): Buffer {
  const lines = Object.entries(headers)
    .map(([name, value]) => `${name}: ${value.replace(/[\r\n]/g, ' ')}\r\n`)
    .join('')
  return Buffer.from(`HTTP/1.1 ${status} ${STATUS_CODES[status] ?? ''}\r\n${lines}\r\n`, 'latin1')
}
