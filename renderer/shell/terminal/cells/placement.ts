export type Side = 'below' | 'above'

export interface Size {
  readonly width: number
  readonly height: number
}

/** In px from the window's edges. A card above its rows hangs from `bottom`, so that it grows away from them. */
export type Placement = { readonly left: number; readonly maxHeight: number } & (
  { readonly side: 'below'; readonly top: number } | { readonly side: 'above'; readonly bottom: number }
)

/** Between a card and its rows. */
const gap = 4
/** Between a card and the window's edge. */
export const margin = 8

/**
 * Places a card by some rows, inside the window and never over those rows. It goes to the `preferred` side if it fits
 * there, and otherwise to the side with more room.
 */
export function placeCard(
  rows: { readonly left: number; readonly top: number; readonly bottom: number },
  card: Size,
  window: Size,
  preferred: Side,
): Placement {
  const room = { below: window.height - rows.bottom - gap - margin, above: rows.top - gap - margin }
  const side = card.height <= room[preferred] ? preferred : room.below >= room.above ? 'below' : 'above'
  const left = Math.max(margin, Math.min(rows.left, window.width - margin - card.width))
  const maxHeight = Math.max(0, room[side])
  return side === 'below'
    ? { side, left, maxHeight, top: rows.bottom + gap }
    : { side, left, maxHeight, bottom: window.height - rows.top + gap }
}
