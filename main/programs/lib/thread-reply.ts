import type { ProcessContext } from '../../node/runtime/processes/program.ts'

/** Wall time for which the lab waits, so that the timing of ordinary requests does not depend on the host. */
const holdMs = 200
/** Later it waits only briefly at each poll, which keeps an unpaced clock from racing ahead. */
const pollHoldMs = 5
const pollMs = 50
const subject = 'the duration of a PostgreSQL statement or a jq filter'

/** Waits at least `minimumMs` of virtual time for a host thread. A long computation runs beside the lab. */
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
  // A replay gets here when the original did, which may be before its own thread has answered.
  kernel.hold(done)
  await done
  context.chargeMeasured(kernel.readings.take(subject, () => Math.min(wallMs, holdMs)))
  await context.work(0)
  return reply
}
