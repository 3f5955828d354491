import { tallyKind, type LabelOf, type TallyRow } from '../tally.ts'

/** Tells a rule from the others of its node. */
export const ruleKey = (name: string, protocol: string, clusterIp: string | undefined): string =>
  `${name} ${protocol} ${clusterIp}`

/**
 * The connections that met a node's Service rules. `rule` is a `ruleKey`, and `verdict` is `passed`, `refused` or
 * `dropped`. `client` and `pod` are `namespace/name`, and a client that is no pod has its machine's name.
 */
export const ruleConnections = tallyKind({
  id: 'rule-connections',
  labels: ['rule', 'verdict', 'cause'],
  names: ['client', 'endpoint', 'pod'],
})
export type ConnectionLabel = LabelOf<typeof ruleConnections>
export type ConnectionRow = TallyRow<ConnectionLabel>

/** How a lookup can end without an address. */
export const lookupFailures = ['NXDOMAIN', 'no records', 'SERVFAIL', 'REFUSED', 'no reply'] as const
/** `left the lab` is a public name, whose DNS is not simulated. A `miss` is no lookup, but a step of one's search list. */
export type LookupResult = 'answered' | 'left the lab' | 'miss' | (typeof lookupFailures)[number]

/**
 * Lookups as their clients saw them, so those count too that no CoreDNS received. `name` is as the program gave it, and
 * `found` is the name of its search list that had an answer. A lookup whose retry gets an answer has not failed.
 */
export const dnsLookups = tallyKind({ id: 'dns-lookups', labels: ['result'], names: ['client', 'name', 'found'] })
export type LookupLabel = LabelOf<typeof dnsLookups>
export type LookupRow = TallyRow<LookupLabel>

/** The queries that a CoreDNS replied to. `plugin` made the reply, and is empty if none did. */
export const dnsQueries = tallyKind({
  id: 'dns-queries',
  labels: ['port', 'zone', 'protocol', 'type', 'status', 'plugin'],
  names: ['server', 'name'],
})
export type QueryLabel = LabelOf<typeof dnsQueries>
export type QueryRow = TallyRow<QueryLabel>
