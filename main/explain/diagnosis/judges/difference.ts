/** What differs between the pods with which a call fails and those with which it works? */
import type { FailingCall, PodName, Split } from '../../../../preload/contract/evidence.ts'
import type { Suspect } from '../../../../preload/contract/finding.ts'
import { prose, type Prose } from '../../../text/marked-text.ts'
import { fieldAt, leavesOf, pathText, type FieldPath } from '../../objects/field-path.ts'
import { referenceTo } from '../../objects/object.ts'
import { podNamed } from '../calls/call.ts'
import { code } from '../diagnosis.ts'
import type { Snapshot, Stored } from '../snapshot.ts'
import { podField } from '../suspects.ts'
import { dnsFields, programFields } from './path.ts'

type Pod = Stored<'Pod'>

export interface Sides {
  readonly end: Split['end']
  readonly failing: readonly [Pod, ...Pod[]]
  readonly working: readonly [Pod, ...Pod[]]
}

/** Undefined unless both sides still have a pod. Sorted, so that a finding does not change with every call. */
export function sidesOf({ split }: FailingCall, snapshot: Snapshot): Sides | undefined {
  if (!split) return undefined
  const living = (names: readonly PodName[]): Pod[] =>
    names
      .flatMap((name) => podNamed(snapshot, name) ?? [])
      .filter(({ metadata }) => !metadata.deletionTimestamp)
      .sort((a, b) => a.metadata.name.localeCompare(b.metadata.name))
  const [bad, ...failing] = living(split.failing)
  const [good, ...working] = living(split.working)
  return bad && good && { end: split.end, failing: [bad, ...failing], working: [good, ...working] }
}

/** Leaves out what every replica has of its own: its token's volume and its claims. */
function settingsOf(pod: Pod): FieldPath[] {
  return [...programFields, ...dnsFields]
    .flatMap((field) => leavesOf(fieldAt(pod.spec, [field]), ['spec', field]))
    .filter(({ path, value }) => path.at(-1) !== 'claimName' && !String(value).startsWith('kube-api-access-'))
    .map(({ path }) => path)
}

export function differenceOf({ end, failing, working }: Sides, snapshot: Snapshot): { suspect: Suspect; text: Prose } {
  const [[bad], [good]] = [failing, working]
  const divides = (path: FieldPath): boolean =>
    failing.every((pod) => fieldAt(pod, path) === fieldAt(bad, path)) &&
    working.every((pod) => fieldAt(pod, path) !== fieldAt(bad, path))
  const side = end === 'caller' ? 'from' : 'on'
  const contrast = prose`The call fails ${side} pod ${code(bad.metadata.name)}, but works ${side} pod ${code(good.metadata.name)}`
  const field = [...settingsOf(bad), ...settingsOf(good)].find(divides)
  if (field)
    return {
      suspect: podField(bad, field, snapshot),
      text: prose`${contrast}. The two pods differ in ${code(pathText(field))}.`,
    }
  // One pod alone says nothing about its node.
  const node = failing.length > 1 && divides(['spec', 'nodeName']) && snapshot.get('Node', bad.spec?.nodeName ?? '')
  if (node)
    return {
      suspect: { target: referenceTo(node) },
      text: prose`The call fails only ${side} the pods on node ${code(node.metadata.name)}.`,
    }
  return { suspect: { target: referenceTo(bad) }, text: prose`${contrast}. No setting explains the difference.` }
}
