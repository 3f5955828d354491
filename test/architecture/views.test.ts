import { join } from 'node:path'
import { expect, test } from 'vitest'
import { viewDeclarations } from '../../preload/contract/views.ts'
import { listSources } from './layers.ts'

const root = join(import.meta.dirname, '../..')

test('the declared views are the folders that have a view.ts', () => {
  const folders = listSources(root, ['renderer']).flatMap((file) => /^renderer\/(.+)\/view\.ts$/.exec(file)?.[1] ?? [])
  expect(viewDeclarations.map(({ folder }) => folder).sort()).toEqual(folders.sort())
})

test.each(['name', 'key'] as const)('no two views have the same %s', (field) => {
  const values = viewDeclarations.map((view) => view[field])
  expect(values).toEqual([...new Set(values)])
})
