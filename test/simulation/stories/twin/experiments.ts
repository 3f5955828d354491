import type { Cluster } from '../../../../main/cluster/cluster.ts'
import { haSpec, standardSpec, type ClusterSpec } from '../../../../main/cluster/spec/spec.ts'
import { withHeadlessCluster } from '../../../../main/cluster/console/headless-cluster.node.ts'
import type { RunCommand } from '../../../../main/cluster/console/run-command.ts'
import { builtInLesson } from '../../../../main/lab/lessons/format/catalogue.ts'
import { LessonRunner } from '../../../../main/lab/lessons/runner/runner.ts'
import { testedVariants } from '../../../../main/lab/lessons/tester/tested-variants.ts'
import type { Story } from '../../../../preload/contract/story.ts'
import { storyOf } from '../../support/history.ts'
import { perform, userRunner, type Act } from '../runs.ts'
import { generated } from './generated.ts'
import { GroundTruth } from './ground-truth.ts'
import { compare, type Comparison, type Period } from './omissions.ts'

/** Long enough for a lost node to be noticed, and for a rollout with pulls. */
const settleMs = 100_000
const sampleGapMs = 25_000

interface Lab {
  readonly cluster: Cluster
  /** Its commands are not traced. */
  readonly lessons: LessonRunner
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

type Observed = Period & { readonly stories: readonly Story[] }

/** Runs the trials in turn. With `twin`, it stops at that one, and waits as long as its act took in the other lab. */
function observe(
  spec: ClusterSpec,
  trials: readonly Trial[],
  twin?: { index: number; period: Period },
): Promise<Observed[]> {
  let cluster!: Cluster
  let truth!: GroundTruth
  const work: Parameters<typeof withHeadlessCluster<Observed[]>>[1] = async (run, score) => {
    const { kernel, observer } = cluster
    const wait = (ms: number): Promise<void> => new Promise((resolve) => kernel.schedule(ms, resolve, 0))
    const lab = { cluster, lessons: new LessonRunner(run, score), asUser: userRunner(cluster) }
    const periods: Observed[] = []
    await wait(60_000)
    for (const [index, trial] of trials.slice(0, twin && twin.index + 1).entries()) {
      await trial.prepare?.(lab)
      await wait(trial.prepare ? 30_000 : 0)
      const [from, before] = [kernel.now(), truth.facts()]
      if (index === twin?.index) await wait(twin.period.until - twin.period.from - sampleGapMs)
      else if (trial.act) await trial.act(lab).then(() => wait(settleMs))
      const first = truth.facts()
      await wait(sampleGapMs)
      const commands = observer.history.commands
        .list()
        .filter(({ startedAt, origin }) => startedAt >= from && origin !== 'cluster')
      const stories = twin ? [] : commands.map(({ id }) => storyOf({ cluster }, { type: 'command', id }))
      periods.push({ from, until: kernel.now(), api: truth.api, before, after: [first, truth.facts()], stories })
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
    results.push({ name: trials[index]!.name, main: period, twin, ...compare(period.stories, period, twin) })
  }
  return results
}

/** Each solution of a lesson, against a twin in which the learner does nothing. */
export function experimentOnLesson(id: string): Promise<Result[]> {
  const lesson = testedVariants(builtInLesson(id)).full[0]!
  const trials = [lesson.intro, ...lesson.steps].map((step, index): Trial => {
    const { solution } = step ?? {}
    return {
      name: `${id} step ${index}`,
      async prepare({ lessons }) {
        if (index === 0) await lessons.install(lesson)
        const { error } = await lessons.setUp(step)
        if (error) throw new Error(error)
      },
      act: solution ? ({ asUser }) => new LessonRunner(asUser).script(solution) : undefined,
    }
  })
  return experiment(lesson.spec, trials)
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
