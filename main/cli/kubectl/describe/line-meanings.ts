import type { Span } from '../../../../preload/contract/terminal-marks.ts'
import {
  claimType,
  conditionMeaning,
  eventMeaning,
  namespaceType,
  nodeType,
  objectMeaning,
  podType,
  stateMeaning,
  statusSpans,
  storageClassType,
  volumeType,
  type ObjectName,
  type ObjectType,
} from '../../common/marks/meanings.ts'
import { toned } from '../../common/marks/printed.ts'
import { cellSpansAt, type CellMeaning } from '../../common/tab-writer.ts'
import { claimOf, referenceReader, type TableSubject } from '../printing/cell-meanings.ts'
import { isBuiltIn } from '../printing/column-descriptions.ts'

/** `path` holds the keys that the line is under, and its own, joined by tabs. A table's row has no key of its own. */
type LineReader = (path: string, cells: readonly string[], isRow: boolean) => readonly CellMeaning[]
type ValueReader = (value: string) => CellMeaning

const core = (kind: string): ObjectType => ({ apiVersion: 'v1', kind })

/** Tells what the cells of each line mean, in the description of one object. */
export function lineReader(subject: TableSubject, metadata: ObjectName): LineReader {
  const { kind = '' } = subject
  const { name, namespace } = metadata
  const readers: readonly (readonly [RegExp, ValueReader])[] = [
    [/^\w+\tName$/, (value) => (value === name ? objectMeaning(subject, metadata) : undefined)],
    [/^\w+\tNamespace$/, (value) => (value === namespace ? objectMeaning(namespaceType, { name: value }) : undefined)],
    [/^\w+\tStatus(\tPhase)?$/, (value) => statusSpans(kind, value)],
    ...(isBuiltIn(subject) ? builtInReaders(subject, metadata) : []),
  ]
  return (path, cells, isRow) => {
    if (isRow) return rowMeanings(kind, path, cells)
    const full = `${kind}\t${path}`
    const read = cells[1] ? readers.find(([pattern]) => pattern.test(full))?.[1] : undefined
    return read ? [undefined, read(cells[1]!)] : []
  }
}

function rowMeanings(kind: string, path: string, [first = '', second = '']: readonly string[]): CellMeaning[] {
  if (path === 'Events') return [eventMeaning(first), eventMeaning(first)]
  if (path === 'Conditions') {
    const isNodeDown = kind === 'Node' && first === 'Ready' && second === 'False'
    return [undefined, isNodeDown ? toned('failed') : conditionMeaning(first, second)]
  }
  if (path !== 'Non-terminated Pods' || first === 'Namespace' || first.startsWith('-')) return []
  return [objectMeaning(namespaceType, { name: first }), objectMeaning(podType, { namespace: first, name: second })]
}

function builtInReaders({ served }: TableSubject, metadata: ObjectName): (readonly [RegExp, ValueReader])[] {
  /** Reads the names in a value such as `worker-1/10.0.0.3`, or `web-1 (0/0 replicas created), web-2 (…)`. */
  const names =
    (type: ObjectType, namespace = ''): ValueReader =>
    (value) =>
      [...value.matchAll(/(?<=^|, )[a-z\d][a-z\d.-]*/g)].flatMap(({ 0: name, index }): readonly Span[] =>
        cellSpansAt(index, name, objectMeaning(type, { namespace, name })),
      )
  const beside = (type: ObjectType): ValueReader => names(type, metadata.namespace)
  const reference = referenceReader(served)
  const volume = (key: string): RegExp => new RegExp(`^\\w+\t(Pod Template\t)?Volumes\t[^\t]+\t(${key})$`)
  return [
    [/^Pod\t(Reason|[\w ]*Containers\t[^\t]+\t(Last )?State\tReason)$/, (value) => statusSpans('Pod', value)],
    [/^Pod\t[\w ]*Containers\t[^\t]+\tState$/, containerState],
    [/^Pod\t(Node|NominatedNodeName)$|^EndpointSlice\t.*\tNodeName$/, names(nodeType)],
    [
      /^\w+\tControlled By$|^HorizontalPodAutoscaler\tReference$|^EndpointSlice\t.*\tTargetRef$/,
      (value) => reference(value, [], metadata),
    ],
    [/^\w+\t(Pod Template\t)?Service Account$/, beside(core('ServiceAccount'))],
    [
      /^\w+\t(Pod Template\t)?Priority Class Name$/,
      names({ apiVersion: 'scheduling.k8s.io/v1', kind: 'PriorityClass' }),
    ],
    [volume('SecretName'), beside(core('Secret'))],
    [volume('Name|ConfigMapName'), beside(core('ConfigMap'))],
    [volume('ClaimName'), beside(claimType)],
    [/^Deployment\t(OldReplicaSets|NewReplicaSet)$/, beside({ apiVersion: 'apps/v1', kind: 'ReplicaSet' })],
    [/^CronJob\tActive Jobs$/, beside({ apiVersion: 'batch/v1', kind: 'Job' })],
    [/^Ingress\tIngress Class$/, names({ apiVersion: 'networking.k8s.io/v1', kind: 'IngressClass' })],
    [/^PersistentVolume(Claim)?\tStorageClass$/, names(storageClassType)],
    [/^PersistentVolumeClaim\tVolume$/, names(volumeType)],
    [/^PersistentVolumeClaim\tUsed By$/, beside(podType)],
    [/^PersistentVolume\tClaim$/, claimOf],
  ]
}

/** Terminated stays plain, because only the reason below it tells success from failure. */
const containerState: ValueReader = (value) =>
  stateMeaning('Pod', value === 'Running' ? 'running' : value === 'Waiting' ? 'pending' : undefined)
