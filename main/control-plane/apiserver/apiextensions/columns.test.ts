import { expect, test } from 'vitest'
import { customColumns } from './columns.ts'

test.each([
  [['a.test', 'b.test'], '["a.test","b.test"]'],
  [{ b: 1, a: '<' }, '{"a":"\\u003c","b":1}'],
  [true, 'true'],
])('a string column prints %j as %s', (value, text) => {
  const [, column] = customColumns([{ name: 'Value', type: 'string', jsonPath: '.spec.value' }])
  expect(column.cell({ metadata: {}, spec: { value } }, 0)).toBe(text)
})
