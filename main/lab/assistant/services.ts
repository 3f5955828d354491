import type { AssistantCalls, AssistantStreams } from '../../../preload/contract/assistant.ts'
import type { LabServices } from '../../../preload/contract/services.ts'
import { AssistantActivity } from './activity.ts'
import type { Assistant, AssistantHost } from './assistant.ts'
import { assistantConfiguration } from './configuration.ts'

export interface AssistantServices extends Pick<Assistant, 'answer' | 'close'> {
  readonly calls: Pick<LabServices['calls'], keyof AssistantCalls>
  readonly streams: Pick<LabServices['streams'], keyof AssistantStreams>
}

/** The tools load with an assistant's first request. */
export function assistantServices(host: AssistantHost): AssistantServices {
  const activity = new AssistantActivity()
  let assistant: Promise<Assistant> | undefined
  return {
    calls: {
      'assistant.configuration': () => assistantConfiguration(host.current.own),
      'assistant.reply': ({ id, reply }) => (activity.reply(id, reply), null),
    },
    streams: {
      'assistant.state': (_, emit) => activity.listen(emit),
      'assistant.requests': (_, emit) => activity.addWindow(emit),
    },
    async answer(request, gone) {
      assistant ??= import('./assistant.ts').then(({ Assistant }) => new Assistant(host, activity))
      return (await assistant).answer(request, gone)
    },
    close: async () => (await assistant)?.close(),
  }
}
