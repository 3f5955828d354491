import { expect, it, onTestFinished } from 'vitest'
import type { DnsAttempt, DnsLookup, DnsServer } from '../../../preload/contract/topics/node-network.ts'
import { withheldLookup } from '../../shared/bridge/withheld/node.ts'
import { lookupStory, standingRecords, standingStory } from './dns-story.ts'
import { viewAt } from '../../shared/bridge/past.ts'

const server: DnsServer = {
  pod: 'kube-system/coredns',
  running: true,
  synced: true,
  plugins: ['kubernetes'],
  serviceCount: 1,
  services: [{ namespace: 'shop', name: 'db', data: '10.96.0.7' }],
}
const name = 'db.default.svc.cluster.local'
const reached = { server: server.pod, plugins: ['kubernetes'] }
const lookup = (attempt: Partial<DnsAttempt>): DnsLookup => ({
  server,
  isPublic: false,
  client: { machine: 'worker-1', pod: 'default/web', address: '10.244.1.2' },
  name: 'db',
  candidates: [name],
  attempts: [{ name, type: 'A', nameserver: '10.96.0.10', answers: [], plugins: [], ...attempt }],
})

it.each<[string, Partial<DnsAttempt>]>([
  ['db.shop', { ...reached, status: 'NXDOMAIN' }],
  ['only its ready pods', { ...reached, status: 'NXDOMAIN', service: 'default/db' }],
  ['from the API server', { ...reached, status: 'SERVFAIL' }],
  [
    'NetworkPolicy `deny-all`',
    { obstacle: { type: 'policy', direction: 'egress', pod: 'default/a', policies: ['deny-all'] } },
  ],
  ['no CoreDNS pod was ready', { obstacle: { type: 'no-endpoints' }, via: 'kube-system/kube-dns' }],
  ['not the cluster’s DNS', { status: 'NXDOMAIN', nameserver: '8.8.8.8' }],
])('says “%s”, unless diagnoses are hidden', (cause, attempt) => {
  expect(lookupStory(lookup(attempt)).cause).toContain(cause)
  expect(JSON.stringify(lookupStory(withheldLookup(lookup(attempt))))).not.toContain(cause)
})

it('says which names CoreDNS answers', () => {
  expect(standingStory(server).text).toBe('CoreDNS answers the name `db.shop` with `10.96.0.7`.')
  const services = [...server.services, { namespace: 'default', name: 'web', data: 'None' }]
  viewAt(1)
  onTestFinished(() => viewAt(undefined))
  expect(standingStory({ ...server, services, serviceCount: 2 }).text).toBe(
    'CoreDNS knew the names of your 2 Services.',
  )
})

it('draws a forgotten name without an address, before the names that remain', () => {
  expect(standingRecords(server, { namespace: 'default', name: 'web', isLearned: false })).toMatchObject([
    { name: 'web.default.svc.cluster.local', answers: [], status: 'NXDOMAIN' },
    { name: 'db.shop.svc.cluster.local', answers: ['10.96.0.7'] },
  ])
})
