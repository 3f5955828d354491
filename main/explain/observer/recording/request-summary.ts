import type { RequestSummary } from '../../../../preload/contract/dashboards.ts'
import type { ObjectChange } from '../../../api/contracts/object-change.ts'
import { clientName } from '../../../api/machinery/client-name.ts'
import type { ObservedRequest } from './request-stages.ts'

/** The change of the object that was asked for. A request can also write others, such as a Service's IPAddress. */
export function mainChange({ span, changes }: ObservedRequest): ObjectChange | undefined {
  return changes.find(({ key }) => key.includes(`/${span.attributes.resource}/`)) ?? changes.at(-1)
}

export function requestSummary(request: ObservedRequest): RequestSummary {
  const { span, record, userRoot } = request
  const { verb, resource, code } = span.attributes
  const subresource = record.attributes?.subresource
  return {
    spanId: span.id,
    server: span.where,
    time: span.start,
    client: String(userRoot?.attributes.command ?? clientName(record.user?.name ?? '', record.client?.agent ?? '')),
    isUsers: userRoot !== undefined,
    verb: String(verb),
    resource: resource ? `${resource}${subresource ? `/${subresource}` : ''}` : span.name.replace(/^\S+ /, ''),
    name: record.attributes?.name || (mainChange(request)?.after?.metadata.name ?? ''),
    // A stream that the client closed ends without a code.
    code: Number(code || (record.streamStatus ?? 0)),
  }
}
