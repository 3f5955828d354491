import { readBody, statusErrorOf } from '../../common/connection/responses.ts'
import { CliError } from '../../common/cli-error.ts'
import type { CommandContext } from '../command.ts'

/** Sends a request and parses the JSON response. Throws StatusError for an error response. */
export async function requestJson<T>(
  context: CommandContext,
  method: string,
  path: string,
  headers: Readonly<Record<string, string>> = {},
  body?: object,
): Promise<T> {
  const response = await context.factory.client().raw(method, path, body, headers)
  if (response.status >= 400) throw statusErrorOf(response)
  try {
    return JSON.parse(readBody(response)) as T
  } catch {
    throw new CliError(`the server's response to ${method} ${path} is not JSON`)
  }
}

/** Sends a request and returns the response body as text. */
export async function requestText(context: CommandContext, method: string, path: string): Promise<string> {
  const response = await context.factory
    .transport()
    .request({ method, path, headers: { accept: 'application/json, */*' } })
  if (response.status >= 400) throw statusErrorOf(response)
  return readBody(response)
}

/** Prints a response as it arrives, since a watch or a followed log never ends. Resolves to the exit code. */
export async function printResponse({ factory, streams }: CommandContext, path: string): Promise<number> {
  const stream = await factory.client().rawStream('GET', path, { accept: 'application/json, */*' })
  if (stream.response.status >= 400) throw statusErrorOf(stream.response)
  return new Promise((resolve, reject) => {
    const stop = streams.onInterrupt(() => {
      resolve(130)
      stream.cancel()
    })
    stream.onData((chunk) => streams.out(chunk as string | Uint8Array))
    stream.onEnd((error) => {
      stop()
      if (error) reject(new CliError(error.message.includes('Client.Timeout') ? error.message : 'unexpected EOF'))
      else resolve(0)
    })
  })
}
