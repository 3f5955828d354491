export interface ExecCommand {
  readonly words: readonly string[]
  /** Any of `-` (ignore a failure), `:` (expand no variables), and `+` or `!` (run as root). */
  readonly prefixes: string
}

export const execSteps = [
  'ExecStartPre',
  'ExecStart',
  'ExecStartPost',
  'ExecReload',
  'ExecStop',
  'ExecStopPost',
] as const
export type ExecStep = (typeof execSteps)[number]

export const wordLists = [
  'Documentation',
  'Requires',
  'Wants',
  'PartOf',
  'Before',
  'After',
  'WantedBy',
  'RequiredBy',
  'SuccessExitStatus',
  'RestartPreventExitStatus',
  'StateDirectory',
  'LogsDirectory',
] as const
export const pathLists = ['EnvironmentFile', 'ConditionPathExists'] as const

const defaultTexts = {
  Description: '',
  Type: 'simple',
  Restart: 'no',
  NotifyAccess: 'main',
  WorkingDirectory: '/',
  User: '',
  Group: '',
  StandardOutput: 'journal',
  StandardError: 'inherit',
  SyslogIdentifier: '',
  KillMode: 'control-group',
  KillSignal: 'SIGTERM',
}
export type TextDirective = keyof typeof defaultTexts
export const defaultText = (name: TextDirective): string => defaultTexts[name]

/** A service's directives, from its unit file and drop-ins. */
export interface UnitSettings
  extends
    Record<TextDirective, string>,
    Record<ExecStep, ExecCommand[]>,
    Record<(typeof wordLists)[number] | (typeof pathLists)[number], string[]> {
  Environment: Map<string, string>
  RemainAfterExit: boolean
  StartLimitBurst: number
  restartMs: number
  stopTimeoutMs: number
  startTimeoutMs?: number
  startLimitIntervalMs?: number
  loadState: 'loaded' | 'bad-setting' | 'error' | 'masked' | 'not-found'
  /** What systemd logs when it loads the files. */
  readonly warnings: string[]
  /** The settings that are not simulated, each with its file. */
  readonly ignored: Set<string>
  /** A feature that is not simulated, and without which the service cannot run. */
  refused?: string
}

const emptyLists = <Name extends string>(names: readonly Name[]): Record<Name, never[]> =>
  Object.fromEntries(names.map((name) => [name, [] as never[]])) as Record<Name, never[]>

export const defaultSettings = (loadState: UnitSettings['loadState'] = 'loaded'): UnitSettings => ({
  ...defaultTexts,
  ...emptyLists([...execSteps, ...wordLists, ...pathLists]),
  Environment: new Map(),
  RemainAfterExit: false,
  StartLimitBurst: 5,
  restartMs: 100,
  stopTimeoutMs: 90_000,
  loadState,
  warnings: [],
  ignored: new Set(),
})
