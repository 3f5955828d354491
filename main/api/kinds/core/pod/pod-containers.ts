import type { Container, EphemeralContainer, PodSpec } from '../../../generated/types.ts'
import type { FieldPath } from '../../../machinery/field-error.ts'

const lists = ['initContainers', 'containers', 'ephemeralContainers'] as const

/** All containers of a pod with their field paths, in upstream's visit order. */
export function containersOf(
  spec: PodSpec,
  at: FieldPath,
): { readonly container: Container | EphemeralContainer; readonly at: FieldPath }[] {
  return lists.flatMap((list) =>
    (spec[list] ?? []).map((container, index) => ({ container, at: at.child(list).index(index) })),
  )
}
