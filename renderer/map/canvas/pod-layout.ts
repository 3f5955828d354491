import { groupBy } from '../../../main/explain/objects/group-by.ts'
import type { ApiObject } from '../../../main/explain/objects/object.ts'
import { workloadOfPod } from '../../shared/design/workload-colour.ts'
import { cellOf, clamp, type Rect } from './geometry.ts'

/**
 * `open`: a pod close up; `card`: a pod with its containers; `row`: a pod's name; `group`: a workload's pods; `rest`:
 * all that are left.
 */
export interface PodCell {
  readonly style: 'open' | 'card' | 'row' | 'group' | 'rest'
  readonly rect: Rect
  readonly pods: readonly [ApiObject, ...ApiObject[]]
}

/** A character of a name, in the monospace face. */
export const characterWidth = 7.85
const styles = {
  card: { height: 52, gap: { x: 12, y: 6 }, padding: 22 },
  row: { height: 24, gap: { x: 12, y: 4 }, padding: 34 },
}
const widthMin = 116
/** A pod's containers give way before its name gets fewer px than this. */
const nameWidthKept = 190

/** The least width of a row that keeps the workload's name whole, for each of `pods`. Very long names are cut anyway. */
function namedWidth(pods: readonly ApiObject[], suffixLength = 7): number {
  const lengths = pods
    .slice(0, 200)
    .map(({ metadata: { name } }) => Math.min(name.length, workloadOfPod(name).length + suffixLength))
  return clamp(Math.ceil(Math.max(0, ...lengths) * characterWidth) + styles.row.padding, widthMin, 220)
}

/** How many pods like these fit in `area`, each with its name. */
export function namedPodsMax(pods: readonly ApiObject[], { width, height }: Rect): number {
  const { gap, height: rowHeight } = styles.row
  const columns = Math.max(1, Math.floor((width + gap.x) / (namedWidth(pods) + gap.x)))
  return columns * Math.floor((height + gap.y) / (rowHeight + gap.y))
}

/** The most detailed way to draw the pods that fits: cards, rows, or a row for each workload. */
export function layOutPods(pods: readonly ApiObject[], area: Rect): PodCell[] {
  const longest = Math.max(0, ...pods.slice(0, 200).map(({ metadata }) => metadata.name.length))
  const podWidth = namedWidth(pods)
  const fit = (style: keyof typeof styles, count: number, least = podWidth): Rect[] => {
    const { height, gap, padding } = styles[style]
    const across = (width: number): number => Math.floor((area.width + gap.x) / (width + gap.x))
    const rows = Math.floor((area.height + gap.y) / (height + gap.y))
    const wanted = clamp(longest * characterWidth + padding, 140, 340)
    const columns = clamp(Math.max(across(wanted), Math.ceil(count / rows)), 1, Math.max(1, across(least)))
    const cells = Array.from({ length: Math.min(count, rows * columns) })
    return cells.map((_, index) => cellOf(area, columns, height, gap, index))
  }
  const each = (style: 'card' | 'row', rects: readonly Rect[]): PodCell[] =>
    pods.map((pod, index) => ({ style, rect: rects[index]!, pods: [pod] }))

  const [cards, rows] = [fit('card', pods.length), fit('row', pods.length)]
  const nameWidth = Math.min(nameWidthKept, longest * characterWidth + styles.card.padding, rows[0]?.width ?? 0)
  if (cards.length === pods.length && cards.every(({ width }) => width >= nameWidth)) return each('card', cards)
  if (rows.length === pods.length) return each('row', rows)

  const groups = [
    ...groupBy(pods, ({ metadata }) => [`${metadata.namespace}/${workloadOfPod(metadata.name)}`]).values(),
  ]
  const named = fit('row', groups.length)
  // A workload's name and count need less width than a pod's name.
  const narrow = named.length < groups.length ? fit('row', groups.length, namedWidth(pods, 3)) : named
  const isNarrow = narrow.length > named.length
  const rects = isNarrow ? narrow : named
  return rects.map((rect, index): PodCell => {
    const isRest = index === rects.length - 1 && groups.length > rects.length
    const own = (isRest ? groups.slice(index).flat() : groups[index]!) as [ApiObject, ...ApiObject[]]
    return { style: isRest ? 'rest' : own.length > 1 || isNarrow ? 'group' : 'row', rect, pods: own }
  })
}

/** One pod close up, above the node's others. */
export function layOutOpenPod(open: ApiObject, others: readonly ApiObject[], area: Rect): PodCell[] {
  const { height, gap } = area.height >= 420 ? styles.card : styles.row
  const strip = others.length > 0 && area.height >= 220 ? height + gap.y + 6 : 0
  const rest = { ...area, y: area.y + area.height - height, height }
  return [
    { style: 'open', rect: { ...area, height: area.height - strip }, pods: [open] },
    ...(strip > 0 ? layOutPods(others, rest) : []),
  ]
}

/** A name that is too long is cut once, before the end that tells it from its siblings. */
export function cutName(name: string, width: number): string {
  const room = Math.floor(width / characterWidth)
  if (name.length <= room) return name
  const end = /-[^-]{1,6}$/.exec(name)?.[0] ?? name.slice(-3)
  const workload = workloadOfPod(name)
  const kept = Math.max(1, Math.min(room - end.length - 1, workload === name ? Infinity : workload.length))
  return `${name.slice(0, kept)}…${end}`
}
