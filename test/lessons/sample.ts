import { readPlan } from '../runner/plan.mjs'
import { readTurn, shareCount } from '../runner/rotation.mjs'

/**
 * For a slow file that goes through many lessons, or through their steps. In CI it has time for `count`: those of the
 * chosen lessons, and then others, which differ each time that its share comes round. A full run takes them all.
 */
export function sampleLessons(
  ids: readonly string[],
  count: number,
  chosen: readonly string[] | undefined = readPlan()?.lessons,
  round: number = Math.floor(readTurn() / shareCount),
): string[] {
  if (!chosen) return [...ids]
  const first = chosen.flatMap((lesson) => ids.filter((id) => `${id}/`.startsWith(`${lesson}/`)))
  const others = ids.map((_, index) => ids[(round * count + index) % ids.length]!)
  return [...new Set([...first, ...others])].slice(0, count)
}
