/** Hides one joined fault among harmless changes, and judges the rules and the search against what is known of it. */
import { standardSpec } from '../../../main/cluster/spec/spec.ts'
import type { Finding } from '../../../main/explain/diagnosis/diagnosis.ts'
import { RandomSource, type Random } from '../../../main/kernel/random.ts'
import type { BisectAnswer, UserChange } from '../../../preload/contract/bisect.ts'
import type { Suspect } from '../../../preload/contract/finding.ts'
import { isClient, readApplications, type Application } from '../diagnosis/mutants/application.ts'
import { breakage } from '../diagnosis/mutants/ground-truth.ts'
import { applyCommand, harmlessCommands } from '../diagnosis/mutants/user-changes.ts'
import { drawFault, faultKinds, type JoinedFault } from './joined-faults.ts'
import { RecordedLab } from './recorded-lab.ts'

export interface Judged {
  readonly label: string
  /** Undefined if the application still works. */
  readonly rules?: 'named' | 'symptom' | 'wrong' | 'silent'
  /** `found` needs an undo that repairs the application. `wrong` is another change, stated as certain. */
  readonly search?: 'found' | 'located' | 'missed' | 'wrong'
  readonly details: readonly string[]
}

type Span = readonly [from: number, until: number]

const applications = readApplications('test/simulation/diagnosis/mutants/applications')
const namespace = 'default'
/** A client that calls every ten seconds must meet a fault of one backend in three several times. */
const settleMs = 200_000

function harmless(application: Application, count: number, random: Random): string[] {
  const deployments = application.objects.filter(({ kind }) => kind === 'Deployment')
  return Array.from({ length: count }, (_, index) =>
    random.chance(0.15)
      ? `kubectl set env deployment/${random.pick(deployments).metadata.name} NOTE=${index}; sleep 15`
      : harmlessCommands({ application, namespace }, undefined, `n${index}`, random)[0]!,
  )
}

/** Returns when each of the fault's steps ran. */
async function play(lab: RecordedLab, application: Application, fault: JoinedFault, random: Random): Promise<Span[]> {
  const own = [...fault.steps, ...(fault.exposure ? [fault.exposure] : [])]
  const others = harmless(application, 5 + random.below(16), random)
  const places = own.map(() => random.below(others.length + 1)).sort((a, b) => a - b)
  const script = [...others]
  for (const [index, command] of own.entries()) script.splice(places[index]! + index, 0, command)
  const spans: Span[] = []
  for (const command of script) {
    const start = lab.now()
    await lab.must(command)
    if (fault.steps.includes(command)) spans.push([start, lab.now()])
    await lab.wait(random.pick([2_000, 5_000, 15_000]))
  }
  return spans
}

/** A fault may fail only a share of the calls, so the proof has to pass several times. */
function whyBroken(lab: RecordedLab, application: Application): Promise<string | undefined> {
  const proof = `for round in 1 2 3 4 5 6; do (${application.proof}) || exit 1; done`
  return breakage(lab as never, namespace, { ...application, proof })
}

function rulesVerdict(
  findings: readonly Finding[],
  { culprits }: JoinedFault,
  isOwn: (time: number) => boolean,
): Judged['rules'] {
  const isCulprit = ({ target, field = '' }: Suspect): boolean =>
    'kind' in target &&
    culprits.some((each) => each.kind === target.kind && each.name === target.name && (each.field?.test(field) ?? true))
  const certain = findings.filter(({ suspects, checked }) => suspects?.length && !checked)
  const isFalse = ({ suspects, history }: Finding): boolean =>
    !isCulprit(suspects![0]!) || (history?.change !== undefined && !isOwn(history.change.time))
  if (findings.length === 0) return 'silent'
  if (certain.some(isFalse)) return 'wrong'
  return findings.some(({ suspects }) => suspects?.some(isCulprit)) ? 'named' : 'symptom'
}

async function searchVerdict(
  lab: RecordedLab,
  application: Application,
  answer: BisectAnswer,
  isOwn: (change: UserChange) => boolean,
): Promise<Judged['search']> {
  if (answer.state !== 'found') return 'change' in answer && isOwn(answer.change) ? 'located' : 'missed'
  const partner = answer.other && ['together', 'also'].includes(answer.other.role) ? answer.other : undefined
  if (!isOwn(answer.change) || (partner && !isOwn(partner))) return 'wrong'
  await lab.apply(answer.undo)
  for (let round = 0; round < 6; round++) {
    await lab.wait(60_000)
    if (!(await whyBroken(lab, application))) return 'found'
  }
  return 'located'
}

export async function judgeSeed(seed: number, isSearched = true): Promise<Judged | undefined> {
  const random = new RandomSource(seed).stream('joined')
  const kinds = Object.keys(faultKinds)
  const application = random.pick(applications)
  const fault = drawFault(application, kinds[seed % kinds.length]!, random)
  if (!fault) return undefined
  const lab = await RecordedLab.start(standardSpec('bisect', seed, 1))
  try {
    const { objects } = application
    await lab.must(
      applyCommand({ application, namespace }, [
        ...objects.filter(isClient),
        ...objects.filter((each) => !isClient(each)),
      ]),
    )
    await lab.wait(90_000)
    const spans = await play(lab, application, fault, random)
    await lab.wait(settleMs)
    const problems = lab.problems()
    // The proof's own calls must not become evidence.
    const search = problems.length > 0 ? await lab.prepare() : undefined
    const details = problems.map(
      ({ finding: { cause, suspects, checked } }) =>
        `${checked ? 'uncertain' : 'certain'} ${JSON.stringify(suspects?.[0] ?? null)} ${cause}`,
    )
    if (problems.length === 0)
      details.push(
        `now ${lab.now()}`,
        ...lab.cluster.observer.evidence.view().calls.map((each) => JSON.stringify(each)),
      )
    if (!(await whyBroken(lab, application))) return { label: fault.label, details }
    const isOwn = (time: number): boolean => spans.some(([from, until]) => time >= from && time <= until)
    const rules = rulesVerdict(
      problems.map(({ finding }) => finding),
      fault,
      isOwn,
    )
    if (!isSearched) return { label: fault.label, rules, details }
    const answer = await search?.()
    if (!answer) return { label: fault.label, rules, search: 'missed', details }
    const titles = [
      answer.state,
      ...['change', 'other'].flatMap((key) =>
        key in answer ? `${answer[key].role ?? ''} ${answer[key].title.slice(0, 90)}` : [],
      ),
    ]
    const verdict = await searchVerdict(lab, application, answer, ({ time }) => isOwn(time))
    return {
      label: fault.label,
      rules,
      search: verdict,
      details: [...details, `${titles.join(' | ')} | ${answer.experiments} experiments`],
    }
  } finally {
    await lab.cluster.stop()
  }
}
