import type { ObjectChange } from '../../api/contracts/object-change.ts'
import { byIndex, changesBetween, type Pairing } from '../../api/machinery/object-changes.ts'
import { marksForDeletion } from '../../api/machinery/deletion.ts'
import type { RequestContext } from '../../control-plane/apiserver/pipeline/request-context.ts'

const fieldsMax = 30
const valueMax = 80

/** A lesson's own scripts count too. A client that is no program of a login or a pod is a component if it says so. */
export function isUserRequest({ user, record }: RequestContext): boolean {
  if (record?.sender) return record.sender.actor !== 'workload'
  return record !== undefined && (record.client?.byUser === true || !user.name.startsWith('system:'))
}

/** `api USER VERB RESOURCE[/SUBRESOURCE] [NAMESPACE/]NAME FIELD=VALUE...`. Undefined for a request's side effects. */
export function changeLine(
  { user, record }: RequestContext,
  changed: string,
  { before, after }: ObjectChange,
): string | undefined {
  if (record?.attributes?.resource !== changed) return undefined
  const { verb, subresource } = record.attributes
  const isDeletion = !after || marksForDeletion(before, after)
  if (subresource === 'eviction' && !isDeletion) return undefined
  const { name, namespace } = (after ?? before)!.metadata
  const fields: string[] = []
  if (isDeletion) {
    const node = (before as { spec?: { nodeName?: string } } | undefined)?.spec?.nodeName
    if (node) fields.push(`spec.nodeName=${node}`)
  } else if (before && changed !== 'secrets') fields.push(...changedValues(before, after))
  return [
    'api',
    user.name.replaceAll(' ', '_'),
    // A server-side apply creates with PATCH.
    !before ? 'create' : verb === 'deletecollection' ? 'delete' : verb,
    subresource ? `${changed}/${subresource}` : changed,
    namespace ? `${namespace}/${name}` : name,
    ...fields,
  ].join(' ')
}

const isNested = (value: unknown): value is Record<string, unknown> => typeof value === 'object' && value !== null

/** Follows the new value down to its scalars. */
const toScalars: Pairing = (before, after, path) =>
  isNested(after) ? byIndex({ ...(isNested(before) && before) }, { ...after }, path) : undefined

/** `path=value` for each scalar that differs, and `path=` for what was removed. */
function changedValues(before: unknown, after: unknown): string[] {
  return changesBetween(before, after, { pairing: toScalars })
    .slice(0, fieldsMax)
    .map(({ path, after: value }) => {
      const text = typeof value === 'string' ? value : (JSON.stringify(value) ?? '')
      return `${path.join('.')}=${text.slice(0, valueMax).replace(/\s/g, '_')}`
    })
}
