import { shallowReactive } from 'vue'
import type { Block, Blocks } from './blocks.ts'

export interface MoreLines {
  readonly count: number
  /** There are more than `count`, because the output's start has left the scrollback. */
  readonly isOver: boolean
}

/** By session, while a part of the output that the user is reading is out of sight. */
export const moreLines = shallowReactive(new Map<string, MoreLines>())

/** Counts a command's rows of output above row `top` and below row `bottom`. */
export function moreLinesOf(blocks: Blocks, block: Block, top: number, bottom: number): MoreLines | undefined {
  const rows = blocks.rowsOf(block)
  if (!rows) return undefined
  const shown = Math.max(0, Math.min(rows.last, bottom) - Math.max(rows.first, top) + 1)
  const count = rows.last - rows.first + 1 - shown
  return count > 0 ? { count, isOver: block.firstOutput?.isDisposed ?? false } : undefined
}
