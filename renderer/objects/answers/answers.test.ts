import { expect, test } from 'vitest'
import { h } from 'vue'
import type { ApiObject } from '../../shared/api/object.ts'
import { useDiagnosisVisibility } from '../../shared/stores/diagnosis-visibility.ts'
import { show, withLab } from '../../testing/mount.ts'
import { answers } from './answers.ts'

const metadata = { name: 'a', namespace: 'default' }
const objects: readonly ApiObject[] = [
  { apiVersion: 'v1', kind: 'Node', metadata: { name: 'a' } },
  {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata,
    spec: { serviceAccountName: 'a', containers: [{ name: 'c' }] },
    status: { phase: 'Pending', containerStatuses: [{ name: 'c', restartCount: 1 }] },
  },
  { apiVersion: 'v1', kind: 'ServiceAccount', metadata },
  { apiVersion: 'networking.k8s.io/v1', kind: 'NetworkPolicy', metadata },
  { apiVersion: 'rbac.authorization.k8s.io/v1', kind: 'RoleBinding', metadata },
  { apiVersion: 'autoscaling/v2', kind: 'HorizontalPodAutoscaler', metadata, spec: { maxReplicas: 1 } },
]

test.each(answers)('$question stays hidden in a lesson until requested', async ({ appliesTo, component }) => {
  withLab('standard')
  useDiagnosisVisibility().setMode('on-request')
  const view = show({ render: () => h('div', h(component, { object: objects.find(appliesTo) })) })
  await expect.poll(() => view.text(), { timeout: 40_000 }).toBe('Diagnosis is hidden for this task. Show diagnosis')
  await view.get('button').trigger('click')
  await expect.poll(() => view.find('.verdict').exists(), { timeout: 20_000 }).toBe(true)
  expect(view.text()).not.toMatch(/undefined|NaN/)
  view.unmount()
})
