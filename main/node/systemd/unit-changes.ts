/** The verbs of systemctl that change a unit. */
import type { Machine } from '../../kernel/machine.ts'
import type { NoteOptions } from '../../kernel/not-simulated.ts'
import { FileError } from '../file-error.ts'
import type { JobResult } from './jobs.ts'
import { CommandError, manual, type Arguments } from './options.ts'
import type { Service } from './service.ts'
import type { Systemd } from './systemd.ts'
import { adminFolder } from './unit-file/unit-files.ts'

export interface Invocation extends Arguments {
  readonly machine: Machine
  readonly systemd: Systemd
  readonly note: (feature: string, instead: string, options: NoteOptions) => void
  /** Turns a signal's name or number into its name without `SIG`. */
  readonly parseSignal: (text: string) => string | undefined
  readonly output: { stdout: string; stderr: string; exitCode: number }
}

export function noteIgnored({ note }: Invocation, { settings }: Service): void {
  for (const feature of settings.ignored) note(feature, 'it is ignored', { manual })
}

export function warnIfStale({ systemd, output }: Invocation, service: Service): void {
  if (systemd.needsReload(service))
    output.stderr += `Warning: The unit file, source configuration file or drop-ins of ${service.name}.service changed on disk. Run 'systemctl daemon-reload' to reload units.\n`
}

/** Reports a failure in the output, so that the other units of the command are still changed. */
export async function change(invocation: Invocation, verb: string, service: Service): Promise<void> {
  const { options, output } = invocation
  const changesLinks = /able$|mask$/.test(verb)
  try {
    if (!changesLinks) return await runJob(invocation, verb, service)
    if (verb === 'reenable') changeLinks(invocation, 'disable', service)
    changeLinks(invocation, verb.replace(/^re/, ''), service)
    if (options.has('now') && verb !== 'unmask')
      await change(invocation, verb.endsWith('enable') ? 'start' : 'stop', service)
  } catch (error) {
    if (!(error instanceof CommandError || error instanceof FileError)) throw error
    const unit = `${service.name}.service`
    output.stderr += `Failed to ${verb} ${changesLinks ? 'unit' : unit}: ${error.message}\n`
    if (/bad|cyclic/i.test(error.message))
      output.stderr += `See system logs and 'systemctl status ${unit}' for details.\n`
    output.exitCode = error instanceof CommandError ? error.exitCode : 1
  }
}

function changeLinks({ systemd, options, output }: Invocation, verb: string, service: Service): void {
  const report = (text: string): void => void (output.stderr += options.has('quiet') ? '' : `${text}\n`)
  const ownPath = `${adminFolder}/${service.name}.service`
  const own = systemd.files.find(ownPath, false)
  const isMasked = own?.target === '/dev/null'
  if (verb === 'mask' && !isMasked) {
    if (own) throw new CommandError(`File ${ownPath} already exists.`)
    systemd.files.link(ownPath, '/dev/null')
    report(`Created symlink ${ownPath} → /dev/null.`)
  } else if (verb === 'unmask' && isMasked) {
    systemd.files.unlink(ownPath)
    report(`Removed "${ownPath}".`)
  } else if (verb === 'disable') for (const link of systemd.enable(service.name, false)) report(`Removed "${link}".`)
  else if (verb === 'enable') {
    const links = systemd.enable(service.name, true)
    const { loadState, WantedBy, RequiredBy, warnings } = service.settings
    const path = service.loaded.sources[0]?.path
    if (loadState === 'masked') throw new CommandError(`Unit file ${path} is masked.`)
    if (loadState === 'error') throw new CommandError(warnings.at(-1)!)
    for (const link of links) report(`Created symlink ${link} → ${path}.`)
    if (WantedBy.length + RequiredBy.length === 0)
      report('The unit files have no installation config (WantedBy= or RequiredBy= in the [Install] section).')
  }
  systemd.reload()
}

async function runJob(invocation: Invocation, verb: string, service: Service): Promise<void> {
  const { systemd, options, output } = invocation
  const unit = `${service.name}.service`
  if (verb === 'kill') {
    const name = options.get('signal')?.at(-1) ?? 'TERM'
    const signal = invocation.parseSignal(name)
    if (!signal) throw new CommandError(`Failed to parse signal string ${name}.`)
    return service.kill(signal)
  }
  if (service.name.endsWith('@')) throw new CommandError(`Unit name ${unit} is missing the instance name.`)
  if (verb === 'try-restart' && service.isDown) return
  warnIfStale(invocation, service)
  const canReload = service.settings.ExecReload.length > 0 && !service.preinstalled
  if (verb === 'reload' && !canReload) throw new CommandError(`Job type reload is not applicable for unit ${unit}.`, 3)
  if (verb === 'reload' && service.state !== 'active') throw new CommandError(`${unit} is not active, cannot reload.`)
  let job: Promise<JobResult>
  if (verb === 'stop') job = systemd.stop(unit).then(() => 'success')
  else if (verb.startsWith('reload') && canReload && service.state === 'active')
    job = service.reload().then((isDone) => (isDone ? 'success' : 'exit-code'))
  else {
    job = systemd.startUnit(unit, verb !== 'start')
    noteIgnored(invocation, service)
  }
  // A job that could not be queued has been rejected already.
  const result = await (options.has('no-block') ? Promise.race([job, Promise.resolve('success' as const)]) : job)
  if (result === 'success') return
  output.stderr += `${failureText(unit, result)}\n`
  output.exitCode = 1
}

function failureText(unit: string, result: Exclude<JobResult, 'success'>): string {
  if (result === 'canceled') return `Job for ${unit} canceled.`
  if (result === 'dependency') return `A dependency job for ${unit} failed. See 'journalctl -xe' for details.`
  const reason = {
    'exit-code': 'the control process exited with error code',
    signal: 'a fatal signal was delivered to the control process',
    timeout: 'a timeout was exceeded',
    protocol: 'the service did not take the steps required by its unit configuration',
    resources: 'of unavailable resources or another system error',
    'start-limit-hit': 'start of the service was attempted too often',
  }[result]
  return `Job for ${unit} failed because ${reason}.\nSee "systemctl status ${unit}" and "journalctl -xeu ${unit}" for details.`
}
