import type { IncomingMessage } from 'node:http'

/** As in client-go. */
const retriesMax = 10
const waitSecondsMax = 60

/** The wait that a 429 or 5xx response asks for. Like client-go, this reads only whole seconds. */
export function retryAfterMs({ statusCode = 0, headers }: IncomingMessage): number | undefined {
  const seconds = headers['retry-after'] ?? ''
  if ((statusCode !== 429 && statusCode < 500) || !/^\d+$/.test(seconds)) return undefined
  return Math.min(Number(seconds), waitSecondsMax) * 1000
}

/** Repeats a request for as long as `waitOf` returns a wait, and resolves with the last response. */
export async function withRetries(
  attempt: () => Promise<IncomingMessage>,
  signal: AbortSignal,
  waitOf: (response: IncomingMessage) => number | undefined = retryAfterMs,
): Promise<IncomingMessage> {
  for (let retries = 0; ; retries++) {
    const response = await attempt()
    const waitMs = waitOf(response)
    if (waitMs === undefined || retries === retriesMax) return response
    response.resume()
    await sleep(waitMs, signal)
  }
}

function sleep(ms: number, signal: AbortSignal): Promise<void> {
  return new Promise((resolve, reject) => {
    signal.throwIfAborted()
    const abort = (): void => {
      clearTimeout(timer)
      reject(signal.reason as Error)
    }
    const timer = setTimeout(() => {
      signal.removeEventListener('abort', abort)
      resolve()
    }, ms)
    signal.addEventListener('abort', abort, { once: true })
  })
}
