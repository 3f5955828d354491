import { expect, test } from 'vitest'
import type { NetworkPolicy, Pod } from '../../../main/api/generated/types.ts'
import { compilePolicy } from '../../../main/api/kinds/networking/policy-rules.ts'
import { peerGroups, reach } from './reachability.ts'

const pods = ['a', 'b'].map((name, index) => ({
  metadata: { name, namespace: 'default', labels: { name } },
  spec: { containers: [{ name, ports: [{ name: 'http', containerPort: 8080 }] }] },
  status: { podIP: `10.244.0.${index + 1}` },
})) as Pod[]

test.each([
  [{ ingress: [{}] }, 'all', ''],
  [{}, 'none', ''],
  [{ ingress: [{ ports: [{ port: 'http' }, { port: 53, protocol: 'UDP' }] }] }, 'some', '8080/TCP, 53/UDP'],
  [
    {
      ingress: [{ ports: [{ port: 80, endPort: 90 }, { port: 91 }] }],
      egress: [{ ports: [{ port: 85, endPort: 99 }] }],
    },
    'some',
    '85–91/TCP',
  ],
  [{ ingress: [{ ports: [{ port: 80 }] }], egress: [{ ports: [{ port: 81 }] }] }, 'none', ''],
  [{ ingress: [{ from: [{ ipBlock: { cidr: '10.0.0.0/8', except: ['10.244.0.1/32'] } }] }] }, 'none', ''],
])('%j allows %s ports', (spec, allowed, ports) => {
  const policy = compilePolicy({ metadata: { name: 'policy', namespace: 'default' }, spec } as NetworkPolicy)
  const [a, b] = peerGroups(pods, [], [policy])
  expect(reach(a!, b!)).toMatchObject({ allowed, ports })
  expect(reach(a!, a!).allowed).toBe('all')
})
