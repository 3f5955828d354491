import { encodeBase64 } from '../../../api/machinery/codec/base64.ts'
import { encodeBytes } from '../../../kernel/byte-text.ts'
import type { HttpResponse } from '../../../kernel/http.ts'
import type { ProcessContext } from '../../../node/runtime/processes/program.ts'
import type { ParsedOptions } from '../../lib/options.ts'
import type { WebRequest, WebResponse } from '../http-client.ts'

/** The request that wget's options ask for. Throws FileError if the file of --post-file cannot be read. */
export function requestOf(
  context: ProcessContext,
  { flags, values, all }: ParsedOptions,
  defaults: WebRequest['headers'],
): WebRequest {
  const text = values.get('post-data') ?? values.get('body-data')
  const file = values.get('post-file')
  const body =
    file !== undefined
      ? context.files.read(context.path(file)).slice()
      : text === undefined
        ? undefined
        : encodeBytes(text)
  const headers: Record<string, string> = {
    ...(body && { 'content-type': 'application/x-www-form-urlencoded' }),
    ...defaults,
  }
  if (values.has('U')) headers['user-agent'] = values.get('U')!
  if (values.has('user'))
    headers.authorization = `Basic ${encodeBase64(encodeBytes(`${values.get('user')}:${values.get('password') ?? ''}`))}`
  for (const header of all.get('header') ?? []) {
    const colon = header.indexOf(':')
    if (colon > 0) headers[header.slice(0, colon).toLowerCase()] = header.slice(colon + 1).trim()
  }
  const method = values.get('method')?.toUpperCase() ?? (body ? 'POST' : flags.has('spider') ? 'HEAD' : 'GET')
  return { method, headers, ...(body && { body }) }
}

/** Simulated servers may respond with an object, which stands for its JSON. */
export function contentOf({ response, body }: WebResponse): Uint8Array {
  const isObject = response.body !== undefined && !(response.body instanceof Uint8Array)
  return isObject ? encodeBytes(`${JSON.stringify(response.body, null, 2)}\n`) : body
}

/** Whether the body can go to standard output as it arrives: nothing is printed before it. */
export function isRelayable({ flags, values }: ParsedOptions, { status }: HttpResponse): boolean {
  return values.get('O') === '-' && flags.has('q') && !flags.has('S') && !flags.has('spider') && status < 300
}
