/** An edit that has no effect, and a field that flaps because two writers want different values. */
import type { Overwrite, Writer } from '../../../../preload/contract/evidence.ts'
import { groupOf, keyOf, referenceTo, type ApiObject } from '../../objects/object.ts'
import { counted } from '../../../text/number.ts'
import { clockText } from '../../../text/time.ts'
import { prose, type Prose } from '../../../text/marked-text.ts'
import { code, evidence, kubectl, type Diagnosis } from '../diagnosis.ts'
import { present } from '../present.ts'
import { isKindName, type Snapshot } from '../snapshot.ts'
import { titleOf } from '../wording.ts'
import { autoscalersOf } from './autoscalers.ts'

// These limits are stated in main/explain/diagnosis/thresholds.md.
const shownMs = 5 * 60_000
const flapsMin = 3
/** A fight has ended after this many of its own intervals. */
const silentIntervals = 2.5
const silenceMinMs = 60_000

/** Finds the object whose settings a writer follows. Returns `null` if that object has been deleted. */
function sourceOf(
  { workload, user, isUser }: Writer,
  object: ApiObject,
  snapshot: Snapshot,
): ApiObject | null | undefined {
  if (isUser) return undefined
  const { namespace = '', name, ownerReferences } = object.metadata
  if (workload) {
    const [home, kind = '', own = ''] = workload.split('/')
    if (!isKindName(kind)) return undefined
    return (kind === 'Job' ? snapshot.get('CronJob', own, home) : undefined) ?? snapshot.get(kind, own, home) ?? null
  }
  if (user.endsWith(':horizontal-pod-autoscaler'))
    return autoscalersOf(object.kind, name, namespace, snapshot)[0] ?? null
  const owner = ownerReferences?.find(({ controller }) => controller)
  return (
    (owner && snapshot.find({ group: groupOf(owner.apiVersion), kind: owner.kind, namespace, name: owner.name })) ??
    undefined
  )
}

export function diagnoseOverwrite(overwrite: Overwrite, snapshot: Snapshot): Diagnosis | undefined {
  const { field, first, second, count, since, lastAt } = overwrite
  const isFlapping = count >= flapsMin && !first.isUser
  if (!isFlapping && !first.isUser) return undefined
  const lastsMs = isFlapping ? Math.max((silentIntervals * (lastAt - since)) / (count - 1), silenceMinMs) : shownMs
  const origin = snapshot.find(overwrite.object)
  if (!origin || snapshot.now() - lastAt > lastsMs) return undefined
  const [one, other] = [first, second].map((writer) => sourceOf(writer, origin, snapshot))
  if (one === null || other === null) return undefined
  const isRevised = ({ object, time, workload }: ReturnType<Snapshot['sources']['writes']>[number]): boolean =>
    time > lastAt && !workload && present(one, other).some((each) => keyOf(referenceTo(each)) === keyOf(object))
  if (snapshot.sources.writes().some(isRevised)) return undefined
  const writerName = ({ user, program, isUser }: Writer, source: ApiObject | undefined): Prose => {
    if (source) return titleOf(source)
    return code(isUser ? program : user)
  }
  const to = ({ value }: Overwrite['first']): Prose => (value === undefined ? '' : prose` to ${code(value)}`)
  const writes = prose`${writerName(first, one)} sets it${to(first)}, and ${writerName(second, other)} sets it back${to(second)}.`
  const sources = present(one, other)
  const common = {
    origin,
    code: 'overwritten' as const,
    suspects: sources.length > 0 ? sources.map((each) => ({ target: referenceTo(each) })) : undefined,
    evidence: evidence(
      `Overwritten by ${second.user}`,
      `${counted(count, 'time')} since ${clockText(since)}, the last at ${clockText(lastAt)}`,
    ),
  }
  const [source] = sources
  const next = (purpose: string): Diagnosis['next'] =>
    source
      ? kubectl('edit', source, purpose)
      : kubectl('get', origin, 'See which clients manage the field', { '-o': 'yaml', '--show-managed-fields': true })
  if (isFlapping)
    return {
      ...common,
      reason: 'Flapping',
      isConflict: true,
      cause: prose`Two writers keep overwriting ${code(field)} of ${titleOf(origin)}. ${writes}`,
      next: next('Let only one of the two writers set the field'),
    }
  return {
    ...common,
    reason: 'Edit overwritten',
    warning: true,
    denial: `overwrite of ${keyOf(overwrite.object)} ${field}`,
    cause: prose`${writerName(second, other)} overwrites an edit to ${code(field)} of ${titleOf(origin)}. ${writes}`,
    next: next('Make the change in the object that the value comes from'),
  }
}
