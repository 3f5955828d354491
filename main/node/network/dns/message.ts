import type { DnsAttempt } from '../../../../preload/contract/topics/node-network.ts'

/** DNS messages are passed as objects, not in wire format. */
export interface DnsQuestion {
  /** Without the final dot; case does not matter. */
  readonly name: string
  /** 'A' | 'AAAA' | 'SRV' | 'PTR' | 'TXT' | 'CNAME' … */
  readonly type: string
  /** Not in DNS: where the server records its work for the dashboard. */
  readonly attempt?: DnsAttempt
  /** Not in DNS: where the server notes which plugin has the query. */
  readonly handler?: { plugin: string }
}

export interface DnsRecord {
  readonly name: string
  readonly type: string
  /** Seconds. */
  readonly ttl: number
  /** As text: an address, a name, `priority weight port target` for SRV. */
  readonly data: string
}

export interface DnsReply {
  readonly status: 'NOERROR' | 'NXDOMAIN' | 'SERVFAIL' | 'REFUSED'
  readonly answers: readonly DnsRecord[]
  /** The authority section, for negative responses. */
  readonly authority?: readonly DnsRecord[]
  /** The additional section: addresses for names in the answers. */
  readonly additional?: readonly DnsRecord[]
  /** The question reached a name server outside the lab, so only a download can tell whether the name exists. */
  readonly upstream?: true
  /** Not in DNS: `namespace/name` of the Service that the name belongs to, for the dashboard. */
  readonly service?: string
  /** Not in DNS: the error that the server logs for this query. */
  readonly error?: string
}

/** Changes the records of every section. */
export function mapRecords(reply: DnsReply, change: (record: DnsRecord) => DnsRecord): DnsReply {
  const { answers, authority, additional } = reply
  return {
    ...reply,
    answers: answers.map(change),
    authority: authority?.map(change),
    additional: additional?.map(change),
  }
}

export const upstreamReply: DnsReply = { status: 'NXDOMAIN', answers: [], upstream: true }

export interface DnsFrame {
  readonly question: DnsQuestion
}
