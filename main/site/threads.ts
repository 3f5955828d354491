import type { ThreadOptions, ToReplay, ToThread } from '../cluster-thread/thread.ts'
import type { ReadRequest } from '../lab/files/contents.ts'
import { productFolder } from './folders.ts'

/** The files and folders that a thread may read once it has this message. It gets a copy, which is kept up to date. */
export function pathsUsedBy(thread: string, message: unknown): readonly string[] {
  if (message === undefined) return []
  if (thread === 'file-reader') {
    const { source } = message as ReadRequest
    return [productFolder, ...('paths' in source ? [...source.paths, ...(source.allowed ?? [])] : [])]
  }
  const options = message as ThreadOptions | ToReplay | ToThread
  if (thread !== 'worker' || 'type' in options) return []
  const recording = Object.values(options.branch?.plan.files ?? {}).map(({ path }) => path)
  return [options.folder, recording].flat()
}
