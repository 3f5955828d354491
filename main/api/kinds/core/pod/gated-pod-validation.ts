/** While a pod has scheduling gates, its choice of nodes may be narrowed, but not widened. */
import type { NodeSelectorTerm, PodSpec } from '../../../generated/types.ts'
import { decodedEqual } from '../../../machinery/equality.ts'
import { fieldInvalid, fieldPath } from '../../../machinery/field-error.ts'
import type { FieldError } from '../../../machinery/field-error.ts'
import { sortedMap } from '../../../machinery/go-text.ts'
import { internalForm } from '../../../machinery/internal-form.ts'

const required = 'requiredDuringSchedulingIgnoredDuringExecution'

export function gatedPodErrors(spec: PodSpec, was: PodSpec): FieldError[] {
  const { nodeSelector } = spec
  const errors: FieldError[] = []
  if (Object.entries(was.nodeSelector ?? {}).some(([key, value]) => nodeSelector?.[key] !== value))
    errors.push(
      fieldInvalid(
        fieldPath('spec', 'nodeSelector'),
        nodeSelector && sortedMap(nodeSelector),
        'only additions to spec.nodeSelector are allowed (no mutations or deletions)',
      ),
    )
  const [terms, oldTerms] = [spec, was].map(({ affinity }) => affinity?.nodeAffinity?.[required]?.nodeSelectorTerms)
  if (!oldTerms?.length) return errors
  const at = fieldPath('spec', 'affinity', 'nodeAffinity', required, 'nodeSelectorTerms')
  if (terms?.length !== oldTerms.length) {
    const detail = 'no additions/deletions to non-empty NodeSelectorTerms list are allowed'
    return [...errors, fieldInvalid(at, internalForm(terms, '[core.NodeSelectorTerm'), detail)]
  }
  for (const [index, term] of terms.entries()) {
    const detail = 'only additions are allowed (no mutations or deletions)'
    if (!narrows(term, oldTerms[index]!))
      errors.push(fieldInvalid(at.index(index), internalForm(term, 'core.NodeSelectorTerm'), detail))
  }
  return errors
}

function narrows(term: NodeSelectorTerm, old: NodeSelectorTerm): boolean {
  const lists = ['matchExpressions', 'matchFields'] as const
  // An empty term matches no node, so any requirement would widen it.
  if (lists.every((list) => !old[list]?.length)) return lists.every((list) => !term[list]?.length)
  return lists.every((list) => decodedEqual(term[list]?.slice(0, old[list]?.length ?? 0), old[list]))
}

/** `spec` with the node affinity of `was`. */
export function withNodeAffinityOf(spec: PodSpec, was: PodSpec): PodSpec {
  const affinity = { ...spec.affinity, nodeAffinity: was.affinity?.nodeAffinity }
  const isUnset = !was.affinity && Object.values(affinity).every((each) => each === undefined)
  return { ...spec, affinity: isUnset ? undefined : affinity }
}
