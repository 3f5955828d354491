import type { SettingWarning } from '../../../../preload/contract/setting-warning.ts'
import { notSimulatedMessage, settingNote } from '../../../api/machinery/settings/settings.ts'
import type { Machine, Process } from '../../../kernel/machine.ts'
import type { Scope } from '../../../kernel/scope.ts'

/** The "not simulated" warnings of the components that run on one machine, for the window. */
class SettingWarnings {
  onChange: (() => void) | undefined
  readonly #byScope = new Map<Scope, readonly SettingWarning[]>()
  readonly #machine: Machine
  #sysctls: readonly SettingWarning[] = []

  constructor(machine: Machine) {
    this.#machine = machine
  }

  /** Replaces a component's warnings. They are removed when its scope closes. */
  set(scope: Scope, component: string, settings: readonly string[]): void {
    if (!this.#byScope.has(scope)) {
      if (settings.length === 0 || scope.closed) return
      scope.onClose(() => {
        this.#byScope.delete(scope)
        this.onChange?.()
      })
    }
    this.#byScope.set(scope, this.#recorded(component, settings, this.#byScope.get(scope)))
    this.onChange?.()
  }

  /** Kernel parameters belong to no process, so their warnings have no scope. */
  setSysctls(settings: readonly string[]): void {
    this.#sysctls = this.#recorded('sysctl', settings, this.#sysctls)
    this.onChange?.()
  }

  list(): SettingWarning[] {
    return [...this.#byScope.values(), this.#sysctls].flat()
  }

  /** Adds the settings that are new to the lab's notes. */
  #recorded(component: string, settings: readonly string[], before: readonly SettingWarning[] = []): SettingWarning[] {
    const { kernel, name } = this.#machine
    for (const setting of settings)
      if (!before.some((known) => known.setting === setting))
        kernel.notes.record(settingNote(component, setting), `node ${name}`)
    return settings.map((setting) => ({ component, setting }))
  }
}

const byMachine = new WeakMap<Machine, SettingWarnings>()

export function settingWarnings(machine: Machine): SettingWarnings {
  let warnings = byMachine.get(machine)
  if (!warnings) byMachine.set(machine, (warnings = new SettingWarnings(machine)))
  return warnings
}

/** Warns in the process's log and in the window. */
export function warnNotSimulated(process: Process, settings: readonly string[]): void {
  for (const setting of settings) process.journal.warning(notSimulatedMessage, { setting })
  settingWarnings(process.machine).set(process.scope, process.name, settings)
}
