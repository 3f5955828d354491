/** Tells the lab whether a client could read its URL. Without a readable URL, there is no call that could fail. */
import type { GivenUrl } from '../../kernel/network/call-watcher.ts'
import type { ProcessContext } from '../../node/runtime/processes/program.ts'

export function reportUrl(context: ProcessContext, url: GivenUrl): void {
  context.stack.network.watcher?.readUrl({ stack: context.stack, origin: context }, url)
}

export function reportWebUrl(context: ProcessContext, program: string, text: string, isReadable: boolean): void {
  reportUrl(context, { program, text, schemes: ['http', 'https'], isReadable })
}
