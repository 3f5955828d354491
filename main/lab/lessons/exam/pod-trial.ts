import type { ExamPoint } from '../../../../preload/contract/exam.ts'
import { isSystemNamespace } from '../../../api/machinery/system-namespace.ts'
import type { Lesson, Step } from '../format/lesson.ts'
import { literal, prose } from '../../../text/marked-text.ts'
import { foundLengthMax } from '../runner/check-lines.ts'
import type { LessonRunner } from '../runner/runner.ts'
import { gradeTask, type Grade } from './grade.ts'

/** Virtual seconds before each attempt of the check. A point is lost only if it fails every time. */
const waitSeconds = [2, 20, 40, 60]
const readyFields: ReadonlyMap<string, string> = new Map([
  ['ReplicaSet', 'readyReplicas'],
  ['StatefulSet', 'readyReplicas'],
  ['DaemonSet', 'numberReady'],
])
const columns = [
  '.metadata.namespace',
  '.metadata.ownerReferences[0].kind',
  '.metadata.ownerReferences[0].name',
  '.metadata.name',
  '.status.conditions[?(@.type=="Ready")].status',
  '.metadata.deletionTimestamp',
  '.metadata.labels.controller-revision-hash',
]

interface Workload {
  readonly namespace: string
  /** `KIND/NAME`. */
  readonly owner: string
  readonly readyField: string
  /** The ready ones. */
  readonly pods: string[]
  readonly revisions: Set<string>
}

/** Only a full score is tried: a partial one already lacks the point that the trial could take. */
export function isFullScore({ checks, error }: Grade): boolean {
  return !error && checks.length > 0 && checks.every(({ passed }) => passed)
}

/**
 * Replaces the pods in a cluster that is no longer needed, and returns a point that does not come back. Guards do not
 * count, since many of them ask for the original pods.
 */
export async function pointLostWithPods(
  runner: LessonRunner,
  verify: string,
  mayChange: readonly string[] = [],
): Promise<ExamPoint | undefined> {
  const workloads = (await listWorkloads(runner)).filter((workload) => matters(workload, mayChange))
  if (workloads.length === 0) return undefined
  for (const workload of workloads) await replacePods(runner, workload)
  let lost: readonly ExamPoint[] | undefined
  for (const seconds of waitSeconds) {
    await runner.skip(seconds)
    const { checks } = await runner.verify(verify, true, seconds === waitSeconds.at(-1))
    const failing = checks.filter(({ passed, guard }) => !passed && !guard)
    const earlier = lost ?? failing
    lost = failing.filter(({ text }) => earlier.some((line) => line.text === text))
    if (lost.length === 0) break
  }
  return lost?.[0]
}

/**
 * The control for a lost point, in a new cluster. Some tasks ask about particular pods, such as their names or logs, and
 * then no answer can outlast them.
 */
export async function solutionOutlastsPods(runner: LessonRunner, lesson: Lesson): Promise<boolean> {
  const [step]: readonly (Step | undefined)[] = lesson.steps
  if (!step?.verify || !step.solution) return false
  await runner.install(lesson)
  for (const page of [lesson.intro, step]) if ((await runner.setUp(page)).error) return false
  await runner.script(step.solution)
  return (
    isFullScore(await gradeTask(runner, step.verify)) &&
    !(await pointLostWithPods(runner, step.verify, lesson.mayChange))
  )
}

export function brokenGuardFor({ text, found = '', marked }: ExamPoint): ExamPoint {
  const observed = marked ?? literal(found)
  const sentence = `With new pods, “${text}” fails. ${found}`.trim()
  return {
    text: 'The answer holds once its pods are replaced',
    passed: false,
    guard: true,
    found: sentence.length > foundLengthMax ? `${sentence.slice(0, foundLengthMax - 1)}…` : sentence,
    marked: prose`With new pods, “${literal(text)}” fails.${observed && prose` ${observed}`}`,
  }
}

/** The cluster's own pods matter only in a task about them. An update that is held half way is about particular pods. */
function matters({ namespace, revisions }: Workload, mayChange: readonly string[]): boolean {
  return revisions.size === 1 && (!isSystemNamespace(namespace) || mayChange.some((entry) => entry.includes(namespace)))
}

/** Goes one pod at a time, so that each new pod finds the room that the old one left. */
async function replacePods(runner: LessonRunner, { namespace, owner, readyField, pods }: Workload): Promise<void> {
  await runner.script(`for pod in ${pods.join(' ')}; do
    kubectl -n ${namespace} delete pod $pod --grace-period=5 --timeout=30s
    [ -z "$stuck" ] && sleep 1 &&
      kubectl -n ${namespace} wait ${owner} --for='jsonpath={.status.${readyField}}=${pods.length}' --timeout=120s || stuck=1
  done`)
}

async function listWorkloads(runner: LessonRunner): Promise<Workload[]> {
  const { output } = await runner.script(
    `kubectl get pods -A --no-headers --request-timeout=5s -o 'custom-columns=:${columns.join(',:')}'`,
  )
  const workloads = new Map<string, Workload>()
  for (const line of output.split('\n')) {
    const [namespace = '', kind = '', name, pod = '', ready, deletedAt, revision = ''] = line.trim().split(/\s+/)
    const readyField = readyFields.get(kind)
    if (!readyField || ready !== 'True' || deletedAt !== '<none>') continue
    // An owner reference can hold any text, and this goes into a script.
    if (!/^[a-z\d.-]+$/.test(`${namespace}${name}${pod}`)) continue
    const owner = `${kind}/${name}`
    const key = `${namespace}/${owner}`
    const workload = workloads.get(key) ?? { namespace, owner, readyField, pods: [], revisions: new Set() }
    workloads.set(key, workload)
    workload.pods.push(pod)
    workload.revisions.add(revision)
  }
  return [...workloads.values()]
}
