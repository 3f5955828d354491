import type { MarkedObject, Span, SpanMeaning, Tone } from '../../../../preload/contract/terminal-marks.ts'
import { statusMark } from '../../../api/kinds/status-words.ts'
import { toned } from './printed.ts'

export interface ObjectType {
  readonly apiVersion?: string | undefined
  readonly kind?: string | undefined
}

export interface ObjectName {
  readonly namespace?: string | undefined
  readonly name?: string | undefined
  readonly uid?: string | undefined
}

export const nodeType = { apiVersion: 'v1', kind: 'Node' } as const
export const podType = { apiVersion: 'v1', kind: 'Pod' } as const
export const namespaceType = { apiVersion: 'v1', kind: 'Namespace' } as const
export const volumeType = { apiVersion: 'v1', kind: 'PersistentVolume' } as const
export const claimType = { apiVersion: 'v1', kind: 'PersistentVolumeClaim' } as const
export const storageClassType = { apiVersion: 'storage.k8s.io/v1', kind: 'StorageClass' } as const

/** Returns undefined if there is no name, or a placeholder such as `<none>`. */
export function objectMeaning(
  { apiVersion, kind }: ObjectType,
  { namespace = '', name, uid }: ObjectName = {},
): MarkedObject | undefined {
  if (!apiVersion || !kind || !name || name.startsWith('<')) return undefined
  return uid
    ? { type: 'object', apiVersion, kind, namespace, name, uid }
    : { type: 'object', apiVersion, kind, namespace, name }
}

export const stateMeaning = (kind: string, tone: Tone | undefined): SpanMeaning | undefined =>
  tone && { type: 'state', tone, kind }

/** The spans of a status such as `Running`, or `Ready,SchedulingDisabled`. */
export function statusSpans(kind: string, text: string): Span[] {
  return [...text.matchAll(/(?<=^|,)[A-Za-z][\w:/-]*/g)].flatMap(({ 0: word, index }): Span[] => {
    const meaning = stateMeaning(kind, statusMark(kind, word))
    return meaning ? [[index, word.length, meaning]] : []
  })
}

const goodConditions =
  /^(\w*Ready\w*|Available|Progressing|Initialized|PodScheduled|Accepted|Programmed|Established|AbleToScale|ScalingActive)$/i
const badConditions = /(Pressure|Unavailable|Failure|Failed)$/

/** Tones a condition's status. Only one that works, or one that is in trouble, has a colour. */
export function conditionMeaning(type: string, status: string): SpanMeaning | undefined {
  if (status === 'Unknown') return toned('unknown')
  if (badConditions.test(type)) return status === 'True' ? toned('failed') : undefined
  if (!goodConditions.test(type)) return undefined
  return status === 'True' ? toned('running') : status === 'False' ? toned('pending') : undefined
}

/** For the type and the reason of an event. A normal event stays plain. */
export const eventMeaning = (type: string | undefined): SpanMeaning | undefined =>
  type === 'Warning' ? toned('warning') : undefined
