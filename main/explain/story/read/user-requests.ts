import { isRunOf } from '../../../../preload/contract/invocation.ts'
import type { Span } from '../../../kernel/trace.ts'
import { discoveryPath, type Command } from '../../observer/history/command.ts'
import type { StoredRecord } from '../../observer/history/record-store.ts'
import type { RequestFacts } from '../../observer/history/request-facts.ts'
import { attribute } from './attribute.ts'

/** A request that the user's client sent. */
export interface UserRequest {
  readonly record: StoredRecord
  readonly request: RequestFacts
  readonly root: Span
}

/** The newest version of each. */
export function userRequests(records: readonly StoredRecord[]): UserRequest[] {
  const sent = new Map<string, UserRequest>()
  for (const record of records) {
    const { request } = record
    if (request?.userRoot) sent.set(record.key, { record, request, root: request.userRoot })
  }
  return [...sent.values()]
}

export const isRead = ({ root }: UserRequest): boolean => /^(GET|HEAD)$/.test(attribute(root, 'method'))
export const codeOf = ({ request }: UserRequest): number => Number(request.span.attributes.code ?? 0)
const pathOf = ({ root }: UserRequest): string => attribute(root, 'path').split('?')[0] ?? ''
/** It asks which resources, schemas or version the API server has. */
export const isDiscovery = (sent: UserRequest): boolean => discoveryPath.test(pathOf(sent))

/**
 * The reads and deletions that find no object before the command creates one, or after it has deleted it. They are no
 * failures.
 */
export function existenceChecks(all: readonly UserRequest[]): ReadonlySet<UserRequest> {
  const isMissing = ({ request }: UserRequest): boolean => request.rejection?.type === 'missing-object'
  const written = new Set(all.filter((each) => !isRead(each) && !isMissing(each)).map(pathOf))
  const isWritten = (path: string): boolean =>
    [path, path.slice(0, path.lastIndexOf('/')), `${path}/eviction`].some((each) => written.has(each))
  const notFound = all.filter(
    (each) => isMissing(each) && (isRead(each) || attribute(each.root, 'method') === 'DELETE'),
  )
  return new Set(notFound.filter((each) => isWritten(pathOf(each))))
}

/** The requests whose rejection the client had to deal with. */
export function rejectedRequests(all: readonly UserRequest[]): UserRequest[] {
  const checks = existenceChecks(all)
  return all.filter((sent) => codeOf(sent) >= 400 && !checks.has(sent))
}

/** Whether answered discovery may be all that the command wanted, and not only the start of something that failed. */
export function mayEndAtDiscovery(command: Command | undefined): boolean {
  if (command?.start) return !command.failed
  return !isRunOf(command, 'kubectl') && !isRunOf(command, 'helm')
}
