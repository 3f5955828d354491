import { expect, test } from 'vitest'
import type { Service } from '../../api/generated/types.ts'
import { allocate } from './allocate.ts'
import type { IpAddressPool } from './kinds.ts'

const pool = (name: string, range: string, more: Partial<IpAddressPool['spec']> = {}): IpAddressPool => ({
  metadata: { name },
  spec: { addresses: [range], ...more },
})
const service = (annotations: Record<string, string> = {}, ip?: string, port = 80): Service => ({
  metadata: { name: `on-${port}`, namespace: 'shop', annotations },
  spec: { clusterIPs: ['10.96.0.9'], ports: [{ port, protocol: 'TCP' }] },
  status: { loadBalancer: { ingress: ip ? [{ ip }] : [] } },
})
const two = pool('two', '10.0.0.1-10.0.0.2')
const shared = { 'metallb.io/allow-shared-ip': 'key' }

test.each<[string, IpAddressPool[], Service[], string[]]>([
  [
    'allocates in order until the pool is exhausted',
    [two],
    [service(), service(), service()],
    ['10.0.0.1', '10.0.0.2', 'no available IPs'],
  ],
  ['keeps an assigned address', [two], [service(), service({}, '10.0.0.1')], ['10.0.0.2', '10.0.0.1']],
  ['reassigns an address that is no longer in a pool', [two], [service({}, '10.9.9.9')], ['10.0.0.1']],
  [
    'assigns a requested address',
    [two],
    [service({ 'metallb.universe.tf/loadBalancerIPs': '10.0.0.2' }, '10.0.0.1')],
    ['10.0.0.2'],
  ],
  [
    'rejects a requested address outside the pools',
    [two],
    [service({ 'metallb.io/loadBalancerIPs': '1.1.1.1' })],
    ['["1.1.1.1"] is not allowed in config'],
  ],
  [
    'uses a pool without autoAssign only when it is named',
    [pool('a', '10.1.0.0/30', { autoAssign: false, avoidBuggyIPs: true }), two],
    [service(), service({ 'metallb.io/address-pool': 'a' }), service({ 'metallb.io/address-pool': 'b' })],
    ['10.0.0.1', '10.1.0.1', 'unknown pool "b"'],
  ],
  [
    'prefers reserved pools, for their namespaces only',
    [
      two,
      pool('x', '10.2.0.0/30', { serviceAllocation: { priority: 1, namespaces: ['other'] } }),
      pool('y', '10.3.0.0/30', { serviceAllocation: { priority: 2, namespaces: ['shop'] } }),
    ],
    [service()],
    ['10.3.0.0'],
  ],
  [
    'shares an address only between different ports',
    [two],
    [service(shared), service(shared, undefined, 443), service(shared)],
    ['10.0.0.1', '10.0.0.1', '10.0.0.2'],
  ],
  ["allocates from the Service's IP family", [pool('six', 'fd00::/64')], [service()], ['no available IPs']],
])('%s', (_, pools, services, expected) => {
  const results = [...allocate(services, pools, () => ({})).values()]
  expect(results.map((each) => ('error' in each ? each.error : String(each.ips)))).toEqual(expected)
})
