import { expect, test } from 'vitest'
import { deepFreeze } from '../../../api/machinery/json-value.ts'
import { privateCopy, privateStatus } from './private-copy.ts'

const parts = (value) => (value && typeof value === 'object' ? [value, ...Object.values(value).flatMap(parts)] : [])

test('shares frozen field sets and nothing else', () => {
  const fieldsV1 = deepFreeze({ 'f:spec': {} })
  const object = { metadata: { managedFields: [{ fieldsV1 }, { fieldsV1: {} }, null], labels: {} }, spec: { a: [] } }
  const copy = privateCopy(object)
  expect(JSON.stringify(copy)).toBe(JSON.stringify(object))
  expect(parts(copy).filter((part) => parts(object).includes(part))).toEqual(parts(fieldsV1))
})

test("shares managedFields only if they are the stored object's", () => {
  const stored = { metadata: { managedFields: [{ manager: 'a' }], labels: {} }, spec: {} }
  const copy = privateCopy({ ...stored }, stored)
  expect(copy).toEqual(stored)
  expect(parts(copy).filter((part) => parts(stored).includes(part))).toEqual(parts(stored.metadata.managedFields))
  const other = structuredClone(stored)
  expect(parts(privateCopy(other, stored)).filter((part) => parts(other).includes(part))).toEqual([])
})

test('a status write shares what it leaves unchanged, and copies the rest and the metadata', () => {
  const stored = { metadata: { managedFields: [{ manager: 'a' }], labels: {} }, spec: { a: [] }, status: {} }
  const written = { ...stored, status: { conditions: [] } }
  const copy = privateStatus(written, stored)
  expect(JSON.stringify(copy)).toBe(JSON.stringify(written))
  const shared = parts(copy).filter((part) => parts(written).includes(part))
  expect(shared).toEqual([...parts(stored.metadata.managedFields), ...parts(stored.spec)])
  expect(privateStatus({ status: {} }, stored)).toStrictEqual({ status: {} })
})

test.each([null, 'text', {}, { metadata: 1 }, { metadata: { managedFields: 1 } }])('copies %j', (value) => {
  expect(privateCopy(value)).toEqual(value)
})
