import type { BisectCalls } from '../experiments/bisect/bridge.ts'
import type { Cluster } from '../cluster/cluster.ts'
import type { ProblemsBridge } from '../explain/problems/problem-list.ts'

const bisectNames = [
  'bisect.symptom',
  'bisect.start',
  'bisect.read',
  'bisect.undo',
  'bisect.restart',
  'bisect.describe',
] as const

/** Adds `ProblemsBridge`, `BisectBridge` and `StoriesBridge`. Each loads on first use. */
export function withProblemsCall<T extends { readonly calls: object }>(cluster: Cluster, services: T): T {
  const list = async (request: Parameters<ProblemsBridge['call']>[1]): ReturnType<ProblemsBridge['call']> =>
    (await import('../cluster/lab-problems.ts')).listProblems(cluster, request)
  const bisect = (name: keyof BisectCalls) => async (request: never) =>
    (await import('../experiments/bisect/calls.ts')).bisectCalls(cluster)[name](request)
  const stories = () => import('../cluster/lab-stories.ts')
  const calls = {
    'stories.list': async () => (await stories()).listStories(cluster),
    'stories.markdown': async ({ id, labFolder }: { id?: string; labFolder: string }) =>
      (await stories()).storyMarkdown(cluster, id, labFolder),
    'problems.list': list,
    ...Object.fromEntries(bisectNames.map((name) => [name, bisect(name)])),
  }
  return { ...services, calls: { ...services.calls, ...calls } }
}
