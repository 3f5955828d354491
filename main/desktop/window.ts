import {
  app,
  BrowserWindow,
  dialog,
  ipcMain,
  Menu,
  nativeTheme,
  screen,
  session,
  shell,
  type WebContents,
} from 'electron'
import { join, relative } from 'node:path'
import { fileURLToPath, pathToFileURL } from 'node:url'
import { minimumSize } from '../../preload/contract/desktop.ts'
import { frameText } from '../../preload/contract/json-frames.ts'
import { serveWindow, type ServedWindow } from '../../preload/contract/serve.ts'
import type { LabServices } from '../../preload/contract/services.ts'
import type { OpenLab } from '../lab/open-lab.ts'
import { withCommands } from './commands.ts'
import type { LogFile } from './log-file.ts'
import { mainCommands } from './main-commands.ts'
import { contextMenu } from './menus.ts'
import { showFailure } from './messages.ts'
import { rememberWindow } from './remember-window.ts'
import { readWindowState } from './window-state.ts'

export interface WindowOptions {
  readonly product: string
  readonly home: string
  readonly icon: string
  readonly open: OpenLab
  readonly log: LogFile
}

const channel = 'orrery:frame'
const permissions = new Set(['clipboard-read', 'clipboard-sanitized-write', 'fullscreen'])

export function createWindow({ product, home, icon, open, log }: WindowOptions): BrowserWindow {
  const page = join(product, 'out', 'renderer', 'index.html')
  const preload = join(product, 'out', 'preload', 'index.cjs')
  const stateFile = join(home, 'window.json')
  const workAreas = screen.getAllDisplays().map(({ workArea }) => workArea)
  const state = readWindowState(stateFile, [screen.getPrimaryDisplay().workArea, ...workAreas])
  const { maximized, zoom: zoomFactor, route, ...bounds } = state
  followTheme(open.services)
  const window = new BrowserWindow({
    ...bounds,
    minWidth: minimumSize.width,
    minHeight: minimumSize.height,
    backgroundColor: nativeTheme.shouldUseDarkColors ? '#0c0e12' : '#eceef1',
    title: 'Orrery',
    icon,
    webPreferences: {
      preload,
      zoomFactor,
      sandbox: true,
      contextIsolation: true,
      nodeIntegration: false,
      spellcheck: false,
    },
  })
  if (maximized) window.maximize()
  const zoom = rememberWindow(window, stateFile, state)

  const contents = window.webContents
  restrictToPage(contents, page, log)
  connect(contents, page, withCommands(open.services, window, mainCommands(window, zoom, open, log)))
  offerReloadAfterCrash(window, log)
  contents.on('context-menu', (_event, target) => {
    const items = contextMenu(target)
    if (items.length > 0) Menu.buildFromTemplate(items).popup({ window })
  })
  contents.on('console-message', ({ level, message }) => {
    if (level === 'error') log.write(`Window: ${message}`)
  })
  contents.on('preload-error', (_event, _path, error) => showFailure(log, 'The window could not start', error))
  window.loadURL(pathToFileURL(page).href + route).catch((error: unknown) => log.write(`Window: ${String(error)}`))
  return window
}

/** The title bar and native dialogs follow the theme setting, where the system lets them. */
function followTheme({ streams }: LabServices): void {
  streams['settings.state'](
    null,
    ({ theme }) => (nativeTheme.themeSource = theme === 'dark' || theme === 'light' ? theme : 'system'),
    () => {},
  )
}

/** Compares paths, because Node and Chromium percent-encode file URLs differently. */
function isPage(url: string | undefined, page: string): boolean {
  try {
    return relative(fileURLToPath(url ?? ''), page) === ''
  } catch {
    return false
  }
}

function restrictToPage(contents: WebContents, page: string, log: LogFile): void {
  const allowed = (sender: WebContents | null, permission: string): boolean =>
    sender === contents && permissions.has(permission)
  session.defaultSession.setPermissionCheckHandler(allowed)
  session.defaultSession.setPermissionRequestHandler((sender, name, answer) => answer(allowed(sender, name)))
  contents.setWindowOpenHandler(({ url }) => {
    if (/^https?:\/\//.test(url))
      shell.openExternal(url).catch((error: unknown) => showFailure(log, 'The browser did not open', error))
    return { action: 'deny' }
  })
  contents.on('will-attach-webview', (event) => event.preventDefault())
  contents.on('will-navigate', (event) => {
    // location.reload() counts as a navigation.
    if (!isPage(event.url, page)) event.preventDefault()
  })
}

/** Each page load numbers its calls and streams from 1, so each gets its own connection. */
function connect(contents: WebContents, page: string, services: LabServices): void {
  let current: { readonly loadId: unknown; readonly served: ServedWindow } | undefined
  const disconnect = (): void => current?.served.close()
  ipcMain.on(channel, ({ sender, senderFrame }, frame: unknown, loadId: unknown) => {
    if (sender !== contents || senderFrame?.parent || !isPage(senderFrame?.url, page)) return
    if (!current || current.loadId !== loadId) {
      disconnect()
      const served = serveWindow(services, (answer) => {
        if (!contents.isDestroyed()) contents.send(channel, frameText(answer), loadId)
      })
      current = { loadId, served }
    }
    current.served.receive(frame)
  })
  contents.on('render-process-gone', disconnect)
  contents.on('destroyed', disconnect)
}

function offerReloadAfterCrash(window: BrowserWindow, log: LogFile): void {
  window.webContents.on('render-process-gone', (_event, { reason, exitCode }) => {
    if (reason === 'clean-exit') return
    log.write(`The window's process ended: ${reason} (code ${exitCode})`)
    void dialog
      .showMessageBox(window, {
        type: 'error',
        message: 'The window crashed',
        detail: `The lab and its terminals are still running. Details are in ${log.path}.`,
        buttons: ['Reload', 'Quit'],
      })
      .then(({ response }) => (response === 0 && !window.isDestroyed() ? window.webContents.reload() : app.quit()))
  })
}
