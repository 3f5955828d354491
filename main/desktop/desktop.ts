import { app, BrowserWindow, Menu, shell } from 'electron'
import { join } from 'node:path'
import { isAwaited, isFirstLaunch } from '../lab/first-launch.ts'
import { labOptionsOf, UsageError, type ServeFlags } from '../lab/flags.ts'
import { useLoginShell } from '../lab/host/login-environment.ts'
import { homeFolder, productFolder } from '../lab/host/paths.ts'
import { writeEscaped } from '../lab/host/write-escaped.ts'
import { openLab, type OpenLab } from '../lab/open-lab.ts'
import { relaunchArguments } from './arguments.ts'
import { fileDialogs } from './file-dialogs.ts'
import { LogFile } from './log-file.ts'
import { Quitting } from './quitting.ts'
import { becomeOnlyInstance, onLaterLaunch } from './single-instance.ts'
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

/** Opens one window on one lab, or hands the launch's files to the app that is already running. */
export async function launchDesktop(launch: Launch): Promise<void> {
  const describesLab = launch.argv.some((word) => /^--(?!replay(=|$)|resume$|$)/.test(word))
  if (await becomeOnlyInstance(describesLab ? [] : launch.flags.files)) return runDesktop(launch)
  if (describesLab) throw new UsageError('Orrery is already running. Quit it first, or switch labs in its window.')
  app.exit(0)
}

async function runDesktop({ flags, launchedAt, markLaunched }: Launch): Promise<void> {
  log.capture(process.stderr)
  process.on('uncaughtExceptionMonitor', (error) => log.write(error.stack ?? String(error)))
  log.write(`Orrery ${app.getVersion()} on ${process.platform} ${process.arch}, Node ${process.versions.node}`)
  useLoginShell((message) => log.write(message))
  followSystemProxy()

  const isFirst = isFirstLaunch(flags)
  const open = openLab(labOptionsOf(flags, 'desktop', launchedAt), {
    openExternal: (url) => shell.openExternal(url),
    ...fileDialogs,
    log,
    reopensLesson: !flags.namesLab,
  })
  const quitting = new Quitting(open, log)
  handleLaterLaunches(open, quitting)
  const { lab } = open
  // On failure the lab's state says why, and the window shows it.
  void (isFirst && !isAwaited(flags) ? open.startBehindGuide() : lab.start()).catch(() => {
    if (lab.state.failure) writeEscaped(process.stderr, `orrery: ${lab.state.failure}\n`)
  })

  open.openFiles(flags.files)
  if (isFirst) open.welcome()

  // Otherwise Electron builds a default menu, which the window's replaces.
  Menu.setApplicationMenu(null)
  await app.whenReady()
  if (quitting.isClosing) return
  preventAppNap(process.platform)
  const icon = join(product, 'resources', 'icons', 'window.png')
  app.setAboutPanelOptions({
    applicationName: 'Orrery',
    applicationVersion: app.getVersion(),
    copyright: `Simulates Kubernetes ${open.lab.state.kubernetesVersion}. Apache License 2.0.`,
    iconPath: icon,
  })
  const window = createWindow({ product, home, icon, log, open })
  quitting.guard(window)
  window.webContents.once('did-finish-load', markLaunched)
}

function handleLaterLaunches(open: OpenLab, quitting: Quitting): void {
  let isRelaunching = false
  onLaterLaunch((files, hasOwnProcess) => {
    if (!quitting.isClosing) {
      open.openFiles(files)
      const [window] = BrowserWindow.getAllWindows()
      if (window?.isMinimized()) window.restore()
      window?.focus()
    } else if (!hasOwnProcess && !isRelaunching) {
      isRelaunching = true
      app.relaunch({ args: [...relaunchArguments(process.argv, app.isPackaged), ...files] })
    }
  })
}
