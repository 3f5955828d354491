import { expect, onTestFinished, test } from 'vitest'
import type { ServiceConnection, ServiceRule } from '../../../preload/contract/topics/node-network.ts'
import { withheldConnection } from '../../shared/bridge/withheld/node.ts'
import { recordScene } from './proxy-scene.ts'
import { connectionStory, standingStory, type ProxyRecord } from './proxy-story.ts'
import { viewAt } from '../../shared/bridge/past.ts'

const endpoint = { text: '10.244.1.2:80' }
const rule: ServiceRule = {
  name: 'default/web',
  protocol: 'tcp',
  clusterIp: '10.96.0.20',
  port: 80,
  nodePort: 0,
  endpointCount: 1,
  endpoints: [endpoint],
  choice: 'rr',
  localOnly: false,
}
const connection: ServiceConnection = {
  client: { machine: 'worker-1', address: '192.168.64.11' },
  protocol: 'tcp',
  dialed: '10.96.0.20:80',
  rule,
  destination: endpoint,
  source: '192.168.64.11',
  policies: [],
  isFirst: false,
  isQuery: false,
}

test('names the policy that dropped a connection, unless diagnoses are hidden', () => {
  const obstacle = { type: 'policy', direction: 'ingress', pod: 'default/web', policies: ['closed'] } as const
  const dropped: ServiceConnection = { ...connection, obstacle }
  expect(connectionStory(dropped).cause).toContain('NetworkPolicy `closed` restricted traffic into pod `web`')
  expect(JSON.stringify(connectionStory(withheldConnection(dropped)))).not.toMatch(/closed|Policy/)
})

test.each([
  ['iptables', 'DNAT', 'IPVS'],
  ['nftables', 'DNAT', 'IPVS'],
  ['ipvs', 'IPVS', 'DNAT'],
])('in %s mode, %s rewrites the destination, and not %s', (mode, mechanism, other) => {
  for (const { steps, text } of [standingStory(rule, mode), connectionStory({ ...connection, mode })]) {
    expect(steps[3]).toContain(mechanism)
    expect([...steps, text].join(' ')).not.toContain(other)
  }
})

const served: ServiceRule = {
  ...rule,
  endpoints: [{ ...endpoint, owner: { pod: 'default/web', machine: 'worker-1', address: '10.244.1.2' } }],
}
const refusing: ServiceRule = { ...rule, endpointCount: 0, endpoints: [] }

test.each([
  [served, {}, 'Service `web` leads to 1 pod.'],
  [refusing, {}, 'Service `web` has no ready pod, so a connection to it is refused.'],
  [
    { ...rule, endpointCount: 2 },
    { upkeep: 'stale' },
    'The rules get no updates, so Service `web` still leads to 2 addresses.',
  ],
  [served, { upkeep: 'off' }, 'This node is off, so no rule is in force.'],
] as const)('tells the rule in force (%#)', (inForce, standing, text) => {
  expect(standingStory(inForce, 'iptables', standing).text).toBe(text)
})

test('draws the rule in force in place of a refusal that has ended, except for an earlier moment', () => {
  const facts = { service: 'default/web', type: 'added', mode: 'iptables', rules: [refusing], added: [], removed: [] }
  const record = { kind: 'rule-change', key: 'worker-1 default/web', time: 0, facts } as unknown as ProxyRecord
  expect(recordScene(record, { inForce: [served] })).toMatchObject({
    rule: served,
    story: { text: 'kube-proxy wrote the rules of Service `web`, which now leads to 1 pod.' },
  })
  expect(recordScene(record, {}).story.text).toMatch(/refuse connections to Service `web`, which had no ready pod/)
})

test('tells the rule of an earlier time in the past tense', () => {
  viewAt(1)
  onTestFinished(() => viewAt(undefined))
  expect(standingStory(served, 'iptables').text).toBe('Service `web` led to 1 pod.')
})
