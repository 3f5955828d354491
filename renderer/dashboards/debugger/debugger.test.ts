import { expect, test } from 'vitest'
import { parseField } from '../../../main/cluster/debugger/fields.ts'
import type { Hold, StepReport } from '../../../preload/contract/debugger.ts'
import { fieldPaths } from './field-paths.ts'
import { writeSummary } from './step-text.ts'
import { wokenHolds } from './woken-holds.ts'

const pod = (name: string) => ({ group: '', kind: 'Pod', namespace: 'default', name })

test('a step’s summary counts like writes, and puts a refused one first', () => {
  const write = (name: string, code: number) => ({ verb: 'create', subresource: '', object: pod(name), code })
  const report = { wrote: [write('a', 201), write('b', 201), write('c', 403)], writeCount: 5, effects: [] }
  expect(writeSummary(report as unknown as StepReport)).toEqual([
    { text: '403 on create of Pod c', failed: true },
    { text: 'Created 2 Pods', failed: false },
    { text: '5 writes in all', failed: false },
  ])
})

test('a write leads to the holds that it woke, and to no other', () => {
  const hold = (component: string, name: string) =>
    ({ target: { component }, items: [{ wokenBy: [{ object: pod(name) }] }] }) as unknown as Hold
  const holds = [hold('controllers', 'a'), hold('kubelet', 'b'), hold('scheduler', 'a')]
  expect(wokenHolds(holds, [{ object: pod('a') }])).toEqual([holds[2], holds[0]])
})

test('a breakpoint accepts every field that the dialog offers', () => {
  const paths = fieldPaths({
    metadata: { labels: { 'a.io/b': 'c' }, managedFields: [{}] },
    spec: { ports: [{ port: 1 }] },
  })
  expect(paths).toEqual(expect.arrayContaining(['metadata.labels["a.io/b"]', 'spec.ports[0].port']))
  expect(paths.filter((path) => !parseField(path) || path.includes('managedFields'))).toEqual([])
})
