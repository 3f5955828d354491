import { afterEach, expect, test, vi } from 'vitest'
import { effectScope } from 'vue'
import type { MessageFlow } from '../../../preload/contract/observe.ts'
import { bridge } from '../bridge/bridge.ts'
import { withLab } from '../../testing/mount.ts'
import { useActivity, useActivityStore } from './activity.ts'

afterEach(() => vi.useRealTimers())

test("listeners get the user's requests, and not the window's own reads", async () => {
  vi.useFakeTimers()
  withLab()
  const listen = vi.spyOn(bridge(), 'listen')
  const activity = useActivity()
  const drawn: string[] = []
  activity.onBatch(({ flows }) => drawn.push(...flows.map(({ label }) => label)))
  await vi.advanceTimersByTimeAsync(100)
  const request = (process: string, label: string, kind: MessageFlow['kind'], user: boolean): MessageFlow => ({
    from: { machine: '', process },
    to: { machine: 'controlplane', process: 'kube-apiserver' },
    ...{ kind, label, user, count: 1, bytes: 0, sentAt: 0, transitMs: 0.1, spanId: 1 },
  })
  const flows = [
    request('window', 'GET /api/v1/secrets', 'read', false),
    request('kubectl', 'GET /api/v1/pods', 'read', true),
    request('window', 'DELETE /api/v1/nodes/a', 'write', true),
  ]
  const [, , emit] = listen.mock.calls.find(([name]) => name === 'observe.messages')!
  emit({ time: 0, flows, dropped: 0 })
  await vi.advanceTimersByTimeAsync(1_000)
  expect(drawn).toEqual(['GET /api/v1/pods', 'DELETE /api/v1/nodes/a'])
})

test("a listener that outlives the views that draw messages gets only the user's", async () => {
  vi.useFakeTimers()
  withLab()
  const listen = vi.spyOn(bridge(), 'listen')
  const view = effectScope()
  view.run(useActivity)
  useActivityStore().onBatch(() => {})
  await vi.advanceTimersByTimeAsync(100)
  view.stop()
  const subscriptions = listen.mock.calls.filter(([name]) => name === 'observe.messages')
  expect(subscriptions.map(([, argument]) => argument)).toEqual([null, { userOnly: true }])
})
