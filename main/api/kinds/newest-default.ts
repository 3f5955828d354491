import { compareBytes } from '../machinery/go-text.ts'

/** Returns the name of the most recently created object. Ties are broken by name. */
export function newestDefault(
  candidates: readonly { readonly metadata: { readonly name: string; readonly creationTimestamp?: string } }[],
): string | undefined {
  const ordered = [...candidates].sort(
    (a, b) =>
      compareBytes(b.metadata.creationTimestamp ?? '', a.metadata.creationTimestamp ?? '') ||
      compareBytes(a.metadata.name, b.metadata.name),
  )
  return ordered[0]?.metadata.name
}
