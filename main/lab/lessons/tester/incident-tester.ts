import { referenceDelaySeconds } from '../../../../preload/contract/traffic.ts'
import type { StepTraffic } from '../format/lesson.ts'
import type { LessonRunner } from '../runner/runner.ts'

/** The loss depends on timings all over the simulation, so the stated one may be off by this much. */
const tolerance = { share: 0.25, requests: 10 }

/** Lets the incident run untouched for as long as the reference solution waits. */
export async function expectLoss(runner: LessonRunner, { hold }: StepTraffic, field: string): Promise<void> {
  await runner.skip(referenceDelaySeconds)
  const { lost, cleanSeconds } = (await runner.incident!.score())!
  if (lost === 0) throw new Error(`${field}.traffic: loses no request before the solution`)
  if (cleanSeconds === hold) throw new Error(`${field}.traffic: stops losing requests before the solution`)
}

/** Runs on after the check has passed. Returns a line for the transcript. */
export async function expectNoMoreLoss(
  runner: LessonRunner,
  { hold, reference }: StepTraffic,
  field: string,
  answer: 'solution' | 'alternative',
): Promise<string> {
  await runner.skip(hold)
  const { lost, requests, lostAfter } = (await runner.incident!.score())!
  if (lostAfter > 0) throw new Error(`${field}.traffic: loses ${lostAfter} requests after the ${answer} has passed`)
  const allowed = Math.max(lost * tolerance.share, tolerance.requests)
  if (answer === 'solution' && reference !== undefined && Math.abs(reference - lost) > allowed)
    throw new Error(`${field}.traffic.reference: is ${reference}, but the solution loses ${lost} requests`)
  return `# ${field}: the ${answer} lost ${lost} of ${requests} requests, and none in the next ${hold} seconds`
}
