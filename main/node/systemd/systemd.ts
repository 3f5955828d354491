import type { Journal } from '../../kernel/journal.ts'
import { objectKey } from '../../api/machinery/component-record.ts'
import { exposeCountdowns, type OwnCountdown } from '../../api/machinery/countdowns.ts'
import type { Machine } from '../../kernel/machine.ts'
import { noteText, NotSimulatedError } from '../../kernel/not-simulated.ts'
import { code, prose } from '../../text/marked-text.ts'
import { DaemonGroup, declaredSource, processOf, type UnitDeclaration } from './daemon.ts'
import { StartJobs, type JobResult } from './jobs.ts'
import { onNotifyReady } from './notify.ts'
import { CommandError, fullName, isDebianUnit, manual } from './options.ts'
import { logAsSystemd, type ControlGroup } from './processes.ts'
import { Service, type Manager } from './service.ts'
import { statusOf, type UnitStatus } from './status.ts'
import { breakCycles, isAfter, type Transaction } from './transaction.ts'
import { defaultSettings } from './unit-file/settings.ts'
import { adminFolder, haveSameSources, UnitFiles, type LoadedUnit } from './unit-file/unit-files.ts'

export { exitUnit, processOf, type UnitDeclaration } from './daemon.ts'
export type { UnitStatus } from './status.ts'

/** A machine's files and executables. Without them, only the preinstalled units run. */
export interface SystemdHost {
  readonly files: UnitFiles
  hostname(): string
  /** Whether a preinstalled unit's executable is still its package's. */
  isAsInstalled(executable: string): boolean
  wasDeleted?(path: string): boolean
  /** Whether a file exists, and is not the one that its package installed. */
  wasEdited?(path: string): boolean
  controlGroup(unit: string, journal: Journal): ControlGroup
}

export const bootLinkPath = (name: string): string => `${adminFolder}/multi-user.target.wants/${name}.service`

const bootTargets = /^(?:sysinit|basic|network(?:-online)?|multi-user|graphical|default)\.target\.(?:wants|requires)$/
/** A further unit replaces an unused one and its journal, or else is refused. */
const unitsMax = 256

const loadErrors = {
  'not-found': 'not found.',
  masked: 'is masked.',
  'bad-setting': 'has a bad unit file setting.',
  error: 'failed to load properly, please adjust/correct and reload service manager: Bad message',
}

const notFound = (): LoadedUnit => ({ sources: [], settings: defaultSettings('not-found') })

const isGone = ({ settings, state }: Service): boolean => settings.loadState === 'not-found' && state === 'inactive'

/** A machine's service manager: loads units, and starts and stops them with their dependencies. */
export class Systemd {
  /** Boot times, oldest first. */
  readonly boots: number[] = []
  readonly files: UnitFiles
  readonly #machine: Machine
  readonly #host: SystemdHost | undefined
  readonly #manager: Manager
  readonly #services = new Map<string, Service>()
  readonly #jobs = new StartJobs()
  /** When each unit was last asked for. */
  readonly #usedAt = new WeakMap<Service, number>()
  #nextPid = 612

  constructor(machine: Machine, preinstalled: readonly UnitDeclaration[], host?: SystemdHost) {
    this.#machine = machine
    this.#host = host
    this.files = host?.files ?? new UnitFiles()
    this.#manager = {
      machine,
      files: this.files,
      controlGroup: (service) => this.#controlGroup(service),
      onAutoRestart: (service) => void this.#restart(this.#withDependents(service).slice(1)),
    }
    for (const unit of preinstalled) this.#add(unit.name, this.#read(unit.name, unit) ?? notFound(), unit)
    onNotifyReady(machine.stack, (pid) => this.#ownerOf(pid)?.notifyReady(pid))
    exposeCountdowns(machine, () => this.#countdowns())
  }

  /** Starts the enabled units, except those in `without`, which the caller starts later. */
  boot(without: readonly string[] = []): void {
    if (this.boots.push(this.#machine.kernel.now()) > 1) this.reload()
    this.#machine.uptime.onClose(() => {
      this.#jobs.clear()
      for (const service of this.#services.values()) service.powerOff()
    })
    const linked = this.files
      .list(adminFolder)
      .flatMap((name) => (bootTargets.test(name) ? this.files.entries(name) : []))
    const wanted = new Set(linked.map((name) => this.#services.get(name.replace(/\.service$/, '')) ?? this.load(name)))
    const enabled = this.services().filter((service) =>
      this.#host ? wanted.has(service) : service.preinstalled?.enabled,
    )
    this.#startAll(enabled.filter(({ name }) => !without.includes(name)))
  }

  *#countdowns(): Iterable<OwnCountdown> {
    const machine = this.#machine.name
    for (const { name, restartsAt } of this.#services.values())
      if (restartsAt !== undefined)
        yield {
          object: objectKey('Node', machine),
          at: restartsAt,
          label: 'unit restarts',
          event: `the restart of ${name}`,
          sentence: prose`systemd tries again to start ${code(`${name}.service`)} on ${code(machine)}`,
          isDiagnosis: true,
        }
  }

  /** The loaded units. */
  services(): Service[] {
    return [...this.#services.values()]
  }

  names(): string[] {
    return [...this.#services.keys()]
  }

  /** The status of a loaded unit. It loads nothing, so an observer may call it. */
  find(name: string): UnitStatus | undefined {
    const service = this.#services.get(name.replace(/\.service$/, ''))
    return service && statusOf(service, this.#isEnabled(service))
  }

  /** Throws systemd's error if the unit is not loaded. */
  status(name: string): UnitStatus {
    const status = this.find(name)
    if (!status) throw new Error(`Unit ${fullName(name)} could not be found.`)
    return status
  }

  /** The unit whose main command is this program, whatever its state. */
  running(program: string): UnitStatus | undefined {
    const units = this.names()
      .map((name) => this.status(name))
      .filter(({ declaration }) => processOf(declaration) === program)
    return units.find(({ mainPid }) => mainPid) ?? units[0]
  }

  /** The name of the unit that started a process, which may have ended. */
  unitOf({ pid, image }: { readonly pid: number; readonly image: string }): string | undefined {
    const started = ({ launches }: Service): boolean => launches.some((launch) => launch.pid === pid)
    return image === '' ? (this.#ownerOf(pid) ?? this.services().find(started))?.name : undefined
  }

  /** Finds a unit. As systemd forgets one that is neither in use nor enabled, such a unit's files are read again. */
  load(unit: string): Service | undefined {
    const name = /^([\w:.\\-]{1,200}(?:@[\w:.\\-]{0,200})?)\.service$/.exec(fullName(unit))?.[1]
    if (name === undefined) return undefined
    const known = this.#services.get(name)
    if (!known) {
      const loaded = this.#read(name)
      return loaded && this.#makeRoom() ? this.#touch(this.#add(name, loaded)) : undefined
    }
    if (isGone(known) || (known.state === 'inactive' && !this.#isEnabled(known))) this.#refresh(known)
    return isGone(known) ? undefined : this.#touch(known)
  }

  /** The service that stands in for a socket unit: the one of the same name, if it requires that socket. */
  serviceOfSocket(unit: string): Service | undefined {
    if (!unit.endsWith('.socket') || !this.files.entries().includes(unit)) return undefined
    const service = this.load(unit.slice(0, -'.socket'.length))
    return service?.settings.Requires.includes(unit) ? service : undefined
  }

  #touch(service: Service): Service {
    this.#usedAt.set(service, this.#machine.kernel.now())
    return service
  }

  /**
   * Unloads an unused unit if all slots are taken, and returns whether one is free. systemd unloads such units at once,
   * but here a unit holds its own journal, so it stays as long as it can.
   */
  #makeRoom(): boolean {
    if (this.#services.size < unitsMax) return true
    const queued = new Set(this.#jobs.services())
    // A caller may still hold a unit that it loaded at this instant.
    const unused = this.services().filter(
      (service) =>
        service.state === 'inactive' &&
        this.#usedAt.get(service) !== this.#machine.kernel.now() &&
        !service.preinstalled &&
        !queued.has(service) &&
        !service.group?.members().length,
    )
    const unloaded =
      unused.find(isGone) ??
      unused.find((service) => service.launches.length === 0 && !this.#isEnabled(service)) ??
      unused.find((service) => !this.#isEnabled(service))
    unloaded?.group?.remove()
    return unloaded !== undefined && this.#services.delete(unloaded.name)
  }

  /** `systemctl daemon-reload`. */
  reload(): void {
    for (const service of this.#services.values()) this.#refresh(service)
    for (const name of this.files.entries()) this.load(name)
  }

  sourcesOnDisk({ name, preinstalled }: Service): LoadedUnit['sources'] {
    return this.#read(name, preinstalled)?.sources ?? []
  }

  needsReload(service: Service): boolean {
    const onDisk = this.sourcesOnDisk(service)
    const from = this.#hasStandInFor(service, onDisk[0]?.path) ? 1 : 0
    return !haveSameSources(service.loaded.sources.slice(from), onDisk.slice(from))
  }

  /** Whether the unit was loaded before the first login installed its package's file, which is still unchanged. */
  #hasStandInFor({ preinstalled, loaded }: Service, path: string | undefined): boolean {
    if (!preinstalled || path !== preinstalled.path) return false
    return loaded.sources[0]?.text === declaredSource(preinstalled).text && !this.#host?.wasEdited?.(path)
  }

  /** Replaces a stand-in with its package's file, unless that would also load an edit. */
  #loadPackageFile(service: Service): void {
    if (service.preinstalled && !this.needsReload(service)) this.#refresh(service)
  }

  /** Creates or removes the links of a unit's [Install] section, and returns their paths. */
  enable(name: string, enabled: boolean): string[] {
    const service = this.#require(name)
    this.#refresh(service)
    const { WantedBy, RequiredBy } = service.settings
    const links = enabled
      ? [...new Set([...WantedBy.map((unit) => `${unit}.wants`), ...RequiredBy.map((unit) => `${unit}.requires`)])]
          .filter((folder) => !folder.includes('/'))
          .map((folder) => `${adminFolder}/${folder}/${service.name}.service`)
          .filter((path) => !this.files.find(path, false))
      : this.files.linksTo(service.name)
    for (const path of links)
      if (enabled) this.files.link(path, service.loaded.sources[0]!.path)
      else this.files.unlink(path)
    return links
  }

  /** Starts a unit without waiting. A failure is only logged. */
  start(name: string): void {
    const service = this.load(name)
    if (!service) return
    this.#loadPackageFile(service)
    this.#startAll([service])
  }

  /** Resolves when the job is done. Throws CommandError if the unit, or a unit that it requires, cannot be loaded. */
  async startUnit(name: string, restart = false): Promise<JobResult> {
    const service = this.#require(name)
    this.#loadPackageFile(service)
    const stopped = restart ? this.#withDependents(service) : []
    let transaction = this.#plan(service, stopped)
    if (restart) {
      await this.#stopAll(stopped)
      // Units may have started, stopped or been reloaded meanwhile.
      transaction = this.#plan(this.#services.get(service.name) ?? this.#require(name), [])
    }
    return new Promise((resolve) => {
      this.#jobs.add(transaction, resolve)
      this.#startAgain(stopped.slice(1))
    })
  }

  /** Also stops the units that require this one, or are part of it. */
  async stop(name: string): Promise<void> {
    const service = this.load(name)
    if (service) await this.#stopAll(this.#withDependents(service))
  }

  async restart(name: string): Promise<void> {
    await this.startUnit(name, true)
  }

  async #restart(services: readonly Service[]): Promise<void> {
    await this.#stopAll(services)
    this.#startAgain(services)
  }

  /** A stopped unit may have been unloaded since. */
  #startAgain(services: readonly Service[]): void {
    this.#startAll(services.flatMap(({ name }) => this.#services.get(name) ?? this.load(name) ?? []))
  }

  async #stopAll(services: readonly Service[]): Promise<void> {
    const left = [...services]
    while (left.length > 0) {
      const last = left.findIndex((each) => !left.some((other) => other !== each && isAfter(other, each)))
      const [service] = left.splice(last, 1) as [Service]
      this.#jobs.cancel(service)
      await new Promise<void>((resolve) => service.stop(resolve))
    }
  }

  #startAll(services: readonly Service[]): void {
    const all: Transaction = new Map()
    for (const service of services) this.#want(service, all)
    const isRedundant = ({ state }: Service): boolean => state === 'active'
    breakCycles(all, { roots: services, areOptional: true, isRedundant, queued: this.#jobs.services() })
    if (this.#machine.poweredOn) this.#jobs.add(all)
  }

  /** The jobs that start a service, once those in `stopping` are down. Throws CommandError if they cannot be ordered. */
  #plan(service: Service, stopping: readonly Service[]): Transaction {
    const all = this.#transaction(service)
    const isRedundant = (each: Service): boolean =>
      each !== service && each.state === 'active' && !stopping.includes(each)
    if (breakCycles(all, { roots: [service], areOptional: false, isRedundant, queued: this.#jobs.services() }))
      return all
    throw new CommandError('Transaction order is cyclic. See system logs for details.')
  }

  /** Adds a unit to a transaction, unless it cannot start. */
  #want(service: Service, transaction: Transaction): void {
    try {
      this.#transaction(service, transaction)
    } catch (error) {
      if (!(error instanceof CommandError || error instanceof NotSimulatedError)) throw error
      logAsSystemd(
        service.journal,
        `${service.name}.service: Cannot add dependency job, ignoring: ${error.message}`,
        'error',
      )
    }
  }

  /** Adds a service and those that start with it. */
  #transaction(first: Service, all: Transaction = new Map()): Transaction {
    const added: Transaction = new Map()
    const add = (service: Service): void => {
      this.#touch(service)
      if (!all.has(service) && !added.has(service)) added.set(service, { requires: [], wants: [] })
    }
    add(first)
    for (const [service, { requires }] of added) {
      const { loadState, refused } = service.settings
      if (loadState !== 'loaded') throw new CommandError(`Unit ${service.name}.service ${loadErrors[loadState]}`)
      if (refused) throw new NotSimulatedError(refused, 'the service does not start', { manual })
      for (const name of this.#dependencies(service, 'Requires')) {
        if ((isDebianUnit(name) && !this.load(name)) || this.serviceOfSocket(name) === service) continue
        const required = this.#require(name)
        requires.push(required)
        add(required)
      }
    }
    for (const entry of added) all.set(...entry)
    for (const [service, { wants }] of added) {
      wants.push(...this.#dependencies(service, 'Wants').flatMap((name) => this.load(name) ?? []))
      for (const wanted of wants) this.#want(wanted, all)
    }
    return all
  }

  #dependencies({ name, settings }: Service, kind: 'Requires' | 'Wants'): string[] {
    return [...settings[kind], ...this.files.list(`${adminFolder}/${name}.service.${kind.toLowerCase()}`)]
  }

  #withDependents(first: Service): Service[] {
    const found = new Set([first])
    const needs = this.services()
      .filter((each) => !each.isDown)
      .map((each) => [each, [...this.#dependencies(each, 'Requires'), ...each.settings.PartOf]] as const)
    for (const { name } of found)
      for (const [other, units] of needs) if (units.includes(`${name}.service`)) found.add(other)
    return [...found]
  }

  #require(name: string): Service {
    const service = this.load(name)
    if (service) return service
    this.refuseIfInstalled(name)
    throw new CommandError(`Unit ${fullName(name)} not found.`, 5)
  }

  /** For a unit that `load` did not find: throws NotSimulatedError if a real machine would have found it. */
  refuseIfInstalled(name: string): void {
    const unit = fullName(name)
    const template = unit.replace(/@[\w:.\\-]{1,200}\.service$/, '@.service')
    if (isDebianUnit(unit) || this.files.entries().some((entry) => entry === unit || entry === template))
      throw new NotSimulatedError(`the unit ${unit}`, `only services with a unit file run, at most ${unitsMax}`, {
        manual,
      })
  }

  #controlGroup({ name, journal, preinstalled }: Service): ControlGroup {
    const controlGroup = (): ControlGroup => this.#host!.controlGroup(name, journal)
    if (!preinstalled) return controlGroup()
    const host = {
      machine: this.#machine,
      nextPid: () => (this.#nextPid += 7),
      isAsInstalled: (executable: string) => this.#host?.isAsInstalled(executable) ?? true,
      controlGroup,
    }
    return new DaemonGroup(host, preinstalled, journal)
  }

  #isEnabled({ name, preinstalled }: Service): boolean {
    if (!this.#host) return preinstalled?.enabled ?? false
    return this.files.find(bootLinkPath(name), false) !== undefined || this.files.linksTo(name).length > 0
  }

  #ownerOf(pid: number): Service | undefined {
    return this.services().find(({ group }) => group?.members().some((member) => member.pid === pid))
  }

  #read(name: string, preinstalled?: UnitDeclaration): LoadedUnit | undefined {
    const hostname = (): string => this.#host?.hostname() ?? this.#machine.name
    const isRemoved = preinstalled?.isRemovable && this.#host?.wasDeleted?.(preinstalled.path)
    return this.files.load(name, hostname, preinstalled && !isRemoved ? declaredSource(preinstalled) : undefined)
  }

  #add(name: string, loaded: LoadedUnit, preinstalled?: UnitDeclaration): Service {
    const service = new Service(this.#manager, name, loaded, preinstalled)
    this.#services.set(name, service)
    this.#report(service)
    return service
  }

  #refresh(service: Service): void {
    const before = service.loaded.sources
    service.loaded = this.#read(service.name, service.preinstalled) ?? notFound()
    if (!haveSameSources(before, service.loaded.sources)) this.#report(service)
  }

  #report({ journal, settings }: Service): void {
    for (const warning of settings.warnings)
      logAsSystemd(journal, warning, settings.loadState === 'loaded' ? 'warning' : 'error')
    for (const feature of settings.ignored) {
      const note = { feature, instead: 'it is ignored', manual }
      this.#machine.kernel.notes.record(note, `node ${this.#machine.name}`)
      logAsSystemd(journal, noteText(note), 'warning')
    }
  }
}
