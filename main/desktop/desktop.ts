import { app, dialog, Menu, shell, type BrowserWindow } from 'electron'
import { join } from 'node:path'
import { labOptionsOf, unappliedFlagsWarning, UsageError, type ServeFlags } from '../lab/flags.ts'
import { useLoginShell } from '../lab/host/login-environment.ts'
import { homeFolder, productFolder } from '../lab/host/paths.ts'
import { openLab, type OpenLab } from '../lab/open-lab.ts'
import { releaseAllLocks } from '../lab/store/lock.ts'
import { fileDialogs } from './file-dialogs.ts'
import { LogFile } from './log-file.ts'
import { applicationMenu } from './menus.ts'
import { menuActions } from './native-actions.ts'
import { followSystemProxy, preventAppNap } from './system-integration.ts'
import { createWindow } from './window.ts'

export interface Launch {
  /** The arguments meant for Orrery. */
  readonly argv: readonly string[]
  readonly flags: ServeFlags
  readonly launchedAt: number
  /** Called when the window has loaded. */
  readonly markLaunched: () => void
}

const product = productFolder()
const home = homeFolder()
const log = new LogFile(join(home, 'logs', 'orrery.log'))

/** Opens one window on one lab, unless the app is already running. */
export async function launchDesktop(launch: Launch): Promise<void> {
  if (app.requestSingleInstanceLock()) return runDesktop(launch)
  if (launch.argv.length > 0)
    throw new UsageError('Orrery is already running. Quit it first, or switch labs in its window.')
  app.exit(0)
}

async function runDesktop({ flags, launchedAt, markLaunched }: Launch): Promise<void> {
  log.capture(process.stderr)
  process.on('uncaughtExceptionMonitor', (error) => log.write(error.stack ?? String(error)))
  log.write(`Orrery ${app.getVersion()} on ${process.platform} ${process.arch}, Node ${process.versions.node}`)
  useLoginShell((message) => log.write(message))
  followSystemProxy()

  const open = openLab(labOptionsOf(flags, 'desktop', launchedAt), {
    openExternal: (url) => shell.openExternal(url),
    ...fileDialogs,
    log,
  })
  closeBeforeQuit(open)
  const { lab } = open
  // On failure the lab's state says why, and the window shows it.
  const started = lab.start().catch(() => undefined)

  open.openFiles(flags.files)

  await app.whenReady()
  preventAppNap(process.platform)
  const icon = join(product, 'resources', 'icons', 'icon.png')
  app.setAboutPanelOptions({
    applicationName: 'Orrery',
    applicationVersion: app.getVersion(),
    copyright: `Simulates Kubernetes ${open.lab.state.kubernetesVersion}. Apache License 2.0.`,
    iconPath: icon,
  })
  const menu = applicationMenu(process.platform, menuActions(open, log))
  Menu.setApplicationMenu(Menu.buildFromTemplate(menu))
  const window = createWindow({ product, home, icon, log, services: open.services })
  closeAtSessionEnd(window)
  window.webContents.once('did-finish-load', markLaunched)
  void started.then((running) => {
    const message = running && unappliedFlagsWarning(flags, lab.spec)
    if (!message || window.isDestroyed()) return
    log.write(message)
    void dialog.showMessageBox(window, { type: 'warning', message })
  })
  app.on('second-instance', () => {
    if (window.isDestroyed()) return
    if (window.isMinimized()) window.restore()
    window.focus()
  })
}

/** Holds every quit request until the lab is on disk and its terminals have exited. */
function closeBeforeQuit(open: OpenLab): void {
  let closing: Promise<void> | undefined
  let closed = false
  app.on('window-all-closed', () => app.quit())
  app.on('before-quit', (event) => {
    if (closed) return
    event.preventDefault()
    closing ??= open
      .close()
      .catch((error: unknown) => log.write(`Closing the lab failed: ${String(error)}`))
      .finally(() => {
        closed = true
        setImmediate(() => app.quit())
      })
  })
}

/** Windows emits no `before-quit` for a shutdown or logout, and kills the app once `session-end` has returned. */
function closeAtSessionEnd(window: BrowserWindow): void {
  window.on('query-session-end', () => app.quit())
  window.on('session-end', () => {
    log.write('Windows ended the session before the lab had stopped')
    releaseAllLocks()
  })
}
