import { join } from 'node:path'
import { Worker } from 'node:worker_threads'
import { fileLimits } from '../../../preload/contract/files.ts'
import { limitWork } from '../host/work-limit.ts'
import { refused, type FileContents, type ReadRequest } from './contents.ts'

/** Reads in a thread, so that a huge file or an endless template cannot freeze or crash the app. */
export function readInThread(product: string, request: ReadRequest, signal: AbortSignal): Promise<FileContents> {
  const worker = new Worker(join(product, 'out', 'main', 'file-reader.cjs'), {
    workerData: request,
    resourceLimits: { maxOldGenerationSizeMb: fileLimits.heapMiB },
  })
  let cancelLimit: () => void
  return new Promise<FileContents>((resolve) => {
    const fail = (reason: string): void => resolve(refused(reason))
    cancelLimit = limitWork(fileLimits.readMs, () =>
      fail(`Reading it takes more than ${fileLimits.readMs / 1_000} seconds`),
    )
    signal.addEventListener('abort', () => fail('It was closed'))
    worker.once('message', resolve)
    worker.on('error', ({ code, message }: NodeJS.ErrnoException) =>
      fail(
        code === 'ERR_WORKER_OUT_OF_MEMORY'
          ? `Reading it takes more than ${fileLimits.heapMiB} MiB of memory`
          : message,
      ),
    )
  }).finally(() => {
    cancelLimit()
    void worker.terminate()
  })
}
