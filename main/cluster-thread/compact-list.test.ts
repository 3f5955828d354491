import { expect, test } from 'vitest'
import { withoutManagedFields } from './compact-list.ts'

const annotations = { copy: '{"a":1,"managedFields":[{}]}', managedFields: '[' }
const managedFields = [{ manager: 'a"]\\', fieldsV1: { 'k:{"name":"]["}': {}, 'v:["x"]': {} } }, { manager: '[' }]
const listOf = (kind, more) => ({
  kind,
  items: ['a', 'b'].map((name) => ({ metadata: { name, annotations, ...more }, spec: { args: ['[', ']'] } })),
})

test.each(['PodList', 'NodeList'])('a %s loses its managed fields and nothing else', (kind) => {
  expect(withoutManagedFields(JSON.stringify(listOf(kind, { managedFields })))).toBe(JSON.stringify(listOf(kind)))
})

test('other lists are unchanged', () => {
  const json = JSON.stringify(listOf('WidgetList', { managedFields }))
  expect(withoutManagedFields(json)).toBe(json)
})
