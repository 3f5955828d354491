import { app, dialog } from 'electron'
import { writeFileSync } from 'node:fs'
import { parseServeFlags, UsageError } from '../lab/flags.ts'
import { homeFolder } from '../lab/host/paths.ts'
import { isSubcommand } from '../lab/subcommands.ts'
import { checkProcessFolder, selfTestFlag, selfTestUsageError } from '../lab/self-test/command-line.ts'
import { appArguments } from './arguments.ts'
import { launchDesktop } from './desktop.ts'
import { chooseProfile } from './profile.ts'
import { runCommand } from './run-command.ts'
import { printSelfTest, runChecks } from './self-test.ts'
import { onStopRequest } from './stop-request.ts'

/** Electron's entry: chooses between the window, the self-test and the command line. */
const launchedAt = Date.now()
const signals = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const
const launchMarker = process.env.ORRERY_LAUNCH_MARKER
const stopFile = process.env.ORRERY_STOP_FILE
delete process.env.ORRERY_LAUNCH_MARKER
delete process.env.ORRERY_STOP_FILE

async function main(): Promise<void> {
  const argv = appArguments(process.argv, app.isPackaged)
  const checksFolder = checkProcessFolder(argv)
  if (checksFolder) return runChecks(checksFolder)
  if (isSubcommand(argv[0]) || argv[0] === '--version') return handOver(argv)
  if (argv.includes(selfTestFlag)) {
    if (argv.length > 1) throw new UsageError(selfTestUsageError)
    return hasDisplay() ? printSelfTest(markLaunched) : handOver(argv)
  }
  chooseProfile(homeFolder())
  const flags = await parseServeFlags(['--resume', ...argv])
  if (flags === 'help' || flags.headless || !flags.open || flags.windowPort !== 0) return handOver(['serve', ...argv])
  if (!hasDisplay()) throw new UsageError('there is no display for the window; use --headless or --no-open')
  return launchDesktop({ argv, flags, launchedAt, markLaunched })
}

/** `npm start` falls back to the browser if the app dies before this. */
function markLaunched(): void {
  if (launchMarker) writeFileSync(launchMarker, '')
}

/** What needs no native window is handled by the `orrery` command. */
function handOver(argv: readonly string[]): Promise<void> {
  markLaunched()
  return runCommand(argv)
}

function hasDisplay(): boolean {
  const { DISPLAY, WAYLAND_DISPLAY, XDG_SESSION_TYPE } = process.env
  const isChosen = process.argv.some((word) => word.startsWith('--ozone-platform'))
  return (
    process.platform !== 'linux' || Boolean(DISPLAY || WAYLAND_DISPLAY) || XDG_SESSION_TYPE === 'wayland' || isChosen
  )
}

function fail(error: Error): void {
  const usage = error instanceof UsageError
  process.stderr.write(`orrery: ${usage ? error.message : error.stack}\n`)
  // A Windows shortcut has no console to print to.
  if (!usage || process.platform === 'win32') dialog.showErrorBox('Orrery could not start', error.message)
  app.exit(usage ? 2 : 1)
}

for (const signal of signals) process.on(signal, () => app.quit())
if (stopFile) onStopRequest(stopFile, () => process.emit('SIGTERM', 'SIGTERM'))
// Not awaited: Electron waits for this module to finish before it becomes ready.
main().catch(fail)
