import type { Machine } from '../../kernel/machine.ts'
import { outputFormats } from './journal-format.ts'
import { CommandError, fullName, manual, namesUnit, readArguments, systemdVersion, type Arguments } from './options.ts'
import type { Service } from './service.ts'
import type { Systemd } from './systemd.ts'
import { change, noteIgnored, warnIfStale, type Invocation } from './unit-changes.ts'
import { properties, statusText, unitFileState } from './unit-text.ts'
import { NotSimulatedError } from '../../kernel/not-simulated.ts'

/** A node command's output and exit code. */
export interface CommandResult {
  readonly stdout: string
  readonly stderr: string
  readonly exitCode: number
}

const help = `systemctl [OPTIONS...] COMMAND [UNIT...]

Control this node's services. A UNIT may be a pattern with *.

Commands:
  list-units, list-unit-files         List services
  status, show, cat                   Show the state, properties or unit files
  is-active, is-enabled, is-failed    Test the state
  start, stop, restart, try-restart   Start or stop now
  kill                                Send a signal to the processes
  reload                              Run ExecReload
  enable, disable                     Start at boot, or not
  daemon-reload                       Read the unit files again
  edit                                Write a drop-in, or with --full the unit file
  mask, unmask                        Forbid starting, or allow it
  reset-failed                        Forget failures and the start limit
  is-system-running                   Show the state of the node
  reboot, poweroff                    Restart or stop the node

Options:
  -t --type=TYPE          List units of this type; all here are services
     --state=STATE        List units in this state, such as running or failed
     --failed             The same as --state=failed
  -a --all                Also list inactive units, and show empty properties
  -p --property=NAME      Show only these properties
     --value              Show only their values
  -P NAME                 The same as --value --property=NAME
  -n --lines=N            Log lines in status (default 10)
  -o --output=FORMAT      Their format, as in journalctl
  -s --signal=SIGNAL      For kill (default TERM)
     --now                Also start or stop, for enable and disable
     --no-block           Do not wait for the job
  -f --force              Reboot or power off without stopping pods
  -q --quiet              Print no result
     --no-legend          Leave out the header and the count
     --plain              Leave out the margin of lists
  -l --full               Do not shorten lines (the default)
     --no-pager           Use no pager (the default)
     --system             Act on system services (the default)
  -h --help               Show this help
     --version            Show the version
`

const notSimulated: Readonly<Record<string, string>> = {
  'list-dependencies': 'use "systemctl show -p Requires,Wants,After"',
  'list-timers': 'the only units are services',
  'list-sockets': 'the only units are services',
}

const otherVerbs =
  `list-automounts help try-reload-or-restart reload-or-try-restart force-reload condrestart isolate clean
  freeze thaw set-property bind mount-image service-log-level service-log-target preset preset-all link revert
  add-wants add-requires get-default set-default list-machines list-jobs cancel show-environment set-environment
  unset-environment import-environment log-level log-target service-watchdogs default rescue emergency halt kexec exit
  switch-root suspend hibernate hybrid-sleep suspend-then-hibernate`.split(/\s+/)

export const unitVerbs = `status show cat is-active is-enabled is-failed start stop restart try-restart reload
  reload-or-restart kill enable disable reenable mask unmask`.split(/\s+/)

/** Every command that the real systemctl has. */
export const verbs: readonly string[] = [
  ...unitVerbs,
  ...otherVerbs,
  ...Object.keys(notSimulated),
  ...'list-units list-unit-files daemon-reload daemon-reexec edit reset-failed is-system-running reboot poweroff'.split(
    ' ',
  ),
]

/** `systemctl` for a node's services. */
export async function systemctl(
  machine: Machine,
  systemd: Systemd,
  argv: readonly string[],
  { note = () => {}, parseSignal = (name) => name }: Partial<Pick<Invocation, 'note' | 'parseSignal'>> = {},
): Promise<CommandResult> {
  const output = { stdout: '', stderr: '', exitCode: 0 }
  const expanded = argv.flatMap((word) => (word.startsWith('-P') ? ['--value', `-p${word.slice(2)}`] : word))
  try {
    await run({ machine, systemd, parseSignal, note, output, ...readArguments('systemctl', help, expanded) })
    return output
  } catch (error) {
    if (!(error instanceof CommandError)) throw error
    return { ...output, stderr: `${output.stderr}${error.message}\n`, exitCode: error.exitCode }
  }
}

const listOf = ({ options }: Arguments, name: string): string[] =>
  options.get(name)?.flatMap((value) => value.split(',')) ?? []

async function run(invocation: Invocation): Promise<void> {
  const { systemd, options, operands, output } = invocation
  const [verb = 'list-units', ...given] = operands
  const named = given.map((unit) => {
    const service = systemd.serviceOfSocket(unit)
    if (service) invocation.note('socket activation', `the command acts on ${service.name}.service instead`, { manual })
    return service ? `${service.name}.service` : unit
  })
  const patterns = named.filter((unit, at) => unit === given[at] || !given.some((each) => fullName(each) === unit))
  if (verb.startsWith('list-unit')) for (const name of systemd.files.entries()) systemd.load(name)
  const matching = (pattern: string): Service[] =>
    (pattern.includes('*') ? systemd.names().filter((name) => namesUnit(pattern, name)) : [pattern]).flatMap(
      (name) => systemd.load(name) ?? [],
    )
  const units = (patterns.length > 0 ? patterns : ['*']).flatMap(matching)
  if (options.has('help') || options.has('version')) output.stdout = options.has('help') ? help : systemdVersion
  else if (verb === 'list-units' || verb === 'list-unit-files') output.stdout = list(invocation, verb, units)
  else if (verb === 'is-system-running') {
    output.exitCode = Number(units.some(({ state }) => state === 'failed'))
    if (!options.has('quiet')) output.stdout = output.exitCode ? 'degraded\n' : 'running\n'
  } else if (Object.hasOwn(notSimulated, verb) || otherVerbs.includes(verb))
    throw new NotSimulatedError(`systemctl ${verb}`, notSimulated[verb] ?? 'the command fails', { manual })
  else if (unitVerbs.includes(verb)) {
    if (patterns.length === 0 && verb !== 'status') throw new CommandError('Too few arguments.')
    const missing = patterns.filter((pattern) => !pattern.includes('*') && matching(pattern).length === 0)
    for (const pattern of missing) reportMissing(invocation, verb, fullName(pattern))
    const changed = units.filter((service) => !inspect(invocation, verb, service))
    await Promise.all(changed.map((service) => change(invocation, verb, service)))
    // These succeed if any unit is in the state.
    if (verb === 'is-active' && units.some(({ state }) => state === 'active')) output.exitCode = 0
    if (verb === 'is-failed' && units.some(({ state }) => state === 'failed')) output.exitCode = 0
  } else if (verb === 'reset-failed') for (const service of units) service.resetFailed()
  else if (verb === 'daemon-reload' || verb === 'daemon-reexec') {
    systemd.reload()
    for (const service of systemd.services()) noteIgnored(invocation, service)
  } else throw new CommandError(`Unknown command verb '${verb}'.`)
}

function reportMissing({ systemd, options, output, note }: Invocation, verb: string, unit: string): void {
  if (unit.includes('/') && verb === 'enable')
    throw new NotSimulatedError('enabling a unit by its path', 'put it in /etc/systemd/system, and give its name', {
      manual,
    })
  const reloads = /^(?:restart|reload)$/.test(verb)
  // It holds no state that a restart would renew.
  if (reloads && unit === 'systemd-hostnamed.service') return
  if (reloads && /^sshd?\.service$/.test(unit))
    return note("sshd's configuration", 'root can always log in', { manual })
  if (
    /^(?:docker|podman)\.(?:service|socket)$/.test(unit) &&
    systemd.files.find('/usr/bin/docker') &&
    !systemd.find('docker')
  )
    throw new NotSimulatedError(`the unit ${unit}`, 'docker and podman work without a daemon or its settings', {
      manual,
    })
  systemd.refuseIfInstalled(unit)
  const needsFile = verb === 'enable' || verb === 'disable'
  if (verb === 'is-active' || verb === 'is-failed') output.stdout += options.has('quiet') ? '' : 'inactive\n'
  else if (['status', 'show', 'cat', 'is-enabled'].includes(verb)) output.stderr += `Unit ${unit} could not be found.\n`
  else if (needsFile) output.stderr += `Failed to ${verb} unit: Unit file ${unit} does not exist.\n`
  else output.stderr += `Failed to ${verb} ${unit}: Unit ${unit} not found.\n`
  output.exitCode = verb === 'status' || verb.startsWith('is-') ? 4 : needsFile ? 1 : 5
}

/** Runs a read-only verb. Returns false for other verbs. */
function inspect(invocation: Invocation, verb: string, service: Service): boolean {
  const { machine, systemd, options, output } = invocation
  const status = systemd.status(service.name)
  if (verb === 'status' || verb === 'cat') warnIfStale(invocation, service)
  const section = (text: string): void => void (output.stdout += (output.stdout && '\n') + text)
  const answer = (word: string, holds: boolean, failure: number): void => {
    if (!options.has('quiet')) output.stdout += `${word}\n`
    if (!holds) output.exitCode = failure
  }
  if (verb === 'status') {
    const [lines, name] = [listOf(invocation, 'lines').at(-1) ?? '10', listOf(invocation, 'output').at(-1) ?? 'short']
    const format = outputFormats.get(name)
    if (!format) throw new CommandError(`Unknown output '${name}'.`)
    if (!/^\d+$/.test(lines)) throw new CommandError(`Failed to parse lines '${lines}'`)
    section(statusText(machine, service, status, Number(lines), (entry) => format(entry, true)))
    if (status.state !== 'active' && invocation.operands.length > 1) output.exitCode = 3
  } else if (verb === 'show') {
    const wanted = listOf(invocation, 'property')
    const all = { ...properties(service, status), NeedDaemonReload: systemd.needsReload(service) ? 'yes' : 'no' }
    const unknown = wanted.filter((name) => !Object.hasOwn(all, name))
    for (const name of unknown) invocation.note(`systemctl show -p ${name}`, 'the property is left out', { manual })
    const shown = Object.entries(all).filter(([name, value]) =>
      wanted.length > 0 ? wanted.includes(name) : value !== '' || options.has('all'),
    )
    section(shown.map(([name, value]) => `${options.has('value') ? '' : `${name}=`}${value}\n`).join(''))
  } else if (verb === 'cat')
    for (const { path, text } of systemd.sourcesOnDisk(service)) section(`# ${path}\n${text.replace(/\n?$/, '\n')}`)
  else if (verb === 'is-active') answer(status.state, status.state === 'active', 3)
  else if (verb === 'is-failed') answer(status.state, status.state === 'failed', 1)
  else if (verb === 'is-enabled') {
    const state = unitFileState(service, status)
    answer(state, state === 'enabled' || state === 'static', 1)
  } else return false
  return true
}

function list(invocation: Invocation, verb: string, units: readonly Service[]): string {
  const { options } = invocation
  const states = [...listOf(invocation, 'state'), ...(options.has('failed') ? ['failed'] : [])]
  const isFiles = verb === 'list-unit-files'
  const otherType = listOf(invocation, 'type').find((type) => type !== 'service')
  if (otherType !== undefined) invocation.note(`the unit type ${otherType}`, 'the only units are services', { manual })
  if (options.has('output')) invocation.note(`systemctl ${verb} --output`, 'the option is ignored', { manual })
  const rows = (options.has('type') && !listOf(invocation, 'type').includes('service') ? [] : units)
    .map((service) => {
      const status = invocation.systemd.status(service.name)
      const unit = `${service.name}.service`
      return isFiles
        ? [unit, unitFileState(service, status), 'enabled']
        : [unit, service.settings.loadState, status.state, status.subState, status.declaration.description]
    })
    .filter((row) =>
      states.length > 0
        ? row.slice(1, -1).some((cell) => states.includes(cell))
        : row[2] !== 'inactive' || options.has('all'),
    )
  const header = isFiles ? ['UNIT FILE', 'STATE', 'PRESET'] : ['UNIT', 'LOAD', 'ACTIVE', 'SUB', 'DESCRIPTION']
  const widths = header.slice(0, -1).map((_, at) => Math.max(...[header, ...rows].map((row) => row[at]!.length)))
  const margin = isFiles || options.has('plain') ? '' : '  '
  const line = (row: readonly string[]): string =>
    `${margin}${row.map((cell, at) => cell.padEnd(widths[at] ?? 0)).join(' ')}\n`
  if (options.has('no-legend') || options.has('quiet')) return rows.map(line).join('')
  const hint =
    isFiles || states.length > 0 || options.has('all') ? '' : ' Pass --all to see loaded but inactive units, too.'
  const count = `${rows.length} ${isFiles ? 'unit files' : 'loaded units'} listed.`
  return `${[header, ...rows].map(line).join('')}\n${count}${hint}\n`
}
