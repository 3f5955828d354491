type Value = number | null

function quantile(values: readonly Value[], share: number): number {
  const sorted = values.filter((value) => value !== null).sort((a, b) => a - b)
  return sorted[Math.floor(sorted.length * share)] ?? 0
}

/** Leaves out a spike with which the values begin, as they do at a lab's start. Each keeps its index. */
export function settled(values: readonly Value[]): Value[] {
  const median = quantile(values, 0.5)
  const first = values.findIndex((value) => value !== null && value <= median)
  return values.map((value, index) => (index < first ? null : value))
}

/** The top of a chart. A brief spike leaves it, so that it does not flatten the rest. */
export function scaleTop(values: readonly Value[], recentCount = 4): number {
  const highest = Math.max(0, ...values.map((value) => value ?? 0))
  const rest = settled(values)
  const usual = Math.max(quantile(rest, 0.7), ...rest.slice(-recentCount).map((value) => value ?? 0))
  return usual > 0 ? Math.min(highest, 4 * usual) : highest
}
