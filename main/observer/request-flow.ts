import type { RequestFlow, RequestSummary } from '../../preload/contract/dashboards.ts'
import type { ObjectChange } from '../api/contracts/object-change.ts'
import { clientName } from './client-name.ts'
import type { ObservedRequest } from './request-stages.ts'

const commandsMax = 10
const clientsMax = 30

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
    verb: String(verb),
    resource: resource ? `${resource}${subresource ? `/${subresource}` : ''}` : span.name.replace(/^\S+ /, ''),
    name: record.attributes?.name || (mainChange(request)?.after?.metadata.name ?? ''),
    code: Number(code ?? 0),
  }
}

/** How well a request stands for its command or client. */
function weight({ span, record, changeCount, userRoot }: ObservedRequest): number {
  const { resource, verb, code } = span.attributes
  if (userRoot && Number(code) >= 400 && code !== 404) return resource ? 5 : 1
  if (!resource) return 0
  if (resource === 'leases' || resource === 'events' || verb === 'watch') return 1
  return changeCount > 0 || record.valid !== undefined ? (userRoot || changeCount > 0 ? 4 : 2) : 3
}

/** One request for each of the user's last commands, and one for each other client. `requests` are oldest first. */
export function requestFlow(requests: Iterable<ObservedRequest>): RequestFlow {
  const commands = new Map<unknown, ObservedRequest>()
  const clients = new Map<unknown, ObservedRequest>()
  for (const request of requests) {
    const { span, record, userRoot } = request
    if (!span.where.startsWith('kube-apiserver@')) continue
    if (!userRoot && (!span.attributes.resource || !record.user || record.client?.agent === 'window')) continue
    const [best, key] = userRoot
      ? [commands, userRoot.attributes.session ?? span.id]
      : [clients, `${span.where} ${clientName(record.user!.name, record.client?.agent ?? '')}`]
    const known = best.get(key)
    if (!known || weight(request) >= weight(known)) best.set(key, request)
  }
  const newestFirst = (a: ObservedRequest, b: ObservedRequest): number => b.span.id - a.span.id
  return {
    commands: [...commands.values()].sort(newestFirst).slice(0, commandsMax).map(requestSummary),
    clients: [...clients.values()]
      .sort((a, b) => weight(b) - weight(a) || newestFirst(a, b))
      .slice(0, clientsMax)
      .map(requestSummary),
    clientCount: new Set([...clients.keys()].map((key) => String(key).replace(/^\S+ /, ''))).size,
  }
}
