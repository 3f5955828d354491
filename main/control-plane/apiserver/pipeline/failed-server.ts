import { FlagError } from '../../../api/machinery/flags/parse.ts'
import type { Process } from '../../../kernel/machine.ts'
import type { ApiServer } from '../server.ts'

/** The delay before a misconfigured server exits. */
const exitDelayMs = 120

/** A server that logs its startup error and exits without listening. */
export function failedServer(process: Process, error: Error, print: ((text: string) => void) | undefined): ApiServer {
  process.clock.after(exitDelayMs, () => {
    if (print && error instanceof FlagError) print(`Error: ${error.message}\n`)
    else process.journal.error('command failed', { err: error.message })
    process.scope.close()
  })
  return {
    handler: (exchange) => exchange.respond({ status: 503, headers: {} }),
    ready: new Promise(() => undefined),
    customResources: undefined,
    stop: () => process.scope.close(),
  }
}
