export const lessonsFolder = 'resources/lessons'

export interface History {
  readonly commitCount: number
  /** The recently changed paths, newest first. */
  readonly changed: readonly string[]
}

/** `count` lessons: up to two thirds recently changed, and the others by a rotation that moves on with each commit. */
export function sampleLessons(ids: readonly string[], { commitCount, changed }: History, count: number): string[] {
  const step = Math.ceil(count / 3)
  const recent = new Set(changed.flatMap((path) => ids.filter((id) => path.startsWith(`${lessonsFolder}/${id}/`))))
  const rotation = ids.map((_, index) => ids[(commitCount * step + index) % ids.length]!)
  return [...new Set([...[...recent].slice(0, count - step), ...rotation])].slice(0, count)
}

/** Takes each item in turn if its cost fits what is left of the budget. */
export function withinBudget<T>(items: readonly T[], costOf: (item: T) => number, budget: number): T[] {
  const taken: T[] = []
  for (const item of items) {
    const cost = costOf(item)
    if (cost > budget) continue
    budget -= cost
    taken.push(item)
  }
  return taken
}
