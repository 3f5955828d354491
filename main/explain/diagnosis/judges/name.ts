/** Which Service does a host name stand for, and if none, which was meant? */
import { nameKind } from '../../../api/machinery/internet.ts'
import { nearestName } from '../../../api/machinery/nearest-name.ts'
import { prose, type Prose } from '../../../text/marked-text.ts'
import { code } from '../diagnosis.ts'
import type { Snapshot, Stored } from '../snapshot.ts'

export interface NameParts {
  /** Those before `svc`, or else all. */
  readonly labels: readonly string[]
  /** What follows `svc`. Undefined if the name has no such label. */
  readonly domain: string | undefined
}

export function nameParts(name: string): NameParts {
  const labels = name.toLowerCase().replace(/\.$/, '').split('.')
  const svc = labels.indexOf('svc')
  return svc > 0
    ? { labels: labels.slice(0, svc), domain: labels.slice(svc + 1).join('.') }
    : { labels, domain: undefined }
}

export interface NamedService extends NameParts {
  readonly service?: Stored<'Service'> | undefined
  /** The pod's host name, in a name such as `db-0.db`. */
  readonly member?: string | undefined
}

/** `namespace` is the caller's. */
export function lookUpName(name: string, namespace: string, snapshot: Snapshot): NamedService {
  const parts = nameParts(name)
  const [first = '', second, third] = parts.labels
  const direct = third === undefined ? snapshot.get('Service', first, second ?? namespace) : undefined
  if (direct || second === undefined) return { ...parts, service: direct }
  const service = snapshot.get('Service', second, third ?? namespace)
  return { ...parts, service, member: service && first }
}

export interface UnknownName {
  /** Sentences that follow "…looks up NAME, but". */
  readonly text: Prose
  /** A Service has nearly that name, or has it in another namespace. */
  readonly hasHint: boolean
}

/** Explains a name that no Service has. Undefined if it is more likely a host on the internet. */
export function unknownName(name: string, namespace: string, snapshot: Snapshot): UnknownName | undefined {
  const [first = '', second] = nameParts(name).labels
  const kind = nameKind(name)
  if (kind === 'public') return undefined
  const near =
    nearestName(first, snapshot.names('Service', second ?? namespace)) ??
    (second === undefined ? undefined : nearestName(second, snapshot.names('Service', namespace)))
  const elsewhere = snapshot.list('Service').find(({ metadata }) => metadata.name === first)
  if (kind === 'ambiguous' && !near && !elsewhere && !snapshot.get('Namespace', second ?? '')) return undefined
  let hint: Prose = ''
  if (near) hint = prose` Did you mean ${code(near)}?`
  else if (elsewhere)
    hint = prose` Service ${code(first)} is in another namespace, so use ${code(`${first}.${elsewhere.metadata.namespace}`)}.`
  const scope = second === undefined ? prose` in namespace ${code(namespace)}` : ''
  return { text: prose`no Service${scope} has that name.${hint}`, hasHint: hint !== '' }
}
