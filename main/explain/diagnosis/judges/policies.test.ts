import { expect, test } from 'vitest'
import type { NetworkPolicy, NetworkPolicySpec, Pod } from '../../../api/generated/types.ts'
import { isLikelyMistake, nearestMiss, PolicySet } from './policies.ts'

const pod = (app: string): Pod => ({
  metadata: { name: app, namespace: 'shop', labels: { app } },
  spec: { containers: [{ name: 'c', ports: [{ containerPort: 8000 }, { containerPort: 8001, name: 'metrics' }] }] },
  status: { podIP: '10.244.1.2' },
})
const pods = ['web', 'webs', 'api', 'apis', 'monitor'].map(pod)
const selector = (app: string) => ({ matchLabels: { app } })
const allow = (from: string | undefined, port: number, app = 'api'): NetworkPolicySpec => ({
  podSelector: selector(app),
  ingress: [{ from: from ? [{ podSelector: selector(from) }] : [], ports: [{ port }] }],
})

/** None is meant for the call from `web` to port 8000 of `api`. */
const bystanders: Record<string, NetworkPolicySpec> = {
  'a default denial': { podSelector: {} },
  'another client': allow('monitor', 8000),
  'a client with a similar name': allow('webs', 8000),
  'another port for the client': allow('web', 8001),
  'another port for everyone': allow(undefined, 8001),
  'a server with a similar name': allow('web', 8000, 'apis'),
}
const faults: Record<string, NetworkPolicySpec> = {
  'a near port': allow('web', 8002),
  "the Service's port": allow('web', 80),
  'an unused port': allow('web', 5432),
  'a typo in the peer': allow('wbe', 8000),
  'a peer that no pod is': allow('frontend', 8000),
  'a typo in the podSelector': allow('web', 8000, 'aip'),
  'the wrong policyTypes': { ...allow('web', 8000), policyTypes: ['Egress'] },
}

function missAmong(specs: readonly (readonly [string, NetworkPolicySpec])[]) {
  const policies = specs.map(([name, spec]): NetworkPolicy => ({ metadata: { name, namespace: 'shop' }, spec }))
  const set = new PolicySet(policies, [], pods)
  return nearestMiss('ingress', set.of(pods[0]), set.of(pods[2]), { protocol: 'tcp', number: 8000, dialed: 80 })!
}

test.each(Object.keys(faults))('the policy with %s is named, whichever others select the pod', (fault) => {
  for (const other of Object.entries(bystanders)) {
    const specs = [['deny', { podSelector: {} }], other, ['faulty', faults[fault]]] as const
    for (const miss of [missAmong(specs), missAmong(specs.toReversed())])
      expect([miss.policy.name, isLikelyMistake(miss)], other[0]).toEqual(['faulty', true])
  }
})

test('policies that are meant for other calls are no likely mistake', () => {
  expect(isLikelyMistake(missAmong(Object.entries(bystanders)))).toBe(false)
})
