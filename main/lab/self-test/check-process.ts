import { inspect } from 'node:util'
import type { LabState } from '../../../preload/contract/lab.ts'
import { childProcess } from './checks/child-process.ts'
import { CheckContext, type Check } from './checks/context.ts'
import { jq, pglite, quickJs, sqlite } from './checks/engines.ts'
import { hostTerminal, interrupt } from './checks/host-terminal.ts'
import { start, stop } from './checks/lifecycle.ts'
import { outOfMemory } from './checks/out-of-memory.ts'
import { settings } from './checks/settings.ts'
import { exec, portForward } from './checks/streams.ts'
import { http2, mutualTls } from './checks/tls.ts'
import { Journal } from './journal.ts'
import type { CheckName } from './plan.ts'

const checks: Readonly<Record<CheckName, Check>> = {
  lab: start,
  mutualTls,
  http2,
  exec,
  portForward,
  hostTerminal,
  interrupt,
  jq,
  quickJs,
  sqlite,
  pglite,
  stop,
  childProcess,
  settings,
  outOfMemory,
}

/** Runs the checks that the supervisor assigned, up to the first failure. The caller then ends the process. */
export async function runCheckProcess(folder: string, host: LabState['host']): Promise<void> {
  const journal = new Journal(folder)
  const { checks: names, supervisorPid } = journal.assignment()
  leaveUserHome(folder)
  const context = new CheckContext(folder, host, (text) => journal.append({ type: 'step', text }))
  // Without a listener, Electron would show a dialog and wait.
  const uncaught = new Promise<never>((_, reject) => {
    process.on('uncaughtException', reject).on('unhandledRejection', reject)
  })
  const orphaned = supervisorGone(supervisorPid)
  const run = (name: string): Promise<string | void> =>
    Promise.race([checks[name as CheckName](context), uncaught, orphaned])
  try {
    for (const name of names) journal.append({ type: 'passed', text: (await run(name)) ?? '' })
  } catch (error) {
    journal.append({ type: 'failed', text: describe(error) })
  } finally {
    await context.close()
  }
}

/** Keeps shells and kubectl from the user's start-up files and caches. Electron needed the real home to start. */
function leaveUserHome(folder: string): void {
  process.env.HOME = folder
  for (const name of ['ZDOTDIR', 'XDG_CONFIG_HOME', 'XDG_DATA_HOME', 'KUBERC', 'KUBECACHEDIR']) delete process.env[name]
}

/** Only the supervisor enforces time limits, so a check must not outlive it. */
function supervisorGone(pid: number): Promise<never> {
  return new Promise((_, reject) => {
    setInterval(() => {
      try {
        process.kill(pid, 0)
      } catch {
        reject(new Error('the self-test was ended'))
      }
    }, 1_000)
  })
}

function describe(error: unknown): string {
  if (!(error instanceof Error)) return inspect(error)
  const { code = '' } = error as NodeJS.ErrnoException
  return error.message.includes(code) ? error.message : `${error.message} (${code})`
}
