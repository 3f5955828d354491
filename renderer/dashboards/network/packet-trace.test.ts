import { afterEach, expect, it } from 'vitest'
import type { ApiObject } from '../../../main/explain/objects/object.ts'
import { useNavigation } from '../../shared/stores/navigation.ts'
import { click, eventually, show, withLab } from '../../testing/mount.ts'
import Network from './Network.vue'
import { outcomeSentence, packetCommand, packetSources, stepMark } from './packet-request.ts'

afterEach(() => (document.body.innerHTML = ''))

const pod = (namespace: string, name: string, spec: object, status: object): ApiObject => ({
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: { name, namespace },
  spec,
  status,
})
const running = { phase: 'Running', podIP: '10.244.1.2' }

it('lists running pods before nodes, and uses the node as the source for a host-network pod', () => {
  const node: ApiObject = { apiVersion: 'v1', kind: 'Node', metadata: { name: 'worker-1' } }
  const sources = packetSources(
    [node],
    [
      pod('kube-system', 'proxy', { nodeName: 'worker-1', hostNetwork: true }, running),
      pod('default', 'web', { nodeName: 'worker-1' }, running),
      pod('default', 'new', {}, { phase: 'Pending' }),
    ],
  )
  expect(sources).toEqual([
    { label: 'default/web', machine: 'worker-1', pod: 'default/web' },
    { label: 'kube-system/proxy', machine: 'worker-1' },
    { label: 'worker-1', machine: 'worker-1' },
  ])
})

it('describes the outcome and what stopped the packet', () => {
  const policy = {
    part: 'policy',
    machine: 'worker-1',
    text: 'dropped: ingress of default/web is isolated by closed, and no rule allows it',
  } as const
  expect(outcomeSentence({ outcome: 'timeout', steps: [policy] })).toBe('Timed out: a NetworkPolicy does not allow it.')
  expect(
    outcomeSentence({
      outcome: 'refused',
      steps: [{ part: 'rule', machine: 'w', text: 'rejected: it has no endpoints' }],
    }),
  ).toBe('Connection refused: the Service’s rules reject it.')
  expect(outcomeSentence({ outcome: 'refused', steps: [] })).toContain('no process listens on that port')
  expect([
    stepMark('policy', policy.text),
    stepMark('lookup', 'dns 10.96.0.10: web: NXDOMAIN'),
    stepMark('reply', ''),
  ]).toEqual(['failed', 'unknown', 'completed'])
  expect(packetCommand({ machine: 'worker-1', pod: 'default/web', name: 'dns', port: 53, protocol: 'udp' })).toBe(
    'ssh worker-1 packet-trace -u --from default/web dns 53',
  )
})

it('traces a packet to a Service of the picture, and lists the hops', async () => {
  const lab = withLab()
  const network = show(Network)
  await click('button', 'Test reachability')
  await eventually(() => {
    expect(useNavigation().place.path[0]).toBe('trace')
    expect(network.findAll('form input').map(({ element }) => element.value)).toEqual(
      Array(3).fill(expect.stringMatching(/./)),
    )
  })
  const [from, to, port] = network.findAll('form input')
  expect((to!.element as HTMLInputElement).value).toMatch(/^[\w-]+\.[\w-]+$/)
  await from!.setValue('nobody')
  expect(network.find('form button').attributes('disabled')).toBeDefined()
  expect(network.text()).toContain('No such pod or node')
  await from!.setValue('worker-1')
  await port!.setValue('80')
  await network.find('form').trigger('submit')
  await eventually(() => {
    expect(lab.requestLog.filter((line) => line.startsWith('packet '))).toEqual([
      expect.stringMatching(/^packet tcp worker-1 .*:80$/),
    ])
    expect(network.find('.outcome').text()).toBe('Connected: the packet arrives and the reply returns.')
    expect(network.findAll('[aria-label=Hops] li .part').map((part) => part.text())).toEqual([
      'Name lookup',
      'Sent',
      'Rule',
      'Backend',
      'Crosses',
      'Received',
      'Reply',
    ])
    expect(network.text()).toContain('ssh worker-1 packet-trace ')
  })
  network.unmount()
})
