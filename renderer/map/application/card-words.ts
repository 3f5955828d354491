import type { Card } from '../../../main/explain/application/application.ts'
import { bytesText, counted, kindCount } from '../../../main/text/number.ts'
import { placeholdersSuffix } from '../../../main/text/placeholders.ts'

export const isBroken = ({ mark, trouble }: Card): boolean => mark === 'failed' || trouble !== undefined

/** How a card is reached: `cart:80` or an entry's host, and how many more there are. Without `hasName`, only the port. */
export function serviceText({ services, hosts }: Card, hasName = true): string {
  const [first] = services
  if (hosts[0]) return `${hosts[0]}${hosts.length > 1 ? ` +${hosts.length - 1}` : ''}`
  if (!first) return ''
  const port = first.ports[0] === undefined ? '' : `:${first.ports[0]}`
  return `${hasName || !port ? first.reference.name : ''}${port}${services.length > 1 ? ` +${services.length - 1}` : ''}`
}

const monospaceWidth = 7.8
export const serviceWidthOf = (text: string): number => (text ? Math.ceil(text.length * monospaceWidth) + 18 : 0)

/** Of MySQL, PostgreSQL, SQL Server, Oracle, MongoDB, Cassandra, Redis, Elasticsearch, CouchDB and CockroachDB. */
const databasePorts = new Set([3306, 5432, 1433, 1521, 27017, 9042, 6379, 9200, 5984, 26257])

export const keepsData = ({ type, claims, services }: Card): boolean =>
  claims.length > 0 ||
  (type === 'workload' && services.some(({ ports }) => ports.some((port) => databasePorts.has(port))))

export function claimsText({ claims }: Card): string {
  if (claims.length === 0) return 'no claim'
  const sizes = new Set(claims.map(({ bytes }) => bytes))
  const [bytes] = sizes
  if (sizes.size > 1 || bytes === undefined) return counted(claims.length, 'claim')
  return `${claims.length > 1 ? `${claims.length} × ` : ''}${bytesText(bytes).replace('.0 ', ' ')}`
}

export function configurationText({ configuration }: Card): string {
  const countOf = (kind: string): number => configuration.filter((each) => each.kind === kind).length
  return ['ConfigMap', 'Secret'].flatMap((kind) => (countOf(kind) ? kindCount(countOf(kind), kind) : [])).join(', ')
}

export const kindOf = ({ reference, type }: Card): string => reference?.kind ?? (type === 'external' ? 'External' : '')

export const placeholderCount = ({ pods }: Pick<Card, 'pods'>): number => pods.filter((pod) => pod.isPlaceholder).length

export function podsText({ pods }: Pick<Card, 'pods'>): string {
  const ready = pods.filter(({ mark }) => mark === 'running').length
  const active = pods.filter(({ mark }) => mark !== 'completed').length
  const placeholders = placeholderCount({ pods })
  if (active > 0 && placeholders === pods.length) return `${ready} of ${counted(active, 'placeholder')} ready`
  const text = active > 0 ? `${ready} of ${counted(active, 'pod')} ready` : pods.length > 0 ? 'completed' : 'no pods'
  return text + placeholdersSuffix(placeholders)
}

/** A card in words, for a tooltip and a screen reader. */
export function cardText(card: Card): string {
  const facts = [
    card.trouble,
    card.type === 'workload' && podsText(card),
    card.hosts.join(', '),
    card.note,
    keepsData(card) && `keeps data in ${claimsText(card)}`,
    configurationText(card),
  ].filter(Boolean)
  const where = card.namespace && ` in ${card.namespace}`
  return `${kindOf(card)} ${card.name}${where}${facts.length > 0 ? `: ${facts.join(', ')}` : ''}`
}
