import { applicationOf } from '../../../main/application/build.ts'
import { Checker } from '../../../main/diagnosis/worker/checker.ts'
import type { Update } from '../../../main/diagnosis/worker/messages.ts'

const checker = new Checker(() => performance.now(), applicationOf)
addEventListener('message', ({ data }: MessageEvent<Update>) => postMessage(checker.receive(data)))
