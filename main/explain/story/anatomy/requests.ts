import type { CommandAnatomy, SentRequest } from '../../../../preload/contract/anatomy.ts'
import { requestInfoOf, type RequestInfo } from '../../../api/machinery/request-info/request-info.ts'
import { attribute } from '../read/attribute.ts'
import { plainCause } from '../../observer/history/request-facts.ts'
import { codeOf, isDiscovery, existenceChecks, type UserRequest } from '../read/user-requests.ts'

const requestsMax = 100

export const infoOf = ({ root }: UserRequest): RequestInfo =>
  requestInfoOf(attribute(root, 'method'), attribute(root, 'path'))

export function requestsOf(sent: readonly UserRequest[]): Omit<CommandAnatomy, 'parts' | 'manifest'> {
  const isFolded = (each: UserRequest): boolean => isDiscovery(each) && codeOf(each) < 400
  const checks = existenceChecks(sent)
  const rows = (list: readonly UserRequest[]): SentRequest[] =>
    merged(list.map((each) => rowOf(each, checks.has(each))))
  const requests = rows(sent.filter((each) => !isFolded(each)))
  return {
    requests: requests.slice(0, requestsMax),
    requestsOmitted: requests.slice(requestsMax).reduce((sum, { count }) => sum + count, 0),
    discovery: rows(sent.filter(isFolded).slice(0, requestsMax)),
  }
}

function rowOf(sent: UserRequest, isCheck: boolean): SentRequest {
  const { span, rejection, writes } = sent.request
  const { verb, group, version, resource, subresource, namespace, name } = infoOf(sent)
  return {
    spanId: span.id,
    method: attribute(sent.root, 'method'),
    path: attribute(sent.root, 'path'),
    ...{ verb, group, version, resource, subresource },
    // A Namespace counts as being in itself, but only for authorization.
    namespace: resource === 'namespaces' ? '' : namespace,
    // A create has the name in its body.
    name: name || (verb === 'create' ? (writes.at(-1)?.name ?? '') : ''),
    code: codeOf(sent),
    outcome: isCheck ? 'answered' : outcomeOf(sent),
    note: isCheck ? 'the client only checks whether it exists' : ((rejection && plainCause(rejection)) ?? ''),
    count: 1,
  }
}

function outcomeOf(sent: UserRequest): SentRequest['outcome'] {
  if (sent.request.span.end === undefined) return 'open'
  if (codeOf(sent) === 0) return 'closed'
  return codeOf(sent) >= 400 ? 'rejected' : 'answered'
}

function merged(rows: readonly SentRequest[]): SentRequest[] {
  const keyOf = ({ method, path, name, code, note }: SentRequest): string => [method, path, name, code, note].join(' ')
  const result: SentRequest[] = []
  for (const row of rows) {
    const last = result.at(-1)
    if (last && keyOf(last) === keyOf(row)) result[result.length - 1] = { ...last, count: last.count + 1 }
    else result.push(row)
  }
  return result
}
