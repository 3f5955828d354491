import type { BrowserWindow } from 'electron'
import { lastingRoute, saveWindowState, type WindowState } from './window-state.ts'
import { Zoom } from './zoom.ts'

const saveAfterMs = 1_000

/** Saves the window's place, zoom and route soon after each change, so that they survive a crash too. */
export function rememberWindow(window: BrowserWindow, path: string, initial: WindowState): Zoom {
  let { route } = initial
  let timer: NodeJS.Timeout | undefined
  const save = (): void => {
    clearTimeout(timer)
    if (window.isDestroyed()) return
    saveWindowState(path, { ...window.getNormalBounds(), maximized: window.isMaximized(), zoom: zoom.factor, route })
  }
  const saveSoon = (): void => {
    clearTimeout(timer)
    timer = setTimeout(save, saveAfterMs).unref()
  }
  const zoom = new Zoom(window.webContents, initial.zoom, saveSoon)
  window.webContents.on('did-navigate-in-page', (_event, url) => {
    const next = lastingRoute(new URL(url).hash)
    if (next !== route) saveSoon()
    route = next
  })
  window.on('move', saveSoon).on('resize', saveSoon).on('close', save).on('session-end', save)
  return zoom
}
