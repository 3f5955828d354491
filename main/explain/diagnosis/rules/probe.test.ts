import { expect, test } from 'vitest'
import type { ApiObject } from '../../objects/object.ts'
import { createDiagnoser } from '../diagnose.ts'
import type { Finding } from '../diagnosis.ts'
import { Snapshot } from '../snapshot.ts'

const httpGet = { path: '/', port: 80 }

/** The finding for a container that has started, and is not ready after `seconds`. */
function findingAfter(seconds: number, probes: object): Finding | undefined {
  const state = { running: { startedAt: new Date(0).toISOString() } }
  const pod = {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name: 'web', namespace: 'a', uid: '1' },
    spec: { nodeName: 'n', containers: [{ name: 'a', image: 'nginx', ...probes }] },
    status: {
      phase: 'Running',
      containerStatuses: [{ name: 'a', started: true, ready: false, restartCount: 0, state }],
    },
  } as ApiObject
  const snapshot = new Snapshot(
    (kind) => (kind === 'Pod' ? [pod] : undefined),
    () => seconds * 1_000,
  )
  return createDiagnoser(snapshot)(pod)
}

test('a readiness probe that a startup probe has held off is not yet failing', () => {
  const readinessProbe = { httpGet, periodSeconds: 1 }
  const startupProbe = { httpGet, periodSeconds: 10, failureThreshold: 3 }
  const failing = { code: 'probe', reason: expect.stringMatching(/readiness/i) as string }
  expect(findingAfter(15, { readinessProbe })).toMatchObject(failing)
  expect(findingAfter(15, { readinessProbe, startupProbe })).toBeUndefined()
  expect(findingAfter(40, { readinessProbe, startupProbe })).toMatchObject(failing)
})
