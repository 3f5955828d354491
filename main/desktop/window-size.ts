import type { Size } from 'electron'
import { readTextFile } from '../lab/host/read-text-file.ts'
import { writePrivate } from '../lab/store/lab-file.ts'

export interface WindowSize extends Size {
  readonly maximized: boolean
}

export const minimumSize: Size = { width: 900, height: 600 }
const defaultSize: Size = { width: 1440, height: 900 }

/** The saved size or the default, fitted to the screen, which may be smaller than last time. */
export function readWindowSize(path: string, screen: Size): WindowSize {
  let saved: Record<string, unknown> | null
  try {
    saved = JSON.parse(readTextFile(path)) as Record<string, unknown> | null
  } catch {
    saved = null
  }
  const fit = (side: keyof Size): number => {
    const value = saved?.[side]
    const wanted = typeof value === 'number' ? Math.round(value) : defaultSize[side]
    return Math.max(minimumSize[side], Math.min(wanted, screen[side]))
  }
  return { width: fit('width'), height: fit('height'), maximized: saved?.maximized === true }
}

export function saveWindowSize(path: string, { width, height, maximized }: WindowSize): void {
  try {
    writePrivate(path, `${JSON.stringify({ width, height, maximized })}\n`)
  } catch {
    // The next window opens at the default size.
  }
}
