import { beforeAll, expect, test } from 'vitest'
import { h } from 'vue'
import { useDiscovery } from '../../shared/api/discovery.ts'
import { loadKinds } from '../../shared/api/kinds.ts'
import type { ApiObject } from '../../../main/explain/objects/object.ts'
import { useDiagnosisVisibility } from '../../shared/stores/diagnosis-visibility.ts'
import { show, withLab } from '../../testing/mount.ts'
import { objectOf } from '../../testing/object-reader.ts'
import { sampleOf, served } from '../../testing/sample-objects.ts'
import { answers } from './answers.ts'

// Compiling an answer takes longer than a poll should wait, so they all load with this file.
import.meta.glob('./*/*.vue', { eager: true })

const spec = { serviceAccountName: 'a', containers: [{ name: 'c' }] }
/** Every kind, and the states that raise a question. */
const objects: readonly ApiObject[] = [
  ...served.map(sampleOf),
  objectOf('Pod', 'pending', { spec, status: { phase: 'Pending' } }),
  objectOf('Pod', 'restarted', {
    spec: { ...spec, nodeName: 'worker-1' },
    status: { phase: 'Running', containerStatuses: [{ name: 'c', restartCount: 1 }] },
  }),
  objectOf('ClusterRole.rbac.authorization.k8s.io', 'aggregate', { aggregationRule: {} }),
  objectOf('ConfigMap', 'held', {}, { deletionTimestamp: '2026-01-01T00:00:00Z', finalizers: ['example.com/hold'] }),
]
const soon = { timeout: 40_000, interval: 5 }

beforeAll(loadKinds)

test('answers have distinct ids', () => {
  expect(new Set(answers.map(({ id }) => id)).size).toBe(answers.length)
})

test.each(answers)('$question stays hidden in a lesson until requested', async ({ appliesTo, component }) => {
  withLab('standard')
  const discovery = useDiscovery()
  await expect.poll(() => discovery.loaded, soon).toBe(true)
  const applicable = objects.filter(appliesTo)
  expect(applicable).not.toEqual([])
  const errors: unknown[] = []
  for (const object of applicable) {
    useDiagnosisVisibility().setMode('on-request')
    const view = show(
      { render: () => h('div', h(component, { object })) },
      { global: { config: { errorHandler: (error) => void errors.push(error) } } },
    )
    await expect.poll(() => view.text(), soon).toBe('Diagnosis is hidden for this task. Show diagnosis')
    await view.get('button').trigger('click')
    await expect.poll(() => errors.length > 0 || view.find('.verdict').exists(), soon).toBe(true)
    expect(errors, object.kind).toEqual([])
    expect(view.get('.answer-frame').element.firstElementChild?.className, object.kind).toContain('verdict')
    expect(view.get('.verdict').text(), object.kind).not.toBe('')
    expect(view.text(), object.kind).not.toMatch(/undefined|NaN|`/)
    view.unmount()
  }
})
