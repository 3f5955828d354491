import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { Cluster } from '../../../../main/cluster/cluster.ts'
import { withHeadlessCluster } from '../../../../main/cluster/console/headless-cluster.node.ts'
import { captureLab } from '../../../../main/cluster/console/lab-capture.ts'
import type { Random } from '../../../../main/kernel/random.ts'
import { makeExercise, type MakeRequest } from '../../../../main/lab/exercises/make.ts'
import { packExercise } from '../../../../main/lab/exercises/pack.ts'
import { Upload } from '../../../../main/lab/files/upload.ts'
import { readZip } from '../../../../main/lab/files/zip.ts'
import type { Lesson } from '../../../../main/lab/lessons/format/lesson.ts'
import { loadLesson } from '../../../../main/lab/lessons/format/load.ts'
import { LessonRunner } from '../../../../main/lab/lessons/runner/runner.ts'
import { testLesson } from '../../../../main/lab/lessons/tester/tester.ts'
import { isClient, isInfrastructure, type Application } from '../../diagnosis/mutants/application.ts'
import { breakage } from '../../diagnosis/mutants/ground-truth.ts'
import { mutableObjects, mutate, mutateFile, type Mutant } from '../../diagnosis/mutants/mutation.ts'
import { TrialLab } from '../../diagnosis/mutants/trial-lab.ts'
import { applyCommand, exposeCommands, faultCommand, onMachine } from '../../diagnosis/mutants/user-changes.ts'
import { deletion, otherEndRepair, recreatingRepair, teacherRepair, type Fault } from './repairs.ts'

export interface Verdict {
  readonly label: string
  /** Undefined if the exercise meets every aim. */
  readonly failure: string | undefined
  readonly details: readonly string[]
}

type Lab = Pick<TrialLab, 'cluster' | 'shell'>

/** Undefined if the mutant breaks nothing, or the teacher cannot repair it. `tried` gets its label. */
export async function judgeMutant(
  application: Application,
  random: Random,
  tried: Set<string>,
): Promise<Verdict | undefined> {
  const taught = await breakAndRepair(application, random, tried)
  if (!taught) return undefined
  const { fault, request } = taught
  const label = `${application.name}: ${fault.mutant.label}`
  const folder = mkdtempSync(join(tmpdir(), 'orrery-exercise-'))
  const details: string[] = []
  try {
    const made = await makeExercise({ ...request, folder })
    const { omissions } = 'message' in made ? made : made.proposal
    details.push(...omissions.map(({ subject, reason }) => `omitted: ${subject}: ${reason}`))
    if ('message' in made) return { label, failure: made.message, details }
    const { draft, proposal } = made
    const checks = proposal.checks.flatMap(({ isRecommended }, index) => (isRecommended ? index : []))
    details.push(...checks.map((index) => `check: ${proposal.checks[index]?.text}`))
    if (proposal.rewritten) details.push(`rewritten: ${proposal.rewritten}`)
    const file = join(folder, 'exercise.orrery-lesson')
    writeFileSync(file, packExercise(draft, { title: proposal.title, task: '', checks, withSolution: true }))
    const upload = await Upload.of(readZip(file))
    const lesson = loadLesson(upload.finish()[0]!)
    upload.remove()
    // `makeExercise` has tested the start and the solution.
    const step = {
      ...lesson.steps[0]!,
      alternative: recreatingRepair(fault),
      wrong: [{ file: 'deletion', script: deletion(fault) }],
    }
    for (const only of ['alternative', 'wrong'] as const) await testLesson({ ...lesson, steps: [step] }, { only })
    if (await acceptsOtherEnd(lesson, fault)) details.push('accepted a repair at the other end')
    return { label, failure: undefined, details }
  } catch (error) {
    return { label, failure: (error as Error).message, details }
  } finally {
    rmSync(folder, { recursive: true })
  }
}

async function breakAndRepair(
  application: Application,
  random: Random,
  tried: Set<string>,
): Promise<{ fault: Fault; request: Omit<MakeRequest, 'folder'> } | undefined> {
  const copy = { application, namespace: application.namespace ?? 'shop' }
  const lab = new TrialLab(1, false, isInfrastructure(application) ? 1 : 2)
  const settle = async <T>(work: () => Promise<T>): Promise<T> => (await lab.each([0], work))[0] as T
  const run = (script: string) => settle(() => lab.shell(script))
  const works = async (limitSeconds: number): Promise<boolean> => {
    for (let waited = 0; waited < limitSeconds; waited += 20) {
      await lab.wait(20_000)
      if (!(await settle(() => breakage(lab, copy.namespace, application)))) return true
    }
    return false
  }
  try {
    await lab.boot()
    const isOwn = ({ metadata }: Application['objects'][number]): boolean =>
      metadata.namespace === application.namespace
    const [providers, own] = [false, true].map((wanted) => application.objects.filter((each) => isOwn(each) === wanted))
    await run(`kubectl create namespace ${copy.namespace}; sleep 2\n${application.setup ?? ''}`)
    if (providers?.length) await run(`${applyCommand(copy, providers)}\nsleep 10`)
    await run(
      applyCommand(
        copy,
        own!.toSorted((a, b) => Number(isClient(b)) - Number(isClient(a))),
      ),
    )
    if (!(await works(240))) throw new Error(`${application.name} does not work before any mutation`)

    const file = application.files.length > 0 ? random.pick(application.files) : undefined
    const original = file ? (await run(onMachine(file, `cat ${file.metadata.name}`))).output : ''
    let mutant: Mutant | undefined
    for (let draws = 0; !mutant && draws < 100; draws++) {
      const drawn = file ? mutateFile(file, original, random) : mutate(mutableObjects(application, false), random)
      const isNew = !tried.has(drawn.label) && tried.add(drawn.label)
      if (isNew && (await run(faultCommand(copy, drawn))).exitCode === 0) mutant = drawn
    }
    if (!mutant) return undefined
    await run(['sleep 1', ...exposeCommands(copy, mutant.sound, false)].join('\n'))
    await lab.wait(100_000)
    if (await works(20)) return undefined

    const start = captureLab(lab.cluster)
    const certificate = (await run('base64 -w0 /tmp/tls.crt || true')).output
    const fault = { ...copy, mutant, original, certificate }
    const commands = []
    for (const text of teacherRepair(fault))
      if ((await run(text)).exitCode === 0) commands.push({ text, machine: 'controlplane' })
    if (!(await works(360)))
      return void console.log(`not repaired by the teacher: ${application.name}: ${mutant.label}`)
    return { fault, request: { id: 'mutant', start, end: captureLab(lab.cluster), commands } }
  } finally {
    await lab.close()
  }
}

/** False if the fault has no other end, or changing that is no repair. Throws if the checks refuse such a repair. */
async function acceptsOtherEnd(lesson: Lesson, fault: Fault): Promise<boolean> {
  const script = otherEndRepair(fault)
  if (!script) return false
  let cluster: Cluster
  return withHeadlessCluster(
    lesson.spec,
    async (run) => {
      const runner = new LessonRunner(run)
      await runner.install(lesson)
      await runner.setUp(lesson.steps[0])
      await runner.script(`${script}\nsleep 200`)
      const lab: Lab = { cluster, shell: (text) => runner.script(text) }
      if (await breakage(lab as TrialLab, fault.namespace, fault.application)) return false
      const { passed, checks } = await runner.verify(lesson.steps[0]?.verify ?? 'false')
      if (passed) return true
      throw new Error(
        `fails after a repair at the other end\n${JSON.stringify(checks.filter((check) => !check.passed))}`,
      )
    },
    undefined,
    (booted) => (cluster = booted),
  )
}
