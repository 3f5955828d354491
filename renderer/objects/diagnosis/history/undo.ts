import type { ShellCommand } from '../../../../preload/contract/finding.ts'
import { groupOf, type ApiObject } from '../../../shared/api/object.ts'
import { dependenciesOf } from '../../relations/references.ts'
import { condition } from '../diagnosis.ts'
import type { Snapshot, Stored } from '../snapshot.ts'
import { workloadOf } from '../suspects.ts'
import type { Revision } from './revisions.ts'

/** A new object of the same name would not bring back what these held. */
const irreplaceable = ['Namespace', 'Node', 'PersistentVolume', 'PersistentVolumeClaim', 'CustomResourceDefinition']
const restartable = ['Deployment', 'StatefulSet', 'DaemonSet']
const generatedKeys =
  /^(status|uid|resourceVersion|generation|creationTimestamp|deletionTimestamp|deletionGracePeriodSeconds)$/
const generatedMetadata = /last-applied-configuration|deployment\.kubernetes\.io\/|controller-uid|job-name$/

function onObject(verb: string, { apiVersion, kind, metadata }: ApiObject, ...rest: string[]): ShellCommand {
  const group = groupOf(apiVersion)
  const type = kind.toLowerCase() + (group.includes('.') && !group.endsWith('.k8s.io') ? `.${group}` : '')
  const scope = metadata.namespace ? ['-n', metadata.namespace] : []
  return { words: ['kubectl', ...verb.split(' '), type, metadata.name, ...scope, ...rest] }
}

function manifestOf(object: ApiObject): string {
  const own = (source: object): object =>
    Object.fromEntries(Object.entries(source).filter(([key]) => !generatedKeys.test(key)))
  // The API server gives a Job its selector, and the scheduler a pod its node.
  const assigned = { Job: { selector: undefined }, Pod: { nodeName: undefined } }[object.kind]
  const manifest = {
    ...own(object),
    metadata: own(object.metadata),
    ...(assigned && { spec: { ...(object.spec as object), ...assigned } }),
  }
  return JSON.stringify(manifest, (key, value: unknown) => (generatedMetadata.test(key) ? undefined : value))
}

/** The pods that have read the object, or that hold a token of it. */
export function readersOf({ object: { kind, name, namespace } }: Revision, snapshot: Snapshot): Stored<'Pod'>[] {
  if (!['ConfigMap', 'Secret', 'ServiceAccount'].includes(kind)) return []
  return snapshot.list('Pod', namespace).filter((pod) => {
    if (pod.metadata.deletionTimestamp || pod.status?.phase === 'Succeeded' || pod.status?.phase === 'Failed')
      return false
    if (kind === 'ServiceAccount') return pod.spec?.serviceAccountName === name
    return dependenciesOf(pod).some((each) => each.kind === kind && each.name === name)
  })
}

/** The commands that take a change back, and make it take effect. Undefined if no command would. */
export function undoOf(revision: Revision, snapshot: Snapshot): ShellCommand[] | undefined {
  const restore = restoreCommand(revision)
  if (!restore) return undefined
  const { verb, time, object, current } = revision
  const needsToken = object.kind === 'ServiceAccount' && verb === 'deleted'
  const stale = readersOf(revision, snapshot).filter(({ metadata, status }) => {
    const starts = (status?.containerStatuses ?? []).map(({ state }) => state?.running?.startedAt)
    return needsToken || [metadata.creationTimestamp, ...starts].some((each) => Date.parse(each ?? '') + 1_000 > time)
  })
  const workloads = [...new Set(stale.map((pod) => workloadOf(pod, snapshot)))]
  // A pod without a controller reads the object again only if its container restarts.
  if (workloads.some((each) => each.kind === 'Pod' && condition(each, 'Ready', 'True'))) return undefined
  const restarted = workloads.filter(({ kind }) => restartable.includes(kind))
  // A StatefulSet does not replace a pod that is not ready.
  const stuck = [...new Set([current, ...restarted])]
    .flatMap((each) => (each?.kind === 'StatefulSet' ? snapshot.ownedBy('Pod', each) : []))
    .filter((pod) => !condition(pod, 'Ready', 'True'))
  return [
    restore,
    ...restarted.map((each) => onObject('rollout restart', each)),
    ...stuck.map((pod) => onObject('delete', pod)),
  ]
}

function restoreCommand({ verb, object, before, current, patch, isReplacement }: Revision): ShellCommand | undefined {
  if (verb === 'changed' && current && !isReplacement)
    return onObject('patch', current, '--type=json', '-p', JSON.stringify(patch))
  if (irreplaceable.includes(object.kind)) return undefined
  if (verb === 'created') return current && onObject('delete', current)
  const words = ['kubectl', ...(isReplacement ? ['replace', '--force'] : ['create']), '-f', '-']
  return before && { words, input: manifestOf(before) }
}
