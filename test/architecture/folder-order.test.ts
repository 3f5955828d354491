import { readFileSync } from 'node:fs'
import { join, posix } from 'node:path'
import { expect, test } from 'vitest'
import { importsOf, listSources } from './layers.ts'

const root = join(import.meta.dirname, '../..')
const read = (file: string): string => readFileSync(join(root, file), 'utf8')

/** The first column of a page's table of folders. */
const foldersIn = (page: string): string[] => [...read(page).matchAll(/^\| `([\w-]+)\/` \|/gm)].map(([, name]) => name!)

test.each([
  ['main', 'ARCHITECTURE.md'],
  ['main/explain', 'main/explain/README.md'],
])('a folder of %s imports only those that %s lists before it', (parent, page) => {
  const order = foldersIn(page)
  const folderOf = (file: string): string => posix.relative(parent, file).split('/')[0]!
  const sources = listSources(root, [parent]).filter((file) => !/\.test\.ts$|\/testing\//.test(file))
  expect(order.toSorted()).toEqual([...new Set(sources.map(folderOf))].sort())
  const wrongWay = sources.flatMap((file) =>
    importsOf(read(file))
      .filter(({ imported }) => imported.startsWith('.'))
      .map(({ imported }) => posix.join(posix.dirname(file), imported))
      .filter((target) => order.indexOf(folderOf(target)) > order.indexOf(folderOf(file)))
      .map((target) => `${file} -> ${target}`),
  )
  expect(wrongWay).toEqual([])
})
