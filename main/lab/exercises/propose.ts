import type { MakingStep } from '../../../preload/contract/exercise.ts'
import type { LabCapture } from '../../cluster/console/lab-capture.ts'
import type { LessonRunner } from '../lessons/runner/runner.ts'
import { callCandidates, parseCalls, type Calls } from './call-candidates.ts'
import { candidatesOf, isOwn, type Candidate } from './candidates.ts'
import type { Comparison } from './comparison.ts'
import { helperLines } from './lesson-files.ts'
import { idOf, subjectOf, writtenObjects } from './objects.ts'
import type { Repair } from './repair.ts'
import type { Start } from './start.ts'
import { isRolling, isWorking, keyOfWorkload } from './workloads.ts'

export interface Rehearsed {
  readonly comparison: Comparison
  readonly start: Start
  readonly repair: Repair
  /** Its cluster has been set up. */
  readonly runner: LessonRunner
  readonly capture: () => LabCapture
  readonly onStep: (step: MakingStep) => void
}

/** Virtual seconds before each sample. A repair gets longer than the longest restart back-off. */
const waits = { start: [0, 20, 70, 100], repair: [20, 30, 60, 100, 120], end: [60, 20] }
const guardsMax = 20

/** The candidates that hold now. */
export async function holding(runner: LessonRunner, candidates: readonly Candidate[]): Promise<Candidate[]> {
  if (candidates.length === 0) return []
  const lines = candidates.map(({ command }, index) => `if ${command} >/dev/null 2>&1; then echo ${index}; fi`)
  const { output } = await runner.script([...helperLines, ...lines].join('\n'))
  const indexes = new Set(output.split('\n'))
  return candidates.filter((_, index) => indexes.has(`${index}`))
}

/** Watches the start, repairs it, and watches again. Returns the checks and guards, and leaves the cluster repaired. */
export async function proposeChecks(rehearsed: Rehearsed): Promise<Candidate[]> {
  const { comparison, repair, runner, capture, onStep } = rehearsed
  const sampleCalls = async (): Promise<Calls> => parseCalls((await runner.script('orrery-grade calls')).output)
  const all = candidatesOf(comparison, repair, capture())
  omitRefused(rehearsed)

  let kept = all
  const before: Calls[] = []
  for (const seconds of waits.start) {
    await runner.skip(seconds)
    before.push(await sampleCalls())
    const held = await holding(runner, kept)
    kept = kept.filter((each) => held.includes(each) === (each.role === 'guard'))
  }
  const failedAtStart = kept

  onStep('repair')
  await runner.script(repair.script)
  let awaited = kept.filter(({ workload }) => workload)
  for (const seconds of waits.repair) {
    await runner.skip(seconds)
    const held = await holding(runner, awaited)
    awaited = awaited.filter((each) => !held.includes(each))
    if (awaited.length === 0) break
  }
  const after: Calls[] = []
  for (const seconds of waits.end) {
    await runner.skip(seconds)
    after.push(await sampleCalls())
    kept = await holding(runner, kept)
  }

  for (const candidate of all)
    omitDifference(comparison, candidate, failedAtStart.includes(candidate), kept.includes(candidate))
  const callers = [...comparison.end.objects.values()].filter(
    (each) => isOwn(each) && (isRolling(each) || each.kind === 'Pod'),
  )
  return chosen([...kept, ...callCandidates(before, after, new Set(callers.map(keyOfWorkload)))])
}

/** Without any other check, the optional ones are all there is. */
function chosen(found: readonly Candidate[]): Candidate[] {
  const withRole = (wanted: Candidate['role']): Candidate[] => [
    ...new Map(found.filter(({ role }) => role === wanted).map((each) => [each.text, each])).values(),
  ]
  const texts = new Set(withRole('check').map(({ text }) => text))
  const hasNode = withRole('check').some(({ isNode }) => isNode)
  const isCasualty = ({ workload }: Candidate): boolean =>
    hasNode && !!workload && isRolling(workload) && !isOwn(workload)
  const checks = withRole('check').filter((each) => !texts.has(each.impliedBy ?? '') && !isCasualty(each))
  const optional = withRole('optional').map((each): Candidate => (texts.size > 0 ? each : { ...each, role: 'check' }))
  const guards = withRole('guard').filter(({ text }) => !texts.has(text))
  return [...checks, ...optional, ...guards.slice(0, guardsMax)]
}

function omitRefused({ comparison, start, capture }: Rehearsed): void {
  const present = writtenObjects(capture())
  for (const object of present.size > 0 ? start.objects : [])
    if (!present.has(idOf(object)))
      comparison.omit({ subject: subjectOf(object), reason: 'A new cluster refuses it, or removes it at once.' })
}

/** Says where the exercise's cluster behaves unlike the teacher's, whatever the cause. */
function omitDifference(
  comparison: Comparison,
  { workload }: Candidate,
  failedAtStart: boolean,
  holdsAtEnd: boolean,
): void {
  if (!workload || workload.kind === 'CronJob' || !isWorking(workload)) return
  const earlier = comparison.start.objects.get(idOf(workload))
  const subject = subjectOf(workload)
  if (failedAtStart && !holdsAtEnd)
    comparison.omit({
      subject,
      reason: 'It works in your lab, but not in a new cluster. It may need data or a downloaded image.',
    })
  else if (!failedAtStart && earlier && !isWorking(earlier))
    comparison.omit({ subject, reason: 'It was not ready when you marked the start, but gets ready in a new cluster.' })
}
