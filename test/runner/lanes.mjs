/**
 * Runs the suites without a lane first. Then the lanes run side by side, each with one suite at a time.
 *
 * @template {{ lane?: string }} Suite
 * @template Result
 * @param {readonly Suite[]} suites
 * @param {(suite: Suite) => Promise<Result>} run
 * @returns {Promise<Result[]>} The results, in the order of `suites`.
 */
export async function runInLanes(suites, run) {
  /** @type {Result[]} */
  const results = []
  /** @type {(lane: string | undefined) => Promise<void>} */
  const runLane = async (lane) => {
    for (const [index, suite] of suites.entries()) if (suite.lane === lane) results[index] = await run(suite)
  }
  await runLane(undefined)
  await Promise.all([...new Set(suites.flatMap(({ lane }) => lane ?? []))].map(runLane))
  return results
}
