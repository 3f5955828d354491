/** The entry of the thread that `reader-thread.ts` starts. */
import { parentPort, workerData } from 'node:worker_threads'
import type { ReadRequest } from './contents.ts'
import { readFiles } from './read.ts'

void readFiles(workerData as ReadRequest).then((contents) => parentPort!.postMessage(contents))
