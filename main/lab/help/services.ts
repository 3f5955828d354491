import type { HelpCalls } from '../../../preload/contract/help.ts'
import type { LabState } from '../../../preload/contract/lab.ts'
import type { LabServices } from '../../../preload/contract/services.ts'
import type { CurrentLab } from '../lifecycle/current-lab.ts'
import { loginEnvironment } from '../host/login-environment.ts'
import type { Lab } from '../lifecycle/lab.ts'
import type { Connection } from '../remote/client/connection.ts'
import type { AppLog } from './app-log.ts'

type Calls = Pick<LabServices['calls'], keyof HelpCalls>

/** Serves the diagnostics, and logs the lab's changes of state for them. */
export function helpCalls(current: CurrentLab<Lab>, connection: () => Connection | undefined, log: AppLog): Calls {
  current.onChange(stateLogger(log))
  const diagnostics = async (userAgent: string): Promise<string> => {
    const [{ diagnosticsText }, environment] = await Promise.all([import('./diagnostics.ts'), loginEnvironment()])
    const { state: remote, secrets = [] } = connection() ?? {}
    return diagnosticsText({ lab: current.state, remote, log: log.read(), userAgent, environment, secrets })
  }
  return { 'help.diagnostics': ({ userAgent }) => diagnostics(String(userAgent).slice(0, 300)) }
}

function stateLogger(log: AppLog): (state: LabState) => void {
  let logged: string[] = []
  return ({ name, phase, server, failure, cause, warnings = [] }) => {
    const lines = [`${phase} ${failure ?? cause ?? server}`, ...warnings].map((text) => `Lab ${name}: ${text}`)
    for (const line of lines) if (!logged.includes(line)) log.write(line)
    logged = lines
  }
}
