import type { LabState } from '../../preload/contract/lab.ts'
import { LabUsageError } from '../lab/lifecycle/lab.ts'
import { isFirstLaunch } from '../lab/first-launch.ts'
import { openLab } from '../lab/open-lab.ts'
import { productFolder } from '../lab/host/paths.ts'
import { labOptionsOf, parseServeFlags, serveUsage, UsageError, type ServeFlags } from '../lab/flags.ts'
import { openBrowser } from './open-browser.ts'
import { stateReporter } from './state-reporter.ts'
import { startWindowServer, type WindowServer } from './window-server.ts'
import { writeEscaped } from '../lab/host/write-escaped.ts'

/** Under `npm start`, one Ctrl-C arrives from the terminal and again from the launcher. A later one ends the process at once. */
const repeatedSignalMs = 1_000

/** `orrery serve`. Exit codes: 0 stopped by a signal, 1 the lab broke, 2 it was asked for wrongly. */
export async function serve(argv: readonly string[], command = 'serve'): Promise<number> {
  const launchedAt = Date.now() - Math.round(process.uptime() * 1000)
  let flags: ServeFlags | 'help'
  try {
    flags = await parseServeFlags(argv)
  } catch (error) {
    if (!(error instanceof UsageError)) throw error
    writeEscaped(process.stderr, `orrery ${command}: ${error.message}\n`)
    return 2
  }
  if (flags === 'help') {
    process.stdout.write(serveUsage)
    return 0
  }
  return run(flags, launchedAt)
}

export const replayUsage = `Open a rehearsal's replay file in the window, paused just before its finding.

Usage:
  orrery replay FILE [flags]

The flags are those of "orrery serve". Your stored labs are not opened.
`

/** `orrery replay`: `serve` with a throwaway lab behind the replay. */
export function replay([file, ...flags]: readonly string[]): Promise<number> {
  if (file !== undefined && !file.startsWith('-')) return serve(['--ephemeral', `--replay=${file}`, ...flags], 'replay')
  const isHelp = file === '--help' || file === '-h'
  ;(isHelp ? process.stdout : process.stderr).write(replayUsage)
  return Promise.resolve(isHelp ? 0 : 2)
}

async function run(flags: ServeFlags, launchedAt: number): Promise<number> {
  const product = productFolder()
  const isFirst = isFirstLaunch(flags)
  const open = openLab(labOptionsOf(flags, 'server', launchedAt), {
    openExternal: async (url) => openBrowser(url),
    reopensLesson: !flags.namesLab,
  })
  let window: WindowServer | undefined
  const print = (line: string): void => writeEscaped(process.stderr, `orrery serve: ${line}\n`)
  let exit!: (code: number) => void
  const exiting = new Promise<number>((resolve) => (exit = resolve))
  for (const signal of ['SIGTERM', 'SIGINT', 'SIGHUP'] as const) {
    const stop = (): void => {
      exit(0)
      setTimeout(() => process.off(signal, stop), repeatedSignalMs).unref()
    }
    process.on(signal, stop)
  }

  const report = stateReporter(print)
  let announced: LabState['phase'] | undefined
  const onState = (state: LabState): void => {
    report(state)
    const { phase, server, kubeconfigPath: kubeconfig, startupMs, cause } = state
    // A window stays open to offer a safe start or another lab.
    if (phase === 'failed' && (!window || (!announced && !state.crashed))) {
      exit(open.lab.error instanceof LabUsageError ? 2 : 1)
    }
    if (announced === 'ready' || announced === phase || (phase !== 'ready' && phase !== 'degraded')) return
    announced = phase
    const line = { ready: phase === 'ready', server, kubeconfig, window: window?.url ?? null, startupMs, cause }
    process.stdout.write(`${JSON.stringify(line)}\n`)
  }
  try {
    if (!flags.headless) {
      // A script may never open the window, and needs no second cluster.
      const onPage = isFirst ? () => open.welcome() : undefined
      window = await startWindowServer({ product, services: open.services, port: flags.windowPort, onPage })
      if (process.stdout.isTTY || !flags.open) process.stdout.write(`Orrery's window: ${window.url}\n`)
      if (flags.open) window.open()
    }
    open.onChange(onState)
    // A failure arrives as a state.
    open.lab.start().catch(() => {})
    open.openFiles(flags.files)
  } catch (error) {
    print((error as Error).message)
    exit((error as NodeJS.ErrnoException).code === 'EADDRINUSE' ? 2 : 1)
  }
  const code = await exiting
  await window?.close()
  await open.close()
  // Terminals and sockets that a peer keeps half-open must not keep the process.
  setImmediate(() => process.exit(code))
  return code
}
