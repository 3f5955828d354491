/** `orrery problems --bisect` and `problems({ bisect: true })`. */
import type { BisectProgress, BisectResult } from '../../../preload/contract/bisect.ts'
import { bisectText, progressText, testedUndo } from '../../explain/diagnosis/bisect-text.ts'
import { listedCommands, offered } from '../../explain/diagnosis/offered-commands.ts'
import type { ListedProblem, ListedSearch, ProblemList } from '../../explain/problems/problem-list.ts'
import { provenCause } from '../../explain/diagnosis/proven-cause.ts'
import { prose, withMarks } from '../../text/marked-text.ts'
import type { Lab } from '../lifecycle/lab.ts'
import { findChange } from './find-change.ts'

/** Stated in docs/problems.md. */
const searchesMax = 5

export interface SearchOptions {
  readonly showSecrets?: boolean | undefined
  readonly signal?: AbortSignal | undefined
  readonly onProgress?: (line: string) => void
}

function listed(result: BisectResult, showSecrets: boolean): ListedSearch {
  const { verdict, detail } = bisectText(result)
  const undo = testedUndo(result)
  const { story: _story, ...change } = 'change' in result ? result.change : { story: undefined }
  const { story: _other, ...other } = ('other' in result && result.other) || { story: undefined }
  return {
    state: result.state,
    verdict,
    detail,
    change: 'title' in change ? change : undefined,
    otherChange: 'title' in other ? other : undefined,
    undo: undo && {
      faults: undo.recoveries.map(({ title }) => title),
      ...listedCommands(undo.commands.map(offered), showSecrets),
    },
  }
}

/** The entry with a search's answer. */
export function withSearch(problem: ListedProblem, result: BisectResult, showSecrets: boolean): ListedProblem {
  const bisect = listed(result, showSecrets)
  const proven = provenCause(
    { ...problem, suspects: problem.culprit && [problem.culprit, ...problem.otherEnds] },
    result,
  )
  if (!proven) return { ...problem, bisect }
  const { suspects: [culprit, ...otherEnds] = [], ...words } = proven
  return { ...problem, ...words, culprit, otherEnds, nearbyChange: undefined, bisect }
}

/** Adds a search's answer to each problem. */
export async function withSearches(lab: Lab, list: ProblemList, options: SearchOptions): Promise<ProblemList> {
  const { showSecrets = false, signal = new AbortController().signal, onProgress } = options
  const problems: ListedProblem[] = []
  for (const [index, problem] of list.problems.entries()) {
    const tooMany = { state: 'refused', message: `Only the first ${searchesMax} problems are searched.` } as const
    const report = (progress: BisectProgress): void => {
      const { verdict, detail } = progressText(progress)
      onProgress?.(withMarks(prose`problem ${index + 1} of ${list.problems.length}: ${verdict} (${detail})`))
    }
    const result = index < searchesMax ? await findChange(lab, problem.id, { signal, onProgress: report }) : tooMany
    signal.throwIfAborted()
    problems.push(withSearch(problem, result, showSecrets))
  }
  return { ...list, problems }
}
