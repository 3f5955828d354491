import type { Rectangle, Size } from 'electron'
import { minimumSize } from '../../preload/contract/desktop.ts'
import { readTextFile } from '../lab/host/read-text-file.ts'
import { writePrivate } from '../lab/store/lab-file.ts'
import { zoomFactors } from './zoom.ts'

/** What `window.json` keeps. Each field may be missing there. */
export interface WindowState extends Size {
  /** Without a position, the window is centred. */
  readonly x?: number
  readonly y?: number
  readonly maximized: boolean
  readonly zoom: number
  /** Such as `#/nodes?on=worker-1`, or empty. */
  readonly route: string
}

const defaultSize: Size = { width: 1440, height: 900 }

function overlap(a: Rectangle, b: Rectangle): number {
  const along = (start: 'x' | 'y', length: 'width' | 'height'): number =>
    Math.max(0, Math.min(a[start] + a[length], b[start] + b[length]) - Math.max(a[start], b[start]))
  return along('x', 'width') * along('y', 'height')
}

/** The saved state or the default, fitted to the screens, which may have changed. The first work area is the primary. */
export function readWindowState(path: string, workAreas: readonly [Rectangle, ...Rectangle[]]): WindowState {
  let saved: Record<string, unknown>
  try {
    saved = { ...(JSON.parse(readTextFile(path)) as object) }
  } catch {
    saved = {}
  }
  const number = (name: string, otherwise: number): number =>
    typeof saved[name] === 'number' ? Math.round(saved[name]) : otherwise
  const wanted = {
    x: number('x', NaN),
    y: number('y', NaN),
    width: number('width', defaultSize.width),
    height: number('height', defaultSize.height),
  }
  const [shownOn] = workAreas
    .filter((area) => overlap(wanted, area) > 0)
    .sort((a, b) => overlap(wanted, b) - overlap(wanted, a))
  const area = shownOn ?? workAreas[0]
  const fit = (side: keyof Size): number => Math.max(minimumSize[side], Math.min(wanted[side], area[side]))
  const place = (start: 'x' | 'y', side: keyof Size): number =>
    Math.max(area[start], Math.min(wanted[start], area[start] + area[side] - fit(side)))
  return {
    width: fit('width'),
    height: fit('height'),
    ...(shownOn && { x: place('x', 'width'), y: place('y', 'height') }),
    maximized: saved.maximized === true,
    zoom: zoomFactors.find((factor) => factor === saved.zoom) ?? 1,
    route: typeof saved.route === 'string' ? lastingRoute(saved.route) : '',
  }
}

/** A route without what ends with the lab's run: the followed command, its explanation, a trace and a comparison. */
export function lastingRoute(hash: string): string {
  const [, path, search] = /^(#\/[^?]{1,1000})(?:\?(.{0,1000}))?$/.exec(hash) ?? []
  if (!path || /^#\/(compare|connect)\b/.test(path)) return ''
  const kept = [...new URLSearchParams(search)].filter(([name]) => name === 'tab' || name === 'on')
  const query = new URLSearchParams(kept).toString()
  return `${path.replace(/^(#\/(?:map|traces|rehearse))\/.*/, '$1')}${query && `?${query}`}`
}

export function saveWindowState(path: string, state: WindowState): void {
  try {
    writePrivate(path, `${JSON.stringify(state)}\n`)
  } catch {
    // The next window opens as this one did.
  }
}
