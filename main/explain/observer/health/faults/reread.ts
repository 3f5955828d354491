import type { ShellCommand, Suspect } from '../../../../../preload/contract/finding.ts'
import { configMapAt } from '../facts/settings.ts'
import { kubectl, onNode } from '../facts/commands.ts'
import { fileFields } from '../facts/file-fields.ts'
import { readFile } from '../facts/files.ts'
import { isPlaced, runningProcess, type Instance, type PlacedInstance } from '../facts/instances.ts'
import { isNodeFile, sourcesOf } from '../facts/sources.ts'
import { failureSince } from './exit-causes.ts'
import { code, subjectOf, withCause, type HealthContext, type Fault } from './fault.ts'
import { titleOf, workloadOf } from './places.ts'
import { commandText } from '../../../../text/shell-command.ts'
import { prose } from '../../../../text/marked-text.ts'

/** The instance that reads the file, which need not be the one that fails. */
export function readerOf(
  context: HealthContext,
  failing: PlacedInstance,
  { target }: Suspect,
): PlacedInstance | undefined {
  if (!isNodeFile(target)) return undefined
  const reads = (instance: Instance): boolean =>
    instance.node?.spec.name === target.machine &&
    sourcesOf(context.cluster, instance).some(
      (source) => isNodeFile(source.target) && source.target.path === target.path,
    )
  if (reads(failing)) return failing
  const other = Object.values(context.instances).flat().filter(isPlaced).find(reads)
  return other ?? (failing.node.spec.name === target.machine ? failing : undefined)
}

/** Makes an instance read a changed file. Undefined if no command does, as for a program that a shell started. */
export function rereadCommands(
  { cluster }: HealthContext,
  instance: PlacedInstance,
  path?: string,
): ShellCommand[] | undefined {
  const { node, unit, manifest, process } = instance
  const role = sourcesOf(cluster, instance).find(({ target }) => isNodeFile(target) && target.path === path)?.role
  if (role === 'manifest') return []
  if (unit) {
    const isUnitFile = role === 'unit' || role === 'drop-in' || path?.includes('/systemd/')
    return [
      ...(isUnitFile ? [onNode(node, 'systemctl', 'daemon-reload')] : []),
      ...(node.systemd.status(unit).state === 'failed' ? [onNode(node, 'systemctl', 'reset-failed', unit)] : []),
      onNode(node, 'systemctl', 'restart', unit),
    ]
  }
  // A new kubelet has forgotten the back-off.
  if (manifest && !runningProcess(instance)) return [onNode(node, 'systemctl', 'restart', 'kubelet')]
  if (manifest) return [{ node: node.spec.name, script: `crictl stop $(crictl ps -q --name ${process})` }]
  const workload = workloadOf(instance)
  return workload && [kubectl('rollout', 'restart', workload.kind.toLowerCase(), workload.name)]
}

/** `rereadCommands` as one line. */
export function restartStep(
  context: HealthContext,
  instance: PlacedInstance,
  path?: string,
): Fault['next'] | undefined {
  const command = rereadCommands(context, instance, path)?.map(commandText).join(' && ')
  return command ? { type: 'repair', purpose: 'Restart the component', command } : undefined
}

/** Whether the suspect has been edited since the instance read it. */
function hasChanged({ cluster }: HealthContext, { node }: PlacedInstance, suspect: Suspect, readAt: number): boolean {
  const { target, field, value } = suspect
  if (!isNodeFile(target)) {
    if (target.kind !== 'ConfigMap' || value === undefined) return false
    const lines = Object.values(configMapAt(cluster, target.name)?.data ?? {}).flatMap((text) => text.split('\n'))
    return !lines.some((line) => line.trim() === value)
  }
  if (target.machine !== node.spec.name) return false
  const [then, now] = [readFile(node, target.path, readAt), readFile(node, target.path)]
  if (then === now || field === undefined) return then !== now
  if (field.startsWith('line ')) return !now?.split('\n').some((line) => line.trim() === value)
  const valueIn = (text = ''): string | undefined => fileFields(text).findLast(({ name }) => name === field)?.value
  return valueIn(then) !== valueIn(now)
}

/** Whether the unit's files differ from what systemd has loaded in more than comments. */
export function needsReload({ node: { systemd } }: PlacedInstance, unit: string): boolean {
  const service = systemd.services().find(({ name }) => name === unit)
  if (!service || !systemd.needsReload(service)) return false
  const settings = (sources: readonly { readonly text: string }[]): string =>
    sources.flatMap(({ text }) => text.split('\n').filter((line) => !/^\s*(?:[#;]|$)/.test(line))).join('\n')
  return settings(service.loaded.sources) !== settings(systemd.sourcesOnDisk(service))
}

/** Whether a fault may come from the unit as systemd has loaded it, which is no longer the one on disk. */
function blamesOldUnit(instance: PlacedInstance, unit: string, { suspects, checked, code: kind }: Fault): boolean {
  if (!needsReload(instance, unit)) return false
  if (!suspects?.length) return checked !== undefined || kind === 'exits'
  const { systemd } = instance.node
  const service = systemd.services().find(({ name }) => name === unit)!
  const onDisk = systemd.sourcesOnDisk(service)
  const isDropped = (text: string): boolean =>
    service.loaded.sources.some((each) => each.text.includes(text)) && !onDisk.some((each) => each.text.includes(text))
  return suspects.some(({ target, value }) => isNodeFile(target) && (isDropped(target.path) || isDropped(value ?? '')))
}

/** For a fault whose file has been edited since: the next step is a restart, not another edit. */
export function withRestart(context: HealthContext, instance: PlacedInstance, fault: Fault): Fault {
  if (fault.dependency || fault.reread) return fault
  const { unit } = instance
  const subject = subjectOf(instance)
  if (unit && blamesOldUnit(instance, unit, fault))
    return {
      ...withCause(
        fault,
        prose`The unit files of ${subject} have changed, but systemd uses the old ones until you run ${code('systemctl daemon-reload')}.`,
      ),
      next: restartStep(context, instance, instance.node.systemd.status(unit).declaration.path) ?? fault.next,
      suspects: undefined,
    }
  const readAt = runningProcess(instance)?.startedAt ?? failureSince(instance, 0)?.time
  const isOwn = (each: Suspect): boolean => !isNodeFile(each.target) || readerOf(context, instance, each) === instance
  const suspect = readAt && fault.suspects?.find((each) => hasChanged(context, instance, each, readAt) && isOwn(each))
  if (!suspect) return fault
  const { target } = suspect
  const next = restartStep(context, instance, isNodeFile(target) ? target.path : undefined)
  if (!next && !instance.launch) return fault
  return {
    ...fault,
    cause: prose`${titleOf({ target })} has changed, but ${subject} reads it only when it starts. Restart the component to apply the change.`,
    next: next ?? fault.next,
    quote: undefined,
    suspects: undefined,
  }
}
