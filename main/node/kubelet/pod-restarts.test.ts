import { expect, test } from 'vitest'
import type { ContainerStatus } from '../../api/generated/types.ts'
import { restartsIn } from './pod-restarts.ts'

const at = (second: number): string => new Date(second * 1_000).toISOString()
const container = (restartCount: number, rest: Partial<ContainerStatus>): ContainerStatus => ({
  name: 'c',
  image: '',
  imageID: '',
  ready: false,
  restartCount,
  ...rest,
})

test('restarts include those of init containers, and a first start is none', () => {
  const started = container(0, { state: { running: { startedAt: at(90) } } })
  const restarted = container(1, { state: { running: { startedAt: at(20) } } })
  const waiting = container(2, {
    state: { waiting: {} },
    lastState: { terminated: { exitCode: 1, startedAt: at(40) } },
  })
  expect(restartsIn({ containerStatuses: [started] })).toBeUndefined()
  expect(restartsIn({ initContainerStatuses: [waiting], containerStatuses: [started, restarted] })).toEqual({
    count: 3,
    lastAt: 40_000,
  })
})
