import type { ObjectChange } from '../api/contracts/object-change.ts'
import { jsonEqual } from '../api/machinery/equality.ts'
import type { RequestContext } from '../control-plane/apiserver/pipeline/request-context.ts'

const unlisted = new Set([
  'metadata.generation',
  'metadata.managedFields',
  'metadata.resourceVersion',
  'metadata.annotations.kubectl.kubernetes.io/last-applied-configuration',
])
const fieldsMax = 30
const valueMax = 80

/** Components write constantly, as `system:` users. Such a user's request counts only if it comes from kubectl. */
export function isUserRequest({ user, userAgent, record }: RequestContext): boolean {
  return record !== undefined && (!user.name.startsWith('system:') || userAgent.startsWith('kubectl'))
}

/** `api USER VERB RESOURCE[/SUBRESOURCE] [NAMESPACE/]NAME FIELD=VALUE...`. Undefined for a request's side effects. */
export function changeLine(
  { user, record }: RequestContext,
  changed: string,
  { before, after }: ObjectChange,
): string | undefined {
  if (record?.attributes?.resource !== changed) return undefined
  const { verb, subresource } = record.attributes
  const isDeletion = !after || (after.metadata.deletionTimestamp !== undefined && !before?.metadata.deletionTimestamp)
  if (subresource === 'eviction' && !isDeletion) return undefined
  const { name, namespace } = (after ?? before)!.metadata
  const fields: string[] = []
  if (isDeletion) {
    const node = (before as { spec?: { nodeName?: string } } | undefined)?.spec?.nodeName
    if (node) fields.push(`spec.nodeName=${node}`)
  } else if (before && changed !== 'secrets') listChanges(before, after, '', fields)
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

/** Adds `path=value` for each scalar that differs, and `path=` for what was removed. */
function listChanges(before: unknown, after: unknown, path: string, fields: string[]): void {
  if (fields.length >= fieldsMax || unlisted.has(path) || jsonEqual(before, after)) return
  if (!isNested(after)) {
    const text = typeof after === 'string' ? after : (JSON.stringify(after) ?? '')
    fields.push(`${path}=${text.slice(0, valueMax).replace(/\s/g, '_')}`)
    return
  }
  const old = isNested(before) ? before : {}
  for (const key of new Set([...Object.keys(old), ...Object.keys(after)]))
    listChanges(old[key], after[key], path ? `${path}.${key}` : key, fields)
}
