import type { HelpCalls, HelpStreams, HelpTopic } from '../../../preload/contract/help.ts'
import type { LabState } from '../../../preload/contract/lab.ts'
import type { LabServices } from '../../../preload/contract/services.ts'
import type { CurrentLab } from '../lifecycle/current-lab.ts'
import { loginEnvironment } from '../host/login-environment.ts'
import type { Lab } from '../lifecycle/lab.ts'
import type { Connection } from '../remote/client/connection.ts'
import type { AppLog } from './app-log.ts'

export interface Help {
  readonly calls: Pick<LabServices['calls'], keyof HelpCalls>
  readonly streams: Pick<LabServices['streams'], keyof HelpStreams>
  /** Asks the window to show a topic. */
  show(topic: HelpTopic): void
  diagnostics(userAgent?: string): Promise<string>
}

/** Serves the Help menu, and logs the lab's changes of state for it. */
export function helpServices(current: CurrentLab<Lab>, connection: () => Connection | undefined, log: AppLog): Help {
  const listeners = new Set<(topic: HelpTopic) => void>()
  current.onChange(stateLogger(log))
  const diagnostics = async (userAgent?: string): Promise<string> => {
    const [{ diagnosticsText }, environment] = await Promise.all([import('./diagnostics.ts'), loginEnvironment()])
    const { state: remote, secrets = [] } = connection() ?? {}
    return diagnosticsText({ lab: current.state, remote, log: log.read(), userAgent, environment, secrets })
  }
  return {
    calls: { 'help.diagnostics': ({ userAgent }) => diagnostics(String(userAgent).slice(0, 300)) },
    streams: {
      'help.requests': (_, emit) => {
        listeners.add(emit)
        return () => listeners.delete(emit)
      },
    },
    show: (topic) => listeners.forEach((listener) => listener(topic)),
    diagnostics,
  }
}

function stateLogger(log: AppLog): (state: LabState) => void {
  let logged: string[] = []
  return ({ name, phase, server, failure, cause, warnings = [] }) => {
    const lines = [`${phase} ${failure ?? cause ?? server}`, ...warnings].map((text) => `Lab ${name}: ${text}`)
    for (const line of lines) if (!logged.includes(line)) log.write(line)
    logged = lines
  }
}
