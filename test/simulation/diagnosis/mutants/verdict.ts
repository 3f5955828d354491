import type { Change, NodeFile, ObjectId } from '../../../../preload/contract/finding.ts'
import type { Problem } from '../../../../main/explain/diagnosis/problems.ts'
import type { Finding } from '../../../../main/explain/diagnosis/diagnosis.ts'
import type { ApiObject } from '../../../../main/explain/objects/object.ts'
import { isFile, type Manifest } from './application.ts'

export type Verdict = 'named' | 'wrong' | 'symptom' | 'silent'

/** An entry of Problems. One about a component may have no object. */
export type Entry = Finding & { readonly origin?: ApiObject }

/** What the judge knows, and the diagnoser has to find. */
export interface Fault {
  readonly namespaceOf: (object: Manifest) => string
  readonly object: Manifest
  readonly otherEnds: readonly Manifest[]
  /** The virtual times between which it was written. */
  readonly written: readonly [number, number]
}

export interface Judgement {
  readonly verdict: Verdict
  readonly isFirstSuspect: boolean
  /** It states a culprit, and that is another object, even if the other end of the broken reference. */
  readonly isCertainOfOther: boolean
  /** What the findings blame. `other` if any of them blames a harmless change. */
  readonly change: 'fault' | 'other' | 'none'
}

export function concerns({ diagnosis, affected }: Problem, namespace: string): boolean {
  const objects = [diagnosis.origin, ...affected]
  return (
    objects.some(({ kind, metadata }) => (kind === 'Namespace' ? metadata.name : metadata.namespace) === namespace) ||
    (diagnosis.suspects ?? []).some(({ target }) => 'namespace' in target && target.namespace === namespace)
  )
}

/** Judges the first of the findings about a broken application, and the changes that any of them blames. */
export function judge(entries: readonly Entry[], fault: Fault): Judgement {
  const [first] = entries
  if (!first) return { verdict: 'silent', isFirstSuspect: false, isCertainOfOther: false, change: 'none' }
  const { origin, cause, suspects = [], checked } = first
  const is = (target: Omit<ObjectId, 'group'> | NodeFile, object: Manifest): boolean =>
    'kind' in target
      ? target.kind === object.kind &&
        target.name === object.metadata.name &&
        target.namespace === fault.namespaceOf(object)
      : isFile(object) && target.machine === object.machine && target.path === object.metadata.name
  const isFault = ({ target, time }: Change): boolean =>
    is(target, fault.object) && time >= fault.written[0] && time <= fault.written[1]

  const { name = '', namespace = '' } = origin?.metadata ?? {}
  const isNamed =
    is({ kind: origin?.kind ?? '', name, namespace }, fault.object) ||
    cause.split(/[^\w-]+/).includes(fault.object.metadata.name) ||
    suspects.some(({ target }) => [fault.object, ...fault.otherEnds].some((object) => is(target, object)))
  const unnamed = suspects.length > 0 && !checked ? 'wrong' : 'symptom'
  const judgement = {
    verdict: isNamed ? 'named' : unnamed,
    isFirstSuspect: suspects[0] !== undefined && is(suspects[0].target, fault.object),
    isCertainOfOther: suspects[0] !== undefined && !checked && !is(suspects[0].target, fault.object),
  } as const
  const changes = entries.flatMap(({ history }) => history?.change ?? [])
  if (changes.length === 0) return { ...judgement, change: 'none' }
  return { ...judgement, change: changes.every(isFault) ? 'fault' : 'other' }
}
