import { existsSync, readdirSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { viewDeclarations } from '../../preload/contract/views.ts'

const renderer = join(import.meta.dirname, '../../renderer')

test('the declared views are the folders that have a view.ts', () => {
  const folders = readdirSync(renderer).filter((folder) => existsSync(join(renderer, folder, 'view.ts')))
  expect(viewDeclarations.map(({ folder }) => folder).sort()).toEqual(folders.sort())
})

test.each(['name', 'key'] as const)('no two views have the same %s', (field) => {
  const values = viewDeclarations.map((view) => view[field])
  expect(values).toEqual([...new Set(values)])
})
