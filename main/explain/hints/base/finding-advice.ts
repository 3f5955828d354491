import { lengthOf } from '../../../text/marked-text.ts'
import { findingId, shownFinding } from '../../diagnosis/brief.ts'
import type { Finding } from '../../diagnosis/diagnosis.ts'
import { escaped, type Advice } from './advice.ts'

/** A longer cause would not fit under the terminal, so the hint takes its first sentence. */
const causeLengthMax = 320

/** Turns a finding of the diagnosis into advice, with its names escaped. */
export function diagnosed(found: Finding | undefined, argv?: readonly string[]): Advice | undefined {
  if (!found) return undefined
  const finding = shownFinding(found)
  const text = escaped(lengthOf(finding.cause) > causeLengthMax ? finding.sentence : finding.cause)
  return { topic: 'cluster', text, argv, finding, findingId: findingId(found) }
}
