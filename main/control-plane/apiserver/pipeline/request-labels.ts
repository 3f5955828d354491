import type { LoggedRequest, requestTally } from '../../../../preload/contract/topics/api-server.ts'
import { clientName } from '../../../api/machinery/client-name.ts'
import type { Labels } from '../../../kernel/tally-kind.ts'
import type { Tally } from '../../../kernel/tally.ts'

export type MetricLabel = (typeof requestTally.labels)[number]
type NameLabel = (typeof requestTally.names)[number]
export type RequestTally = Tally<MetricLabel, NameLabel>

const reportedVerbs: Readonly<Record<string, string>> = {
  get: 'GET',
  list: 'LIST',
  watch: 'WATCH',
  create: 'POST',
  update: 'PUT',
  patch: 'PATCH',
  delete: 'DELETE',
  deletecollection: 'DELETECOLLECTION',
}
const connects = new Set(['attach', 'exec', 'portforward', 'proxy'])
const accountPrefix = 'system:serviceaccount:'

function reportedVerb({ verb, subresource, isApply }: LoggedRequest): string {
  if (subresource !== '' && connects.has(subresource)) return 'CONNECT'
  return isApply ? 'APPLY' : (reportedVerbs[verb] ?? (verb === '' ? 'OTHER' : verb.toUpperCase()))
}

function senderOf({ byUser, user, agent }: LoggedRequest): string {
  if (byUser) return 'user'
  if (user.startsWith('system:node:') || agent.startsWith('kubelet/')) return 'kubelet'
  return agent.startsWith('kube-controller-manager/') ? 'controllers' : ''
}

/** Names the client. A ServiceAccount keeps its namespace, since two namespaces may have accounts of one name. */
function clientOf({ user, agent }: LoggedRequest, sender: string): string {
  if (sender !== 'controllers' && user.startsWith(accountPrefix))
    return user.slice(accountPrefix.length).replace(':', '/')
  return sender === 'user' ? user : clientName(user, agent)
}

/** Gives the labels under which a finished request is counted. */
export function requestLabels(request: LoggedRequest): Labels<MetricLabel | NameLabel> {
  const { group, version, resource, subresource, scope } = request
  const sender = senderOf(request)
  return {
    verb: reportedVerb(request),
    group,
    version,
    resource,
    subresource,
    scope,
    dryRun: request.dryRun ? 'All' : '',
    code: String(request.code),
    sender,
    gate: request.refusedAt ?? '',
    cause: request.refusedAt ?? '',
    client: clientOf(request, sender),
    within: resource === '' ? (/^\/[^/?]*/.exec(request.path)?.[0] ?? '') : request.namespace,
  }
}
