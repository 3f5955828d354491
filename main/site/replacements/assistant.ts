/** No assistant can reach the site, so its workers leave out the tools and keep no commands' output. */
import { missingOn } from '../../../preload/contract/hosts.ts'
import type * as thread from '../../experiments/assistant/service.node.ts'
import type * as lab from '../../lab/assistant/services.ts'

function refuse(): never {
  throw new Error(missingOn('site', 'assistant'))
}

export const assistantService: typeof thread.assistantService = () => refuse

export const assistantServices: typeof lab.assistantServices = () => ({
  calls: { 'assistant.configuration': refuse, 'assistant.reply': refuse },
  streams: { 'assistant.state': () => () => {}, 'assistant.requests': () => () => {} },
  answer: refuse,
  close: () => Promise.resolve(),
})
