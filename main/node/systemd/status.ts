import type { Journal } from '../../kernel/journal.ts'
import type { UnitSummary } from './daemon.ts'
import { exitText } from './processes.ts'
import type { ActiveState, Service } from './service.ts'

export interface UnitStatus {
  readonly declaration: UnitSummary
  /** The main command, with the variables of its last start. */
  readonly argv: readonly string[]
  readonly dropIns: readonly string[]
  readonly environmentFiles: readonly string[]
  readonly state: ActiveState
  /** `running`, `dead`, `auto-restart`. */
  readonly subState: string
  /** When the unit entered this state, in virtual ms. */
  readonly since: number
  /** 0 if the unit is not running. */
  readonly mainPid: number
  readonly journal: Journal
  readonly enabled: boolean
  /** How the main process last ended: `code=exited, status=1/FAILURE`. */
  readonly ended: string | undefined
  /** When the last main process that has ended was started; 0 for never. */
  readonly failedStartAt: number
  readonly wasKilled: boolean
  /** Whether systemd could not execute the main command. */
  readonly execFailed: boolean
  readonly restarts: number
  /** The main process's PID at a time; 0 if that is no longer known. */
  readonly pidAt: (time: number) => number
}

export function statusOf(service: Service, enabled: boolean): UnitStatus {
  const { name, settings, state, subState, since, journal, restarts, launches, lastExit, preinstalled } = service
  const [path = '', ...dropIns] = service.loaded.sources.map((source) => source.path)
  const argv = service.argv ?? settings.ExecStart[0]?.words ?? []
  const declaration = {
    name,
    path,
    description: settings.Description || `${name}.service`,
    documentation: settings.Documentation[0],
    command: argv.join(' '),
    process: preinstalled ? preinstalled.process : argv[0]?.split('/').at(-1),
    log: preinstalled?.log,
    restartMs: settings.restartMs,
  }
  return {
    declaration,
    argv,
    dropIns,
    state,
    subState,
    since,
    journal,
    enabled,
    restarts,
    environmentFiles: settings.EnvironmentFile.map((each) => each.replace(/^-/, '')),
    mainPid: service.main?.pid ?? 0,
    ended: lastExit && exitText(lastExit),
    failedStartAt: launches.at(service.main ? -2 : -1)?.time ?? 0,
    wasKilled: lastExit?.signal !== undefined,
    execFailed: lastExit?.status === 203,
    pidAt: (time) => launches.findLast((launch) => launch.time <= time)?.pid ?? 0,
  }
}
