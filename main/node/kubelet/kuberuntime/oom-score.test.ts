import { expect, test } from 'vitest'
import { oomScoreAdjustment } from './oom-score.ts'

const asking = (memory: string) => ({ resources: { requests: { memory } } })
const app = { name: 'app', ...asking('100') }
const sidecar = { name: 'sidecar', restartPolicy: 'Always', ...asking('10') }

test.each([
  ['a container', app, {}, 900],
  ['a sidecar, which ranks no higher than the app', sidecar, {}, 900],
  ['a container with its share of the pod-level request', app, asking('310'), 800],
])('scores %s', (_, container, podLevel, score) => {
  const spec = { containers: [app], initContainers: [sidecar], ...podLevel }
  expect(oomScoreAdjustment({ apiVersion: 'v1', kind: 'Pod', metadata: { name: 'p' }, spec }, container, 1000)).toBe(
    score,
  )
})
