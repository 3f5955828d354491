import { expect, it } from 'vitest'
import { declaredKinds } from './registry.ts'

it('every column has a description (npm run generate collects the field docs that columns use)', () => {
  const without = declaredKinds.flatMap((kind) =>
    kind.columns.filter((column) => column.description === '').map((column) => `${kind.kind} ${column.name}`),
  )
  expect(without).toEqual([])
})
