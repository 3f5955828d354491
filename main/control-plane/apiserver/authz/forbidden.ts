import { quote } from '../../../api/machinery/go-text.ts'
import { forbidden } from '../../../api/machinery/status-error.ts'
import type { StatusError } from '../../../api/machinery/status-error.ts'
import type { Attributes } from './attributes.ts'
import { because } from '../../../kernel/failure-cause.ts'

/** The Forbidden error for a denied request, with upstream's message. */
export function forbiddenError(attributes: Attributes, reason: string): StatusError {
  const text = forbiddenText(attributes).replace(/[&<>]/g, (character) => entities[character]!)
  const error = forbidden(
    { group: attributes.group, resource: attributes.resource },
    attributes.name,
    reason ? `${text}: ${reason}` : text,
  )
  const { user, verb, isResource, path, resource, subresource } = attributes
  const target = subresource ? `${resource}/${subresource}` : resource
  return because(error, { reason: 'forbidden', user: user.name, verb, resource: isResource ? target : path })
}

/** The HTML escapes used in Forbidden messages. */
export const entities: Readonly<Record<string, string>> = { '&': '&amp;', '<': '&lt;', '>': '&gt;' }

function forbiddenText({ user, verb, isResource, path, resource, subresource, group, namespace }: Attributes): string {
  if (!isResource) return `User ${quote(user.name)} cannot ${verb} path ${quote(path)}`
  const what = subresource ? `${resource}/${subresource}` : resource
  const where = namespace ? `in the namespace ${quote(namespace)}` : 'at the cluster scope'
  return `User ${quote(user.name)} cannot ${verb} resource ${quote(what)} in API group ${quote(group)} ${where}`
}
