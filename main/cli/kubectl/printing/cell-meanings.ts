import type { SpanMeaning } from '../../../../preload/contract/terminal-marks.ts'
import { replicasHealth } from '../../../api/kinds/apps/replicas-health.ts'
import { podStatusMark } from '../../../api/kinds/core/pod/pod-health.ts'
import { groupVersionOf, type ApiResource } from '../../common/connection/mapper.ts'
import {
  claimType,
  conditionMeaning,
  eventMeaning,
  namespaceType,
  nodeType,
  objectMeaning,
  stateMeaning,
  statusSpans,
  storageClassType,
  volumeType,
  type ObjectName,
  type ObjectType,
} from '../../common/marks/meanings.ts'
import { memoized } from '../../common/marks/memoized.ts'
import { toned } from '../../common/marks/printed.ts'
import type { CellMeaning } from '../../common/tab-writer.ts'
import { isBuiltIn } from './column-descriptions.ts'

/** Tells what one column's cell means, from the row's printed cells and its object's metadata. */
export type CellReader = (text: string, row: readonly string[], metadata: ObjectName) => CellMeaning

export interface TableSubject extends ObjectType {
  /** The types that the server serves, to resolve a cell such as `pod/web`. */
  readonly served: readonly ApiResource[]
}

export const namesOf = (type: ObjectType): ((name: string) => SpanMeaning | undefined) =>
  memoized((name: string) => objectMeaning(type, { name }))

/** The object of a row, unless its column shows something other than the name. */
export const ownName =
  (type: ObjectType): CellReader =>
  (text, _, metadata) =>
    text.includes(metadata.name ?? '') ? objectMeaning(type, metadata) : undefined

/** Returns the reader of the column under `heading`, if its cells mean anything. `headings` are those of the whole row. */
export function cellReader(
  subject: TableSubject,
  heading: string,
  headings: readonly string[],
): CellReader | undefined {
  const { kind = '' } = subject
  if (heading === 'NAMESPACE') return namesOf(namespaceType)
  const own = isBuiltIn(subject) ? builtInReader(subject, heading, headings) : undefined
  if (own) return own
  if (['STATUS', 'STATE', 'PHASE', 'CONDITION'].includes(heading))
    return memoized((text: string) => statusSpans(kind, text))
  if (['READY', 'AVAILABLE', 'ACCEPTED', 'PROGRAMMED'].includes(heading))
    return memoized((text: string) => readyMeaning(heading, text))
  return undefined
}

function builtInReader(subject: TableSubject, heading: string, headings: readonly string[]): CellReader | undefined {
  switch (`${subject.kind} ${heading}`) {
    case 'Pod READY':
    case 'Pod STATUS':
      return podReader(heading, headings)
    case 'Pod NODE':
    case 'Pod NOMINATED NODE':
    case 'VolumeAttachment NODE':
    case 'ResourceSlice NODE':
      return namesOf(nodeType)
    case 'PersistentVolumeClaim VOLUME':
    case 'VolumeAttachment PV':
      return namesOf(volumeType)
    case 'PersistentVolumeClaim STORAGECLASS':
    case 'PersistentVolume STORAGECLASS':
      return namesOf(storageClassType)
    case 'PersistentVolume CLAIM':
      return claimOf
    case 'Event TYPE':
    case 'Event REASON':
      return (_, row) => eventMeaning(row[headings.indexOf('TYPE')])
    case 'Event OBJECT':
    case 'HorizontalPodAutoscaler REFERENCE':
    case 'RoleBinding ROLE':
    case 'ClusterRoleBinding ROLE':
      return referenceReader(subject.served)
    case 'ReplicaSet READY':
    case 'ReplicationController READY':
    case 'DaemonSet READY':
      return (text, row) => readyMeaning(heading, `${text}/${row[headings.indexOf('DESIRED')]}`)
    default:
      return undefined
  }
}

/** Reads `NAMESPACE/NAME`. */
export function claimOf(text: string): SpanMeaning | undefined {
  const [namespace, name] = text.split('/')
  return objectMeaning(claimType, { namespace, name })
}

/** Tones `1/3`, or a condition's `True`. A full count stays plain. */
function readyMeaning(heading: string, text: string): SpanMeaning | undefined {
  const count = /^(\d+)\/(\d+)$/.exec(text)
  if (!count) return conditionMeaning(heading, text.split(' ')[0]!)
  return replicasHealth(Number(count[2]), Number(count[1]), 'ready').mark === 'pending' ? toned('pending') : undefined
}

/** A pod's READY and STATUS tell its state together: a pod that is Running is pending until its containers are ready. */
function podReader(heading: string, headings: readonly string[]): CellReader {
  const [readyAt, statusAt] = [headings.indexOf('READY'), headings.indexOf('STATUS')]
  const meanings = memoized((ready: string) =>
    memoized((status: string) => {
      const isReady = readyMeaning('READY', ready) === undefined
      const mark = podStatusMark(status, isReady)
      if (heading === 'STATUS') return stateMeaning('Pod', mark)
      return !isReady && (mark === 'pending' || mark === 'failed') ? toned(mark) : undefined
    }),
  )
  return (_, row) => meanings(row[readyAt] ?? '')(row[statusAt] ?? '')
}

/** Reads `pod/web` or `Deployment/web`, which names an object in the namespace of the row. */
export function referenceReader(served: readonly ApiResource[]): CellReader {
  const resourceOf = memoized((word: string) => served.find(({ kind }) => kind.toLowerCase() === word))
  return (text, _, { namespace }) => {
    const [word = '', name] = text.split('/')
    const resource = resourceOf(word.toLowerCase())
    return resource && objectMeaning(typeOf(resource), { namespace: resource.namespaced ? namespace : '', name })
  }
}

export const typeOf = (resource: ApiResource): ObjectType => ({
  apiVersion: groupVersionOf(resource),
  kind: resource.kind,
})
