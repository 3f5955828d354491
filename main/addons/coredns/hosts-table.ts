import { parseIp } from '../../api/machinery/ip.ts'
import { reverseName } from '../../api/machinery/reverse-name.ts'
import { normalName } from './corefile.ts'
import type { DnsRecord, DnsReply } from '../../node/network/dns/message.ts'

/** Returns a lookup function for hosts file lines (`ADDRESS NAME…`). It returns undefined for unknown names. */
export function hostsTable(
  lines: readonly (readonly string[])[],
  ttl: number,
): (name: string, type: string) => DnsReply | undefined {
  const records = new Map<string, DnsRecord[]>()
  const add = (name: string, type: string, data: string): void =>
    void records.set(name, [...(records.get(name) ?? []), { name, type, ttl, data }])
  for (const [address = '', ...names] of lines) {
    const parsed = parseIp(address)
    if (!parsed) continue
    for (const name of names.map(normalName)) {
      add(name, parsed.family === 4 ? 'A' : 'AAAA', address)
      add(reverseName(parsed), 'PTR', name)
    }
  }
  return (name, type) => {
    const found = records.get(name)
    return found && { status: 'NOERROR', answers: found.filter((record) => record.type === type) }
  }
}
