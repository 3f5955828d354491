import { expect, test } from 'vitest'
import { fieldChanges, fieldDiffers, parseField } from './fields.ts'

const pod = (value: string) => ({
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: { name: 'web', resourceVersion: value, labels: { 'example.com/tier': value } },
  spec: { containers: [{ image: 'same' }, { image: value }] },
})

test.each([
  ['spec.containers[0].image', false],
  ['.spec.containers[1].image', true],
  ['spec.containers[*].image', true],
  ['spec.containers.image', true],
  ['metadata.labels["example.com/tier"]', true],
  ['status.phase', false],
])('%s differs: %s', (field, differs) => expect(fieldDiffers(pod('1'), pod('2'), parseField(field)!)).toBe(differs))

test.each(['spec..a', 'spec[', '{.spec}', 'a b'])('%s is malformed', (field) =>
  expect(parseField(field)).toBeUndefined(),
)

test('conditions are named by type', () => {
  const before = {
    ...pod('1'),
    status: {
      conditions: [
        { type: 'Ready', status: 'False' },
        { type: 'Other', status: 'True' },
      ],
    },
  }
  const after = {
    ...pod('1'),
    status: {
      conditions: [
        { type: 'Other', status: 'True' },
        { type: 'Ready', status: 'True' },
      ],
    },
  }
  expect(fieldChanges(before, after)).toEqual([
    { path: 'status.conditions[Ready].status', before: '"False"', after: '"True"' },
  ])
  const differs = (type: string) => fieldDiffers(before, after, parseField(`status.conditions[${type}].status`)!)
  expect(['Ready', 'Other'].map(differs)).toEqual([true, false])
})

test('changes leave out bookkeeping and a Secret’s values', () => {
  expect(fieldChanges(pod('1'), pod('2')).map(({ path }) => path)).toEqual([
    'spec.containers[1].image',
    'metadata.labels["example.com/tier"]',
  ])
  const secret = (key: string) => ({ ...pod('1'), kind: 'Secret', data: { key } })
  expect(fieldChanges(secret('a'), secret('b'))).toEqual([{ path: 'data.key', before: '(hidden)', after: '(hidden)' }])
})
