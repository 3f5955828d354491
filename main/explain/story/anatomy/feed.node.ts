import type { AnatomyQuery, CommandAnatomy } from '../../../../preload/contract/anatomy.ts'
import { listenCommand, maskFor, type MaskedHistory } from '../history-feed.ts'

/** The tools' declarations are large, so they load when the first command is explained. */
export function listenAnatomy(
  source: MaskedHistory,
  query: AnatomyQuery,
  emit: (anatomy: CommandAnatomy) => void,
  end: (error?: unknown) => void,
): () => void {
  let isStopped = false
  let stop: (() => void) | undefined
  import('./anatomy.ts')
    .then(({ anatomyOf }) => {
      const read = (): CommandAnatomy =>
        anatomyOf(source.history, query, maskFor(source, { type: 'command', id: query.commandId }))
      if (!isStopped) stop = listenCommand(source.history, read, emit)
    })
    .catch(end)
  return () => {
    isStopped = true
    stop?.()
  }
}
