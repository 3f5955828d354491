import { learnerNameMax, resultFormats, type ResultCalls } from '../../../../preload/contract/results.ts'
import { escapeControls } from '../../../kernel/terminal-text.ts'
import { LabUsageError } from '../../errors/usage-error.ts'
import { collectResults } from './collect.ts'
import { resultsCsv } from './csv.ts'

export function exportResults(home: string, format: string, learner = ''): ResultCalls['results.export']['result'] {
  if (!resultFormats.some((known) => known === format))
    throw new LabUsageError(`unknown format ${JSON.stringify(format)}; use csv or json`)
  if (typeof learner !== 'string' || learner.length > learnerNameMax)
    throw new LabUsageError(`the name must be text of at most ${learnerNameMax} characters`)
  const results = collectResults(home, learner.trim())
  const text = format === 'csv' ? resultsCsv(results) : `${JSON.stringify(results, null, 2)}\n`
  return { text: escapeControls(text), warnings: results.warnings }
}
