import type { Pod, ReplicaSet } from '../../../api/generated/types.ts'
import { controllerOf, isBeingDeleted, type KubeObject } from '../../../api/machinery/object.ts'
import { changeCommands } from '../../../explain/objects/change-commands.ts'
import { fieldPattern, type Declaration } from './declaration.ts'
import { changedFields, type FieldChange } from './fields.ts'
import { Harm, restored } from './harm.ts'
import { describe, nameOf, type Objects } from './objects.ts'
import type { StartEntry } from './start-state.ts'

/** In a workload that may change at all, these are the learner's choice: how it is labelled, and how it rolls out. */
const incidental = fieldPattern(
  'metadata.labels,metadata.annotations,spec.strategy,spec.minReadySeconds,spec.progressDeadlineSeconds,' +
    'spec.revisionHistoryLimit,terminationGracePeriodSeconds,imagePullPolicy,containerPort,ports.*.name,ports.*.protocol',
)
/** A Service that is created again gets another address, and `kubectl expose` copies labels to it. */
const serviceIncidental = fieldPattern('metadata.labels,spec.clusterIP,spec.clusterIPs')
/** No answer gains access to a node by being allowed the field around it. */
const nodeAccess = /\.(privileged|hostPID|hostIPC|hostNetwork|hostPath\.path)$/
const valueLengthMax = 50
const remarksMax = 5

/** Says how an object that was there at the start has been harmed, beyond what the declaration allows. */
export function changedObject(
  entries: readonly StartEntry[],
  objects: Objects,
  allowed: Declaration,
): string | undefined {
  const harm = new Harm(objects)
  // A namespace's deletion explains that of its contents.
  for (const entry of entries.toSorted((a, b) => Number(a.namespace !== '') - Number(b.namespace !== ''))) {
    const { before, cause } = entry
    if (!before || cause === 'controller') continue
    const fields = allowed.fieldsOf(nameOf(before))
    const now = objects.get(entry)
    const isGone = !now || (isBeingDeleted(now) && !isBeingDeleted(before))
    const owner = controllerOf(before)
    if (owner) {
      if (isGone || fields || controllerOf(now) || !runsPods(now) || isScratch(entry, entries)) continue
      return `${describe(now)} still runs, although it no longer belongs to ${owner.kind} ${owner.name}.`
    }
    if (isGone) {
      if (fields === 'all') continue
      return `${describe(before)} was there at the start, and has been deleted.`
    }
    const changes = strayChanges(entry, before, now, allowed).filter((it) => !harm.isHarmless(it, before, now))
    if (changes.length > 0) return differenceText(changes, now)
  }
  return undefined
}

/** For each object with stray changes that do no harm: what they are, and the command that undoes them. */
export function remarksOn(
  entries: readonly StartEntry[],
  objects: Objects,
  allowed: Declaration,
): { text: string; undo: string }[] {
  const harm = new Harm(objects)
  const remarks = []
  for (const entry of entries) {
    const { before, cause } = entry
    const now = before && cause !== 'controller' && !controllerOf(before) && objects.get(entry)
    if (!now || isBeingDeleted(now)) continue
    const changes = strayChanges(entry, before, now, allowed).filter((it) => harm.isHarmless(it, before, now))
    const undo = changeCommands(now, restored(changes, before, now)).join(' && ')
    if (undo) remarks.push({ text: differenceText(changes, now), undo })
    if (remarks.length === remarksMax) break
  }
  return remarks
}

function strayChanges(entry: StartEntry, before: KubeObject, now: KubeObject, allowed: Declaration): FieldChange[] {
  const fields = allowed.fieldsOf(nameOf(before))
  return changedFields(before, now).filter((change) => isByUser(change, entry) && !isAllowed(change, fields, before))
}

function differenceText(changes: readonly FieldChange[], object: KubeObject): string {
  return `${describe(object)} differs from the start: ${changeText(changes, object)}.`
}

/** Controllers also write to an object that a user has edited, as an autoscaler does to a restarted Deployment. */
function isByUser({ path }: FieldChange, { edited }: StartEntry): boolean {
  return edited?.some((it) => `${it}.`.startsWith(`${path}.`) || path.startsWith(`${it}.`)) ?? true
}

function isAllowed(change: FieldChange, fields: ReturnType<Declaration['fieldsOf']>, object: KubeObject): boolean {
  if (!fields) return false
  const access = change.after ? nodeAccess.exec(change.path)?.[1] : undefined
  if (access) return fields !== 'all' && fields.some((field) => field.test(access))
  if (fields === 'all' || fields.some((field) => field.test(change.path))) return true
  if (object.kind === 'Service') return serviceIncidental.test(change.path) && !isHeadless(change)
  if (!(object as ReplicaSet).spec?.template) return false
  return incidental.test(change.path) || isOnlyPortList(change)
}

function isHeadless({ before, after }: FieldChange): boolean {
  return [before, after].flat().includes('None')
}

/** A container's unnamed ports only document it, unless one is published on the node. */
function isOnlyPortList({ path, after }: FieldChange): boolean {
  return path.endsWith('.ports') && !JSON.stringify(after ?? []).includes('"hostPort"')
}

function runsPods(object: KubeObject): boolean {
  return object.kind === 'Pod'
    ? (object as Pod).status?.phase === 'Running'
    : (object as ReplicaSet).spec?.replicas !== 0
}

/** Whether an orphan comes from a workload that the learner created. A ReplicaSet is named after its Deployment. */
function isScratch({ before, namespace }: StartEntry, entries: readonly StartEntry[]): boolean {
  const { kind, name } = controllerOf(before!)!
  const [resource, workload] =
    kind === 'ReplicaSet' ? ['deployments', name.replace(/-\w+$/, '')] : [`${kind.toLowerCase()}s`, name]
  return entries.some(
    (entry) => !entry.before && entry.resource === resource && entry.namespace === namespace && entry.name === workload,
  )
}

function changeText(changes: readonly FieldChange[], object: KubeObject): string {
  const added = changes.find(({ path, before }) => before === undefined && /ontainers\.[^.]+\.name$/.test(path))
  if (added) return `it has a new container, ${String(added.after)}`
  const { path, before, after } = changes[0]!
  const field = path.replace(/^spec\.template\.spec\./, '')
  const [was, is] = [before, after].map((value) => {
    const text = JSON.stringify(value)
    return object.kind !== 'Secret' && text && text.length <= valueLengthMax ? text : undefined
  })
  const others = changes.length - 1
  const more = others === 0 ? '' : `, and ${others} more ${others === 1 ? 'field differs' : 'fields differ'}`
  if (before === undefined) return `${field} has been ${is ? `set to ${is}` : 'added'}${more}`
  if (after === undefined) return `${field}${was ? `, which was ${was},` : ''} has been removed${more}`
  return `${field} ${was && is ? `was ${was} and is now ${is}` : 'has been changed'}${more}`
}
