import { applicationOf } from '../../../main/explain/application/build.ts'
import { Checker } from '../../../main/explain/problems/worker/checker.ts'
import type { Update } from '../../../main/explain/problems/worker/messages.ts'

const checker = new Checker(() => performance.now(), applicationOf)
addEventListener('message', ({ data }: MessageEvent<Update>) => postMessage(checker.receive(data)))
