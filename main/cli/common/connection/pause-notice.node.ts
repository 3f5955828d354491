import { isWrite } from '../../../api/machinery/is-write.ts'
import { pausedHeader, pausedWriteNotice } from '../../../api/machinery/paused-clock.ts'
import type { HttpTransport } from '../../../kernel/http.ts'

const slowWriteMs = 500

/** When a write is slow, checks whether the server is a paused lab, and if so prints a notice. */
export function withPauseNotice(transport: HttpTransport, print: (text: string) => void): HttpTransport {
  return {
    stream: (request, options) => transport.stream(request, options),
    request(request, options) {
      const response = transport.request(request, options)
      if (!isWrite(request.method, request.path)) return response
      let waiting = true
      const check = async (): Promise<void> => {
        const { headers } = await transport.request({ method: 'GET', path: '/version', headers: {} })
        if (waiting && headers[pausedHeader]) print(pausedWriteNotice)
      }
      // Ignore a failed check: the write itself will report any connection error.
      const timer = setTimeout(() => void check().catch(() => {}), slowWriteMs)
      return response.finally(() => {
        waiting = false
        clearTimeout(timer)
      })
    },
  }
}
