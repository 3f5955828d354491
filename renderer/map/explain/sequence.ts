import type { ExplainStep, Hop } from '../../../preload/contract/explain.ts'
import { componentTitles } from '../canvas/model.ts'

export interface Sequence {
  readonly lanes: readonly string[]
  /** For each step, its arrows between lane indexes. */
  readonly rows: readonly (readonly { from: number; to: number; label: string; kind: Hop['kind'] }[])[]
}

function laneOf(where: string): string {
  const process = where.slice(0, where.lastIndexOf('@'))
  return componentTitles[process] ?? process
}

/** A lane per component, in order of appearance. Instances on several nodes share a lane. */
export function sequenceOf(steps: readonly ExplainStep[]): Sequence {
  const lanes = [...new Set(steps.flatMap(({ hops }) => hops.flatMap(({ from, to }) => [laneOf(from), laneOf(to)])))]
  const rows = steps.map(({ hops }) =>
    hops
      .map((hop) => ({ ...hop, from: lanes.indexOf(laneOf(hop.from)), to: lanes.indexOf(laneOf(hop.to)) }))
      .filter((arrow, index, all) => all.findIndex(({ from, to }) => from === arrow.from && to === arrow.to) === index),
  )
  return { lanes, rows }
}
