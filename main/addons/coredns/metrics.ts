import type { Total } from '../../kernel/tally.ts'
import type { dnsQueries } from '../../../preload/contract/topics/network-tallies.ts'

type QueryTotal = Readonly<Total<(typeof dnsQueries.labels)[number]>>

/** The prometheus plugin's page. */
export function metricsText(totals: readonly QueryTotal[]): string {
  const counter = (name: string, help: string, labelsOf: (labels: QueryTotal['labels']) => string): string[] => {
    const counts = new Map<string, number>()
    for (const { labels, count } of totals) {
      const key = `${name}{${labelsOf(labels)},view="",zone="${labels.zone}."}`
      counts.set(key, (counts.get(key) ?? 0) + count)
    }
    const samples = [...counts].map(([key, count]) => `${key} ${count}`).sort()
    return [`# HELP ${name} ${help}`, `# TYPE ${name} counter`, ...samples]
  }
  return [
    ...counter(
      'coredns_dns_requests_total',
      'Counter of DNS requests made per zone, protocol and family.',
      ({ protocol, port, type }) => `family="1",proto="${protocol}",server="dns://:${port}",type="${type}"`,
    ),
    ...counter(
      'coredns_dns_responses_total',
      'Counter of response status codes.',
      ({ status, port }) => `plugin="",rcode="${status}",server="dns://:${port}"`,
    ),
    '',
  ].join('\n')
}
