import { RandomSource } from '../../../../main/kernel/random.ts'
import type { NodeFile, ObjectId } from '../../../../preload/contract/finding.ts'
import { findingsWithoutObjects } from '../../../../main/explain/diagnosis/component-problems.ts'
import type { Finding } from '../../../../main/explain/diagnosis/diagnosis.ts'
import { findProblems } from '../../../../main/explain/diagnosis/problems.ts'
import { commandText } from '../../../../main/text/shell-command.ts'
import { TrialLab } from '../mutants/trial-lab.ts'
import type { Verdict } from '../mutants/verdict.ts'
import { readLabSnapshot } from '../read-snapshot.ts'
import { works } from './ground-truth.ts'
import { attempt, targets, type Mutant } from './targets.ts'

const settleMs = 30_000
const deployMs = 90_000
/** Longer than the kubelet's longest back-off. */
const repairMs = 360_000

export interface Trial {
  readonly target: string
  readonly isRestarted: boolean
  readonly description: string
  /** `harmless` if the cluster still works. */
  readonly verdict: Verdict | 'harmless'
  readonly first?: Finding | undefined
  /** What the first finding says changed. */
  readonly change?: 'fault' | 'other' | 'none'
  readonly undo?: 'repairs' | 'fails' | undefined
}

/** Problems, in the page's order. */
async function readFindings(lab: TrialLab): Promise<Finding[]> {
  const snapshot = await readLabSnapshot(lab)
  const problems = findProblems(snapshot)
  return [
    ...findingsWithoutObjects(snapshot.sources.componentProblems(), problems, undefined),
    ...problems.map(({ diagnosis }) => diagnosis),
  ]
}

function isSame(found: NodeFile | ObjectId, wanted: Mutant['targets'][number]): boolean {
  return Object.entries(wanted).every(([key, value]) => Reflect.get(found, key) === value)
}

function verdictOf(first: Finding | undefined, mutant: Mutant): Verdict {
  if (!first) return 'silent'
  const { suspects = [], checked } = first
  if (checked || suspects.length === 0) return 'symptom'
  return suspects.some(({ target }) => mutant.targets.some((each) => isSame(target, each))) ? 'named' : 'wrong'
}

/** The same seed and number give the same mutant. Targets take turns, and each is judged in both modes. */
export async function runTrial(seed: number, number: number, names = Object.keys(targets)): Promise<Trial> {
  const target = names[number % names.length]!
  const isRestarted = ((number % names.length) + Math.floor(number / names.length) + seed) % 2 === 1
  const random = new RandomSource(seed).stream(`mutant ${number}`)
  const lab = new TrialLab(seed, isRestarted, 1)
  try {
    await lab.boot()
    await lab.wait(10_000)
    const mutant = await targets[target]!(lab, random)
    if (isRestarted) await lab.reopen()
    await lab.wait(settleMs)
    const trial = { target, isRestarted, description: mutant.description }
    if (await works(lab, 'before', deployMs)) return { ...trial, verdict: 'harmless' }

    const [first] = await readFindings(lab)
    const judged = { ...trial, first, verdict: verdictOf(first, mutant) }
    const change = first?.history?.change
    if (!change) return { ...judged, change: 'none' }
    const [from, to] = mutant.written
    const isFault = isSame(change.target, mutant.targets[0]!) && change.time >= from && change.time <= to
    const result = { ...judged, change: isFault ? 'fault' : 'other' } as const
    if (!change.undo) return result
    const hasRun = await attempt(lab, change.undo.map(commandText).join('\n'))
    await lab.wait(settleMs)
    return { ...result, undo: hasRun && (await works(lab, 'after', repairMs)) ? 'repairs' : 'fails' }
  } finally {
    await lab.close()
  }
}

export const isMiss = ({ verdict, change, undo }: Trial): boolean =>
  verdict === 'silent' || verdict === 'wrong' || change === 'other' || undo === 'fails'

export function trialText({ verdict, isRestarted, description, first, change, undo }: Trial): string {
  const head = `${verdict.padEnd(8)} ${isRestarted ? 'restarted' : 'live     '} ${description}`
  return verdict === 'harmless'
    ? head
    : `${head}\n    change: ${change}, undo: ${undo ?? 'none'}. ${first?.cause ?? ''}`
}
