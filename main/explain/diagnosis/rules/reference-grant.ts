/** Explains `RefNotPermitted`: which reference crosses namespaces, and what the nearest ReferenceGrant lacks. */
import { prose, type Prose } from '../../../text/marked-text.ts'
import { leavesOf, fieldAt, type FieldPath } from '../../objects/field-path.ts'
import { type ApiObject, gatewayGroup } from '../../objects/object.ts'
import { code, listStep, type Finding } from '../diagnosis.ts'
import type { Snapshot } from '../snapshot.ts'
import { fieldOf } from '../suspects.ts'
import { titleOf } from '../wording.ts'
import { fixStep } from './advice.ts'

interface End {
  readonly group?: string
  readonly kind?: string
  readonly namespace?: string
  readonly name?: string
}

const endsOf = ({ spec }: ApiObject, side: 'from' | 'to'): readonly End[] =>
  (spec as Record<string, readonly End[] | undefined> | undefined)?.[side] ?? []

/**
 * Finds a reference that no ReferenceGrant allows. `within` is the part of `user` that has the references. Their kind
 * defaults to `defaultKind`.
 */
export function ungrantedReference(
  user: ApiObject,
  within: FieldPath,
  defaultKind: string,
  snapshot: Snapshot,
): Pick<Finding, 'cause' | 'suspects' | 'next'> | undefined {
  const own = user.metadata.namespace
  const grants = snapshot.listOther(gatewayGroup, 'ReferenceGrant') ?? []
  const admitsUser = (grant: ApiObject): boolean =>
    endsOf(grant, 'from').some(
      ({ group, kind, namespace }) => group === gatewayGroup && kind === user.kind && namespace === own,
    )
  for (const { path, value } of leavesOf(fieldAt(user, within), within)) {
    if (path.at(-1) !== 'namespace' || value === own) continue
    const { group = '', kind = defaultKind, namespace, name } = fieldAt(user, path.slice(0, -1)) as End
    const offersTarget = (grant: ApiObject): boolean =>
      endsOf(grant, 'to').some((to) => to.group === group && to.kind === kind && (to.name ?? name) === name)
    const local = grants.filter(({ metadata }) => metadata.namespace === namespace)
    if (local.some((grant) => admitsUser(grant) && offersTarget(grant))) continue
    const reference = fieldOf(user, path)
    const opening = prose`${titleOf(user)} is not allowed to use ${kind} ${code(name)} in namespace ${code(namespace)}, because no ReferenceGrant in that namespace permits it.`
    const blame = (grant: ApiObject, field: string, why: Prose, fix: Prose): ReturnType<typeof ungrantedReference> => {
      const suspect = fieldOf(grant, field)
      return {
        cause: prose`${opening} ${titleOf(grant)} ${why}.`,
        suspects: [suspect, reference],
        next: fixStep(suspect, fix, user, snapshot),
      }
    }
    // A complete grant in a third namespace is for that namespace's own objects.
    const misplaced = grants.find((each) => each.metadata.namespace === own && admitsUser(each) && offersTarget(each))
    if (misplaced)
      return blame(
        misplaced,
        'metadata.namespace',
        prose`is in namespace ${code(own)}, but it must be in the same namespace as the ${kind}`,
        prose`Set the namespace to ${code(namespace)}`,
      )
    const forUser = local.find(admitsUser)
    if (forUser)
      return blame(
        forUser,
        'spec.to',
        `does not list that ${kind}`,
        prose`Add ${kind} ${code(name)} to ${code('spec.to')}`,
      )
    const forTarget = local.find(offersTarget)
    if (forTarget)
      return blame(
        forTarget,
        'spec.from',
        prose`does not list ${user.kind}s from namespace ${code(own)}`,
        prose`Add an entry with kind ${code(user.kind)} and namespace ${code(own)} to ${code('spec.from')}`,
      )
    const purpose = prose`Create a ReferenceGrant in namespace ${code(namespace)} that lets ${user.kind}s from namespace ${code(own)} use ${kind}s`
    return { cause: opening, suspects: [reference], next: listStep('referencegrants', namespace, purpose) }
  }
  return undefined
}
