import type { RefusedWrite } from '../../../../preload/contract/evidence.ts'
import { code, evidence, listStep, type Diagnosis } from '../diagnosis.ts'
import { clockText } from '../../../text/time.ts'
import { prose } from '../../../text/marked-text.ts'
import { keyOf } from '../../objects/object.ts'
import type { Snapshot } from '../snapshot.ts'
import { titleOf } from '../wording.ts'
import { quoted } from './log-causes.ts'
import { backendErrorIn } from './failure-messages.ts'

// This limit is stated in main/explain/diagnosis/thresholds.md.
const shownMs = 5 * 60_000

/** Reports a user's write that the API server refused. The cluster still runs the old version, or nothing. */
export function diagnoseRefusedWrite(write: RefusedWrite, snapshot: Snapshot): Diagnosis | undefined {
  const { object, apiVersion, time, user, program, error } = write
  // A webhook that cannot be called has a finding of its own.
  if (snapshot.now() - time > shownMs || backendErrorIn(error) === 'webhook') return undefined
  const { kind, name, namespace } = object
  const stored = snapshot.find(object)
  const origin = stored ?? { apiVersion, kind, metadata: { name, ...(namespace && { namespace }) } }
  const why = error.replace(/^.*? is (invalid|forbidden): /, '')
  return {
    origin,
    code: 'write-refused',
    reason: 'Write refused',
    warning: true,
    denial: `write of ${keyOf(object)}`,
    cause: prose`${titleOf(origin)} was not ${stored ? 'changed' : 'created'}, because the API server rejected the request from ${code(program)}: ${quoted(why)}.`,
    evidence: evidence(`Response to ${user} at ${clockText(time)}`, error),
    next: listStep(
      kind.toLowerCase(),
      namespace || undefined,
      'Check what exists now. Then correct the request and send it again',
    ),
  }
}
