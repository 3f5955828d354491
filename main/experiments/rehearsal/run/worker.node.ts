import { parentPort } from 'node:worker_threads'
import type { RehearsalRun } from '../../../../preload/contract/rehearsal.ts'
import { useNativeCrypto } from '../../../api/machinery/x509/native-crypto.node.ts'
import type { WorkerAnswer } from '../report/run-result.ts'
import { performHeadless } from './headless.node.ts'

/** The thread of a pool process. It performs one run at a time. */
const port = parentPort!
const post = (answer: WorkerAnswer): void => port.postMessage(answer)

useNativeCrypto()

/** The loader saves this thread's bytecode once this resolves. */
export const started = new Promise<void>((resolve) =>
  port.on('message', (run: RehearsalRun) => {
    void performHeadless(run)
      .then(
        (result) => post({ result }),
        (error: unknown) => post({ failure: error instanceof Error ? error.message : String(error) }),
      )
      .then(resolve)
  }),
)
