import type { LabelSelector } from '../../../../../main/api/generated/types.ts'
import { formatLabelSelector } from '../../../../../main/api/machinery/labels.ts'
import { chips, words, type Value } from '../../../parts/value.ts'

/** `whenEmpty` says what the empty selector matches. */
export function selectorValue(selector: LabelSelector | undefined, whenEmpty = 'All pods in the namespace'): Value {
  if (!selector) return undefined
  const terms = [
    ...Object.entries(selector.matchLabels ?? {}).map((label) => label.join('=')),
    ...(selector.matchExpressions ?? []).map((each) => formatLabelSelector({ matchExpressions: [each] })),
  ]
  return chips(terms) ?? words(whenEmpty)
}
