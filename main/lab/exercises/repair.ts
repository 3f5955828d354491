import type { Deployment } from '../../api/generated/types.ts'
import { formatSelector, selectorOf } from '../../api/machinery/labels.ts'
import type { Unstructured } from '../../api/machinery/object.ts'
import { changeCommands, onObject, scriptLine } from '../../explain/objects/change-commands.ts'
import type { Comparison } from './comparison.ts'
import { machineChanges } from './node-files.ts'
import { idOf, portable, referenceOf, scopeOf, subjectOf, yamlOf } from './objects.ts'
import { onMachine, quoted, withInput } from './shell-text.ts'
import { isRolling, isWorkload, podsOf } from './workloads.ts'

export interface Repair {
  /** Leads from the start to the repaired lab, however the teacher got there. */
  readonly script: string
  /** Created, replaced or changed, as they are afterwards. */
  readonly written: readonly Unstructured[]
  readonly deleted: readonly Unstructured[]
}

interface Step {
  readonly object: Unstructured
  readonly commands: readonly string[]
}

const firstKinds = ['Namespace', 'CustomResourceDefinition']

export function planRepair(comparison: Comparison): Repair {
  const { start, end, firstMachine } = comparison
  const machines = end.machines.flatMap((machine, index) => {
    const { commands, controlPlaneCommands, omissions } = machineChanges(
      start.machines[index]!,
      machine,
      comparison.keys,
    )
    comparison.omit(...omissions)
    return onMachine(machine.name, firstMachine, [...controlPlaneCommands, ...commands])
  })
  const deleted = [...start.objects].flatMap(([id, object]) =>
    end.objects.has(id) || object.kind === 'Node' ? [] : object,
  )
  const steps = [...end.objects.values()]
    .map((object): Step => ({ object, commands: commandsFor(object, comparison) }))
    .filter(({ object, commands }) => commands.length > 0 && comparison.admits(subjectOf(object), commands.join('\n')))
  const isFirst = ({ object }: Step): number => Number(firstKinds.includes(object.kind ?? ''))
  const settings = steps.filter(({ object }) => !isWorkload(object)).sort((a, b) => isFirst(b) - isFirst(a))
  const workloads = steps
    .filter(({ object }) => isWorkload(object))
    .sort((a, b) => firstNewPod(a.object, comparison).localeCompare(firstNewPod(b.object, comparison)))
  const parts = [
    machines,
    [
      ...deleted.map((object) => scriptLine(onObject('delete', object))),
      ...settings.flatMap(({ commands }) => commands),
    ],
    workloads.flatMap(({ object, commands }, index) =>
      isRolling(object) && index < workloads.length - 1
        ? [...commands, `kubectl rollout status ${referenceOf(object)}${scopeOf(object)} --timeout=30s`]
        : commands,
    ),
  ].filter(({ length }) => length > 0)
  const pauseAfter = (part: readonly string[]): string => `sleep ${part === machines ? 45 : 5}`
  const lines = parts.flatMap((part, index) => (index < parts.length - 1 ? [...part, pauseAfter(part)] : part))
  return { script: lines.join('\n'), written: steps.map(({ object }) => object), deleted }
}

function commandsFor(object: Unstructured, comparison: Comparison): string[] {
  const before = comparison.start.objects.get(idOf(object))
  const isAutomatic = object.kind === 'Node' || (object.kind === 'ServiceAccount' && object.metadata.name === 'default')
  if (!before && isAutomatic) return []
  if (!before) return [withInput('kubectl create -f -', yamlOf([portable(object)]))]
  if (before.metadata.uid !== object.metadata.uid && !isAutomatic)
    return [withInput('kubectl replace --force -f -', yamlOf([portable(object)]))]
  const changes = changeCommands(portable(before), portable(object))
  // A StatefulSet does not replace a pod that is stuck.
  const rolls = object.kind !== 'StatefulSet' && changes.some((command) => command.includes('"/spec/template'))
  if (!isRolling(object) || rolls) return changes
  const remaining = new Set(podsOf(object, comparison.end.capture).map(({ metadata }) => metadata.uid))
  const old = podsOf(before, comparison.start.capture)
  if (remaining.size === 0 || old.every(({ metadata }) => remaining.has(metadata.uid))) return changes
  const selector = formatSelector(selectorOf((object as unknown as Deployment).spec?.selector))
  return [...changes, `kubectl delete pods -l ${quoted(selector)}${scopeOf(object)}`]
}

/** A timestamp, or a later text. A workload whose pods came first may be one that the others need. */
function firstNewPod(workload: Unstructured, { start, end }: Comparison): string {
  const old = new Set(podsOf(workload, start.capture).map(({ metadata }) => metadata.uid))
  const added = podsOf(workload, end.capture).filter(({ metadata }) => !old.has(metadata.uid))
  return added.map(({ metadata }) => metadata.creationTimestamp ?? '').sort()[0] ?? 'never'
}
