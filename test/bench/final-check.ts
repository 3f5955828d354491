/** Compares the last check of an exam task and of a lesson with a start, and what a branch would add to a lesson's. */
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { standardSpec } from '../../main/cluster/spec/spec.ts'
import { branchLab, currentMoment } from '../../main/lab/branches/branch.ts'
import { lessonLab, runnerOf } from '../../main/lab/lessons/attempts/lesson-lab.ts'
import { examPool, planExam, type PlannedTask } from '../../main/lab/lessons/exam/plan.ts'
import { isFullScore } from '../../main/lab/lessons/exam/pod-trial.ts'
import { newTaskState } from '../../main/lab/lessons/exam/store.ts'
import { TaskLab } from '../../main/lab/lessons/exam/task-lab.ts'
import { builtInLesson } from '../../main/lab/lessons/format/catalogue.ts'
import { Lab, type LabOptions } from '../../main/lab/lifecycle/lab.ts'
import { median } from './median.ts'

const [minutes = 5, taskCount = 16, seed = 1] = process.argv.slice(2).map(Number)
/** As in the lesson panel. */
const checkEverySeconds = 2
const home = mkdtempSync(join(tmpdir(), 'orrery-bench-'))
const options: LabOptions = {
  ...{ name: 'bench', spec: standardSpec('bench', 1, 2), home, product: process.cwd(), port: 0, speed: 1 },
  ...{ ephemeral: true, host: 'server', launchedAt: 0 },
}

async function timed<T>(work: () => Promise<T>): Promise<[ms: number, result: T]> {
  const startedAt = performance.now()
  const result = await work()
  return [performance.now() - startedAt, result]
}

async function startMs(): Promise<number> {
  const lab = new Lab({ ...options, launchedAt: Date.now() })
  const [ms] = await timed(() => lab.start())
  await lab.dispose()
  return ms
}

async function lessonMs(): Promise<{ check: number; branch: number }> {
  const lesson = builtInLesson('repairs/service-selector')
  const [step] = lesson.steps
  if (!step?.verify || !step.solution) throw new Error(`${lesson.id} has no check`)
  const { verify } = step
  const lab = lessonLab(lesson, options)
  try {
    await lab.start()
    const runner = runnerOf(lab)
    await runner.install(lesson)
    for (const page of [lesson.intro, step]) await runner.setUp(page)
    for (let seconds = 0; seconds < minutes * 60; seconds += checkEverySeconds) {
      await runner.verify(verify)
      await runner.skip(checkEverySeconds)
    }
    await runner.script(step.solution)
    await runner.skip(20)
    const [check, { passed }] = await timed(() => runner.verify(verify))
    if (!passed) throw new Error(`${lesson.id} fails after its solution`)
    const [branch, copy] = await timed(async () => branchLab(lab, await currentMoment(lab)))
    await copy.dispose()
    return { check, branch }
  } finally {
    await lab.dispose()
  }
}

async function trialMs(task: PlannedTask, isStopped: boolean): Promise<number> {
  const state = newTaskState()
  const host = { options, dispose: (lab: Lab) => lab.dispose(), save() {}, closed: new AbortController().signal }
  const taskLab = new TaskLab(task, state, mkdtempSync(join(home, 'task-')), host)
  try {
    await taskLab.load()
    state.worked = true
    await taskLab.runner.script(task.solution)
    await taskLab.grade()
    if (isStopped) await taskLab.unload()
    const [ms, grade] = await timed(() => taskLab.withNewPods(state.grade ?? { checks: [] }))
    if (!isFullScore(grade)) throw new Error(`${task.id} loses a point after its solution`)
    return ms
  } finally {
    await taskLab.close()
  }
}

try {
  const starts = [await startMs()]
  const { check, branch } = await lessonMs()
  const { tasks } = planExam({ curriculum: 'cka', length: 'full', seed }, examPool())
  const trials: { id: string; isStopped: boolean; ms: number }[] = []
  for (const [index, task] of tasks.slice(0, taskCount).entries()) {
    // At the end of a full exam, half of the clusters have been stopped.
    const isStopped = index % 2 === 1
    trials.push({ id: task.id, isStopped, ms: await trialMs(task, isStopped) })
    starts.push(await startMs())
  }
  const start = median(starts)
  const figure = (ms: number): string => `${ms.toFixed(0)} ms (${(ms / start).toFixed(2)}×)`
  console.log(`start: ${start.toFixed(0)} ms`)
  console.log(`a lesson's final check: ${figure(check)}`)
  console.log(`a branch of that lesson, after ${minutes} minutes of live checks: ${figure(branch)}`)
  for (const stopped of [false, true]) {
    const own = trials.filter(({ isStopped }) => isStopped === stopped).sort((a, b) => b.ms - a.ms)
    const [worst] = own
    if (!worst) continue
    const figures = `median ${figure(median(own.map(({ ms }) => ms)))}, worst ${figure(worst.ms)} in ${worst.id}`
    console.log(`an exam task with new pods, cluster ${stopped ? 'stopped' : 'in memory'} (${own.length}): ${figures}`)
  }
} finally {
  rmSync(home, { recursive: true, force: true })
}
