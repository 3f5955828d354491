import { app, dialog } from 'electron'
import { spawn } from 'node:child_process'
import { mkdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { parseServeFlags, UsageError } from '../lab/flags.ts'
import { homeFolder, productFolder } from '../lab/host/paths.ts'
import { checkProcessFolder, selfTestFlag, selfTestUsageError } from '../self-test/command-line.ts'
import { appArguments } from './arguments.ts'
import { launchDesktop } from './desktop.ts'
import { printSelfTest, runChecks } from './self-test.ts'

/** Electron's entry: chooses between the window, the self-test and the command line. */
const launchedAt = Date.now()
const product = productFolder()
const home = homeFolder()
const signals = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const
const launchMarker = process.env.ORRERY_LAUNCH_MARKER
delete process.env.ORRERY_LAUNCH_MARKER

async function main(): Promise<void> {
  const argv = appArguments(process.argv, app.isPackaged)
  const checksFolder = checkProcessFolder(argv)
  if (checksFolder) return runChecks(checksFolder)
  if (argv.includes(selfTestFlag)) {
    if (argv.length > 1) throw new UsageError(selfTestUsageError)
    return printSelfTest(markLaunched)
  }
  if (process.env.ORRERY_HOME) useProfileInHome()
  if (argv[0] === 'rehearse') return runCommand(argv)
  const flags = await parseServeFlags(['--resume', ...argv])
  if (flags === 'help' || flags.headless || !flags.open || flags.windowPort !== 0) return runCommand(['serve', ...argv])
  return launchDesktop({ argv, flags, launchedAt, markLaunched })
}

/** `npm start` falls back to the browser if the app dies before this. */
function markLaunched(): void {
  if (launchMarker) writeFileSync(launchMarker, '')
}

/** The single-instance lock belongs to the profile, so each ORRERY_HOME can have its own instance. */
function useProfileInHome(): void {
  try {
    mkdirSync(join(home, 'profile'), { recursive: true })
    app.setPath('userData', join(home, 'profile'))
  } catch {
    // The window reports an unwritable home when the lab fails to start.
  }
}

/** What needs no native window is handled by the `orrery` command. */
function runCommand(argv: readonly string[]): void {
  const child = spawn(process.execPath, [join(product, 'out', 'main', 'orrery.js'), ...argv], {
    stdio: 'inherit',
    env: { ...process.env, ELECTRON_RUN_AS_NODE: '1' },
  })
  child.on('error', fail).on('exit', (code) => app.exit(code ?? 1))
  app.on('before-quit', (event) => {
    event.preventDefault()
    child.kill()
  })
}

function fail(error: Error): void {
  const usage = error instanceof UsageError
  process.stderr.write(`orrery: ${usage ? error.message : error.stack}\n`)
  // A Windows shortcut has no console to print to.
  if (!usage || process.platform === 'win32') dialog.showErrorBox('Orrery could not start', error.message)
  app.exit(usage ? 2 : 1)
}

for (const signal of signals) process.on(signal, () => app.quit())
// Not awaited: Electron waits for this module to finish before it becomes ready.
main().catch(fail)
