import type { HttpRequest, HttpResponse, HttpTransport } from './http.ts'

/** Tells `onEnd` how each request ended, without a response if none came. Streams are not observed. */
export function observedTransport(
  transport: HttpTransport,
  onEnd: (request: HttpRequest, response: HttpResponse | undefined) => void,
): HttpTransport {
  return {
    request(request, options) {
      const pending = transport.request(request, options)
      // The caller gets the same promise, so that observing does not change when it continues.
      pending.then(
        (response) => onEnd(request, response),
        () => onEnd(request, undefined),
      )
      return pending
    },
    stream: (request, options) => transport.stream(request, options),
  }
}
