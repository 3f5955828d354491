import type { Cluster } from '../../../../main/cluster/cluster.ts'
import { haSpec, standardSpec, type ClusterSpec } from '../../../../main/cluster/spec/spec.ts'
import { withHeadlessCluster } from '../../../../main/cluster/console/headless-cluster.node.ts'
import type { RunCommand } from '../../../../main/cluster/console/run-command.ts'
import type { Story } from '../../../../preload/contract/story.ts'
import { storyOf } from '../../support/history.ts'
import { perform, userRunner, waitIn, type Act } from '../runs.ts'
import { generated } from './generated.ts'
import { GroundTruth } from './ground-truth.ts'
import { compare, type Comparison, type Period } from './omissions.ts'

/** Long enough for a lost node to be noticed, and for a rollout with pulls. */
const settleMs = 100_000
const sampleGapMs = 25_000

interface Lab {
  readonly cluster: Cluster
  readonly asUser: RunCommand
}

interface Trial {
  readonly name: string
  /** Runs in both labs. */
  prepare?(lab: Lab): Promise<void>
  readonly act: ((lab: Lab) => Promise<unknown>) | undefined
}

export interface Result extends Comparison {
  readonly name: string
  readonly main: Observed
  readonly twin: Period
}

export type Observed = Period & { readonly stories: readonly Story[] }

/** Watches an act until it has settled. A twin gets the other lab's period instead, and waits as long. */
export async function observePeriod(
  cluster: Cluster,
  truth: GroundTruth,
  act: (() => Promise<unknown>) | Period | undefined,
): Promise<Observed> {
  const { kernel, observer } = cluster
  const [from, before] = [kernel.now(), truth.facts()]
  if (typeof act === 'function') await act().then(() => waitIn(cluster, settleMs))
  else if (act) await waitIn(cluster, act.until - act.from - sampleGapMs)
  const first = truth.facts()
  await waitIn(cluster, sampleGapMs)
  const stories = observer.history.commands
    .list()
    .filter(({ startedAt, origin }) => startedAt >= from && origin !== 'cluster')
    .map(({ id }) => storyOf({ cluster }, { type: 'command', id }))
  return { from, until: kernel.now(), api: truth.api, before, after: [first, truth.facts()], stories }
}

export function resultOf(name: string, main: Observed, twin: Period): Result {
  return { name, main, twin, ...compare(main.stories, main, twin) }
}

/** Runs the trials in turn. With `twin`, it stops at that one, and waits as long as its act took in the other lab. */
function observe(
  spec: ClusterSpec,
  trials: readonly Trial[],
  twin?: { index: number; period: Period },
): Promise<Observed[]> {
  let cluster!: Cluster
  let truth!: GroundTruth
  const work = async (): Promise<Observed[]> => {
    const lab = { cluster, asUser: userRunner(cluster) }
    const periods: Observed[] = []
    await waitIn(cluster, 60_000)
    for (const [index, trial] of trials.slice(0, twin && twin.index + 1).entries()) {
      await trial.prepare?.(lab)
      await waitIn(cluster, trial.prepare ? 30_000 : 0)
      const act = index === twin?.index ? twin.period : trial.act?.bind(undefined, lab)
      periods.push(await observePeriod(cluster, truth, act))
    }
    return periods
  }
  return withHeadlessCluster(spec, work, undefined, (each) => void (truth = new GroundTruth((cluster = each))))
}

export async function experiment(spec: ClusterSpec, trials: readonly Trial[]): Promise<Result[]> {
  const periods = await observe(spec, trials)
  const results: Result[] = []
  for (const [index, period] of periods.entries()) {
    if (!trials[index]!.act) continue
    const twin = (await observe(spec, trials, { index, period })).at(-1)!
    results.push(resultOf(trials[index]!.name, period, twin))
  }
  return results
}

/** A command that fails is an act too. */
export function trialsOf(setup: string, acts: readonly Act[]): Trial[] {
  const prepare = ({ cluster, asUser }: Lab): Promise<void> => perform(cluster, asUser, [setup])
  const trials = acts.map((act): Trial => ({
    name: 'type' in act ? JSON.stringify(act) : act[0].slice(0, 120),
    act: ({ cluster, asUser }) => perform(cluster, asUser, 'type' in act ? act : [`${act[0]} || true`, act[1]]),
  }))
  return [{ name: 'setup', prepare, act: undefined }, ...trials]
}

/** `count` seeded commands and faults, on a busy cluster that has broken workloads. */
export function experimentOnSeed(seed: number, count: number): Promise<Result[]> {
  const { isHighlyAvailable, setup, acts } = generated(seed, count)
  return experiment((isHighlyAvailable ? haSpec : standardSpec)('test', seed, 3), trialsOf(setup, acts))
}
