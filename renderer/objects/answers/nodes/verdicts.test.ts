import { expect, it } from 'vitest'
import type { Node, Pod } from '../../../../main/api/generated/types.ts'
import type { RankedPod } from '../../../../preload/contract/topics/eviction.ts'
import { objectOf } from '../../../testing/object-reader.ts'
import { fillOf, type NodeFill } from '../../../shared/api/node-fill.ts'
import { capacityVerdict, rankReason } from './verdicts.ts'

function filled(name: string, ...requests: string[]): NodeFill {
  const node = objectOf('Node', name, { status: { allocatable: { cpu: '4', memory: '8Gi', pods: '110' } } })
  const pods = requests.map((cpu, index) =>
    objectOf('Pod', `p${index}`, { spec: { containers: [{ name: 'c', resources: { requests: { cpu } } }] } }),
  )
  return fillOf(node as Node, pods as Pod[])
}

it('speaks of the inspected node, or of the room for the inspected pod', () => {
  const all = [filled('a', '1', '2'), filled('b', '2')]
  expect(capacityVerdict(all, all[0], undefined)).toBe(
    'Pods request 75% of the CPU and 0% of the memory of a. Pod p1 requests the most: 2 CPU.',
  )
  expect(capacityVerdict(all, undefined, { cpu: 2500, memory: 0, pods: 1 })).toContain('has free is 2 CPU, on b')
  expect(capacityVerdict(all, undefined, { cpu: 2000, memory: 0, pods: 1 })).toContain('fit on 1 of 2 nodes')
})

it.each([
  [{ exceeds: false, priority: 0 }, 'no other pod that can be evicted is above its request'],
  [{ exceeds: true, priority: 9 }, 'it has the lowest priority, 0'],
  [{ exceeds: true, priority: 0 }, 'it uses 5 and requests 1, and no pod of its priority is further above'],
])('names what puts a pod before %j', (second, expected) => {
  const ranking = [{ exceeds: true, priority: 0, used: 5, requested: 1 }, second] as RankedPod[]
  expect(rankReason(ranking, String)).toContain(expected)
})
