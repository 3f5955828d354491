import type { Lead, Ranking } from '../../../preload/contract/topics/scheduler.ts'
import type { Selection } from './cycle.ts'
import type { Framework } from './framework/framework.ts'
import type { PodInfo } from './framework/pod-info.ts'
import { bestIndexes } from './node-loads.ts'

const tiedNamesMax = 2

/** Asks the score plugins why the chosen node beat the next best. Call it before assuming the pod. */
export function rankingOf(framework: Framework, pod: PodInfo, selection: Selection): Ranking | undefined {
  const { state, feasible, scores, totals } = selection
  if (totals.length === 0) return undefined
  const chosen = feasible.findIndex(({ name }) => name === selection.node)
  const leadOver = (index: number): Lead | [] => {
    const gaps = scores.map(({ normalized, weight }) => (normalized[chosen]! - normalized[index]!) * weight)
    const { plugin } = scores[gaps.indexOf(Math.max(...gaps))]!
    const scorer = framework.plugins.find((each) => each.plugin.name === plugin && each.plugin.score)?.plugin
    const contrast = scorer?.contrast?.(state, pod, feasible[chosen]!, feasible[index]!)
    const isSole = gaps.filter((gap) => gap > 0).length === 1
    const gap = totals[chosen]! - totals[index]!
    return contrast ? { node: feasible[index]!.name, plugin, gap, isSole, ...contrast } : []
  }
  const tied = feasible.filter((_, index) => index !== chosen && totals[index] === totals[chosen])
  return {
    total: totals[chosen]!,
    tiedCount: tied.length,
    tied: tied.length > tiedNamesMax ? [] : tied.map(({ name }) => name).sort(),
    leads: bestIndexes(selection)
      .filter((index) => totals[index]! < totals[chosen]!)
      .flatMap(leadOver),
  }
}
