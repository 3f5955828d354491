import type { ProcessContext } from '../../node/runtime/processes/program.ts'

/**
 * The simulation pauses for up to this much wall-clock time, so that the timing of ordinary requests does not depend on
 * the host's speed.
 */
const holdMs = 200
/** After `holdMs`, each poll pauses the simulation only this long, which keeps an unpaced clock from racing ahead. */
const pollHoldMs = 5
const pollMs = 50
const subject = 'the duration of a PostgreSQL statement or a jq filter'

/**
 * Waits for a worker thread's reply, for at least `minimumMs` of virtual time. The simulation keeps running during a
 * long computation.
 */
export async function threadReply<T>(context: ProcessContext, reply: Promise<T>, minimumMs: number): Promise<T> {
  const { kernel } = context.stack.network
  let settled = false
  let wallMs = 0
  const elapsedMs = kernel.stopwatch()
  const done = Promise.allSettled([reply]).then(() => {
    settled = true
    wallMs = elapsedMs()
  })
  kernel.holdAtMost(done, holdMs)
  await context.sleep(minimumMs)
  while (!kernel.readings.take(subject, () => settled, true)) {
    kernel.holdAtMost(done, pollHoldMs)
    await context.work(pollMs, pollHoldMs)
  }
  // A replay reaches this point at the recorded time, possibly before its thread has replied, so pause until it does.
  kernel.hold(done)
  await done
  context.chargeMeasured(kernel.readings.take(subject, () => Math.min(wallMs, holdMs)))
  await context.work(0)
  return reply
}
