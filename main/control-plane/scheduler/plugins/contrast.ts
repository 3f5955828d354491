/** Wording that the score plugins' `contrast` methods share. */
import type { ScoreContrast } from '../../../../preload/contract/topics/scheduler.ts'
import { counted } from '../../../api/client/loop/wording.ts'
import { proseList } from '../../../api/machinery/prose-list.ts'

export const resourceText = (name: string): string => (name === 'cpu' ? 'CPU' : name)

/** `zone` for `topology.kubernetes.io/zone`. */
export const domainText = (topologyKey: string): string =>
  topologyKey === 'kubernetes.io/hostname' ? 'node' : topologyKey.slice(topologyKey.indexOf('/') + 1)

/** ` in its zone`, or nothing for the node itself. */
export const withinText = (topologyKey: string): string =>
  topologyKey === 'kubernetes.io/hostname' ? '' : ` in its ${domainText(topologyKey)}`

/** `which` follows the noun, as in `2 pods with app=web`. */
export function podCounts(better: number, worse: number, which: string): ScoreContrast {
  const text = (count: number): string => `${count === 0 ? 'no pod' : counted(count, 'pod')} ${which}`
  const only = better > 0 && better < worse ? 'only ' : ''
  return { better: only + text(better), worse: text(worse), worseBrief: worse === 0 ? 'none' : String(worse) }
}

/** Lists the items of `own` that `other` lacks. */
export const onlyIn = (own: readonly string[], other: readonly string[]): string =>
  proseList(
    [...new Set(own)].filter((each) => !other.includes(each)),
    2,
  )
