import { applicationOf } from '../../main/explain/application/build.ts'
import { Checker } from '../../main/explain/problems/worker/checker.ts'
import { FakeWorker } from './fake-worker.ts'

export const startModel = (): FakeWorker => new FakeWorker(new Checker(() => 0, applicationOf))
