import { applicationOf } from '../../../main/application/build.ts'
import { Checker } from '../../../main/problems/worker/checker.ts'
import type { Update } from '../../../main/problems/worker/messages.ts'

const checker = new Checker(() => performance.now(), applicationOf)
addEventListener('message', ({ data }: MessageEvent<Update>) => postMessage(checker.receive(data)))
