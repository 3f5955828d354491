import { expect, it } from 'vitest'
import type { PodLane } from '../../../preload/contract/topics/pod-lanes.ts'
import { laneStory, latestLane } from './lane-story.ts'

const lane = (name: string, more: Partial<PodLane>): PodLane => ({
  namespace: 'default',
  name,
  uid: name,
  static: false,
  adopted: false,
  stages: [],
  outcome: 'ready',
  restarts: 0,
  seenAt: 0,
  ...more,
})

it('follows a rollout’s new pod, and a later deletion', () => {
  const added = lane('new', { action: 5, userAt: 10 })
  expect(latestLane([added, lane('old', { action: 5, userAt: 20, outcome: 'removed' })])?.name).toBe('new')
  expect(latestLane([added, lane('old', { action: 6, userAt: 20, outcome: 'removed' })])?.name).toBe('old')
})

it('keeps a failure’s cause out of the caption and the replay while diagnoses are hidden', () => {
  const stuck = lane('web', {
    outcome: 'stuck',
    stages: [{ name: 'volumes', state: 'failed', label: 'FailedMount', detail: 'secret "tls" not found' }],
  })
  expect(laneStory(stuck, 'worker-1', true).reason).toContain('"tls" not found')
  expect(JSON.stringify(laneStory(stuck, 'worker-1', false))).not.toContain('tls')
  const removed = lane('etcd', { static: true, outcome: 'removed' })
  expect(laneStory(removed, 'controlplane', false).reason).not.toContain('manifest')
})
