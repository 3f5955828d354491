import { expect, test } from 'vitest'
import { applicationOf } from '../../../main/explain/application/build.ts'
import { runningObjects, snapshotOf, type Manifest } from '../../../test/support/application/manifest-snapshot.ts'
import { policy, server, workload } from '../../../test/support/application/manifests.ts'
import { hubsOf } from './hubs.ts'
import { shapeOf } from './shape-of.ts'

function drawn(callers: number, ...more: Manifest[]) {
  const env = { FLAGS_URL: 'http://flags', FILES_URL: 'http://files' }
  const apps = Array.from({ length: callers }, (_, index) => workload(`app-${index}`, { env }))
  const application = applicationOf(
    snapshotOf(runningObjects([...apps, ...server('flags'), ...server('files'), ...more])),
  )
  const hubs = hubsOf(application)
  return {
    marks: hubs.map(({ letter, card, calls }) => `${letter} ${card.name} ${calls.size}`),
    lines: shapeOf(application, hubs).lines.filter(({ isBackground }) => !isBackground).length,
  }
}

test('six callers get marks in place of lines, with a letter for each hub', () => {
  expect(drawn(5)).toEqual({ marks: [], lines: 10 })
  expect(drawn(6)).toEqual({ marks: ['F files 6', 'L flags 6'], lines: 0 })
})

test('a failing call keeps its line', () => {
  const closed = policy('closed', { podSelector: { matchLabels: { app: 'app-0' } }, policyTypes: ['Egress'] })
  expect(drawn(6, closed).lines).toBe(2)
})
