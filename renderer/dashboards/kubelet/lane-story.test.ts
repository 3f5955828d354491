import { expect, it } from 'vitest'
import type { PodLane } from '../../../preload/contract/topics/pod-lanes.ts'
import { withheldLane } from '../../shared/bridge/withheld/node.ts'
import { laneStory, nodeText } from './lane-story.ts'
import { shutdownStory } from './shutdown-story.ts'

const lane = (name: string, more: Partial<PodLane>): PodLane => ({
  namespace: 'default',
  name,
  uid: name,
  static: false,
  action: 'start',
  actedAt: 0,
  stages: [],
  outcome: 'ready',
  restarts: 0,
  seenAt: 0,
  ...more,
})

it('speaks in the present tense only of the lanes as they stand', () => {
  const stuck = lane('web', { outcome: 'stuck', stages: [{ name: 'pull', state: 'failed', label: '', detail: 'no' }] })
  expect(nodeText([stuck], 'is')).toBe('Pod `web` is stuck at “Pull image”.')
  expect(laneStory(stuck, 'worker-1').text).toBe(
    'The kubelet tried to start pod `web`, but it got stuck at “Pull image”.',
  )
})

it('does not credit a command with a start from before it', () => {
  const ready = lane('web', { actedAt: 1_000, readyAfterMs: 2_000 })
  expect(laneStory(ready, 'worker-1', 500).text).toMatch(/^The kubelet started pod `web`/)
  expect(laneStory(ready, 'worker-1', 9_000).text).toBe('The kubelet found that pod `web` was Ready.')
})

it('counts the user’s pods by their state, and the system’s only without them', () => {
  const system = lane('kube-proxy', { namespace: 'kube-system' })
  expect(nodeText([system], 'is')).toBe('This node has 1 system pod, and no pod of yours.')
  expect(nodeText([system, lane('a', {}), lane('b', {}), lane('c', { outcome: 'completed' })], 'was')).toBe(
    'This node had 3 of your pods: 2 ready and 1 completed.',
  )
})

it('keeps a failure’s cause out of the caption and the replay while diagnoses are hidden', () => {
  const stuck = lane('web', {
    outcome: 'stuck',
    stages: [{ name: 'volumes', state: 'failed', label: 'FailedMount', detail: 'secret "tls" not found' }],
  })
  expect(laneStory(stuck, 'worker-1').cause).toContain('"tls" not found')
  expect(JSON.stringify(laneStory(withheldLane(stuck), 'worker-1'))).not.toContain('tls')
  const removed = lane('etcd', { static: true, action: 'stop', outcome: 'removed' })
  const shutdown = { cause: 'manifest', seenAt: 0, containers: [], cleanedAt: 1 } as const
  expect(shutdownStory(removed, shutdown, { state: 'none' }).text).toContain('manifest')
  const withheld = withheldLane({ ...removed, shutdown })
  expect(JSON.stringify(shutdownStory(withheld, withheld.shutdown!, { state: 'none' }))).not.toContain('manifest')
})
