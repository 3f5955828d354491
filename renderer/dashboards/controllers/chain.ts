import type { ObservedReconcile } from '../../../preload/contract/dashboards.ts'

/** The corrections that followed the user's last command, or else each controller's last one. Oldest first. */
export function lastChain(reconciles: readonly ObservedReconcile[]): ObservedReconcile[] {
  const corrections = reconciles.filter(({ corrects }) => corrects)
  const [last] = corrections.flatMap(({ command }) => command ?? []).sort((a, b) => b.time - a.time)
  return last ? corrections.filter(({ command }) => command?.id === last.id) : corrections
}

/** The reconcile that tells most: the newest that failed, else that closed a gap in pods, else any gap. */
export function mainReconcile(chain: readonly ObservedReconcile[]): ObservedReconcile | undefined {
  const gaps = chain.filter(({ comparison }) => comparison && comparison.desired !== comparison.actual)
  return (
    chain.findLast(({ error, command }) => error && command) ??
    gaps.findLast(({ comparison }) => comparison!.pods) ??
    gaps.at(-1) ??
    chain.at(-1)
  )
}
