/** The top of a chart. A brief spike, such as a lab's start, leaves it, so that it does not flatten the rest. */
export function scaleTop(values: readonly (number | null)[], recentCount = 4): number {
  const sorted = values.filter((value) => value !== null).sort((a, b) => a - b)
  const highest = sorted.at(-1) ?? 0
  const usual = Math.max(sorted[Math.floor(sorted.length * 0.7)] ?? 0, ...values.slice(-recentCount).map((v) => v ?? 0))
  return usual > 0 ? Math.min(highest, 4 * usual) : highest
}
