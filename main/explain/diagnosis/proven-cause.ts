/** A change that a search has proved takes the place of the rules' doubts, in every view of the entry. */
import type { BisectResult, UserChange } from '../../../preload/contract/bisect.ts'
import type { Finding, Suspect } from '../../../preload/contract/finding.ts'
import { prose } from '../../text/marked-text.ts'
import { keyOf } from '../objects/object.ts'
import { named } from './bisect-text.ts'

type Doubted = Pick<Finding, 'cause' | 'symptom' | 'suspects' | 'checked'>

const keyOfTarget = ({ target }: Suspect): string =>
  'kind' in target ? keyOf(target) : `${target.machine}:${target.path}`

/** A change to several objects does not show which of them is at fault, unless the rules suspected one. */
function suspectsAfter({ effects }: UserChange, suspects: readonly Suspect[]): readonly Suspect[] {
  const [first] = suspects
  const [only, another] = effects
  if (first && effects.some((effect) => keyOfTarget(effect) === keyOfTarget(first))) return suspects
  if (!only || another) return []
  const [field, other] = only.fields
  return [{ target: only.target, ...(field && !other && { field: field.path }) }]
}

/** What replaces these fields of an entry. Undefined if the rules were certain, or the search proved nothing. */
export function provenCause(
  { cause, symptom = cause, suspects = [], checked }: Doubted,
  result: BisectResult | undefined,
): Doubted | undefined {
  if (!checked || result?.state !== 'found') return undefined
  const { change, other } = result
  const isShared = other?.role === 'together' || other?.role === 'also'
  return {
    cause: prose`${symptom} The cause is ${named(change)}${isShared ? prose`, together with ${named(other)}` : ''}.`,
    symptom: undefined,
    suspects: suspectsAfter(change, suspects),
    checked: undefined,
  }
}

/** The finding as it is shown after a search. Its ID may differ, so experiments take the original. */
export function withProvenCause<T extends Finding>(finding: T, result: BisectResult | undefined): T {
  const settled = <Part extends Doubted & Pick<Finding, 'history'>>(part: Part): Part => {
    const proven = provenCause(part, result)
    // A history without a change says that no evidence leads to one.
    return proven ? { ...part, ...proven, history: part.history?.change && part.history } : part
  }
  const shown = settled(finding)
  return shown !== finding && finding.revealed ? { ...shown, revealed: settled(finding.revealed) } : shown
}
