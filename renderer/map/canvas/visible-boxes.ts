import type { HealthMark } from '../../../main/api/kinds/kind.ts'
import type { Rect } from './geometry.ts'
import type { MachineBox } from './node-layout.ts'

/** With more machines than this, only the boxes from `visibleBoxes` get a DOM element. */
export const elementsMax = 400
const flaggedMax = 100
const flaggedSide = 15

/**
 * The boxes in the viewport. At tile size, returns only the `pinned` and unhealthy ones, enlarged; NodeOverview draws
 * the rest.
 */
export function visibleBoxes(
  boxes: readonly MachineBox[],
  view: Rect,
  marks: ReadonlyMap<string, HealthMark>,
  pinned: readonly (string | undefined)[],
): readonly MachineBox[] {
  if (boxes.length <= elementsMax) return boxes
  const inView = ({ rect }: MachineBox): boolean =>
    rect.x < view.x + view.width &&
    rect.y < view.y + view.height &&
    rect.x + rect.width > view.x &&
    rect.y + rect.height > view.y
  const flagged = new Set(
    (['failed', 'unknown', 'pending'] as const)
      .flatMap((mark) => boxes.filter((box) => marks.get(box.name) === mark && inView(box)))
      .slice(0, flaggedMax),
  )
  return boxes
    .filter((box) => pinned.includes(box.name) || (box.detail === 'tile' ? flagged.has(box) : inView(box)))
    .map((box) => {
      const grow = (flaggedSide - box.rect.width) / 2
      // The last pinned tile is under the pointer, and would cover its neighbours.
      if (grow <= 0 || (box.name === pinned.at(-1) && box.name !== pinned[0] && !flagged.has(box))) return box
      return { ...box, rect: { x: box.rect.x - grow, y: box.rect.y - grow, width: flaggedSide, height: flaggedSide } }
    })
}
