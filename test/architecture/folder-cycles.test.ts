import { readFileSync } from 'node:fs'
import { join, posix } from 'node:path'
import { expect, test } from 'vitest'
import { importsOf, listSources } from './layers.ts'

const root = join(import.meta.dirname, '../..')

/** At every depth inside these, folders import in one direction. layers.ts orders the top-level folders themselves. */
const checked = [
  'main/addons',
  'main/cluster',
  'main/cluster-thread',
  'main/experiments',
  'main/explain/hints',
  'main/explain/observer',
  'main/explain/story',
  'main/lab',
  'main/node-commands',
]

/** The two sibling folders that an import connects. A folder's own files count as its subfolder `*`. */
function siblingsOf(file: string, target: string): [from: string, to: string] | undefined {
  const [from, to] = [
    posix.join(posix.dirname(file), '*').split('/'),
    posix.join(posix.dirname(target), '*').split('/'),
  ]
  const depth = from.findIndex((part, index) => part !== to[index])
  return depth < 0 ? undefined : [from.slice(0, depth + 1).join('/'), to.slice(0, depth + 1).join('/')]
}

/** Finds cycles between sibling folders, each as one import per step. Type imports and `import()` count. */
function folderCycles(sources: Readonly<Record<string, string>>): string[][] {
  const graph = new Map<string, Map<string, string>>()
  for (const [file, text] of Object.entries(sources)) {
    if (file.endsWith('.test.ts') || file.includes('/testing/')) continue
    for (const { imported } of importsOf(text)) {
      if (!imported.startsWith('.')) continue
      const target = posix.join(posix.dirname(file), imported)
      const [from, to] = siblingsOf(file, target) ?? []
      if (!from || !to) continue
      graph.set(from, (graph.get(from) ?? new Map<string, string>()).set(to, `${file} -> ${target}`))
    }
  }
  const cycles: string[][] = []
  const done = new Set<string>()
  const visit = (folder: string, path: readonly string[], imports: readonly string[]): void => {
    if (done.has(folder)) return
    if (path.includes(folder)) {
      cycles.push(imports.slice(path.indexOf(folder)))
      return
    }
    for (const [next, example] of graph.get(folder) ?? []) visit(next, [...path, folder], [...imports, example])
    done.add(folder)
  }
  for (const folder of graph.keys()) visit(folder, [], [])
  return cycles
}

test.each(checked)('no folders in %s import each other', (folder) => {
  const files = listSources(root, [folder])
  expect(files).not.toEqual([])
  const sources = Object.fromEntries(files.map((file) => [file, readFileSync(join(root, file), 'utf8')]))
  expect(folderCycles(sources)).toEqual([])
})

test('a type import closes a cycle, even through different files', () => {
  expect(
    folderCycles({
      'm/a/one.ts': `import { b } from '../b/one.ts'`,
      'm/b/two.ts': `import type { A } from '../a/two.ts'`,
    }),
  ).toEqual([['m/a/one.ts -> m/b/one.ts', 'm/b/two.ts -> m/a/two.ts']])
})

test.each<[string, Record<string, string>]>([
  [
    'three folders',
    { 'm/a/x.ts': `import '../b/x.ts'`, 'm/b/x.ts': `import '../c/x.ts'`, 'm/c/x.ts': `import('../a/x.ts')` },
  ],
  ["a folder's own files", { 'm/x.ts': `import './a/x.ts'`, 'm/a/y.ts': `import '../y.ts'` }],
  ['nested folders', { 'm/a/b/x.ts': `import '../c/x.ts'`, 'm/a/c/y.ts': `import '../b/y.ts'` }],
  ['subfolders of two siblings', { 'm/a/p/x.ts': `import '../../b/q/x.ts'`, 'm/b/r/x.ts': `import '../../a/x.ts'` }],
])('a cycle through %s is found', (_, sources) => {
  expect(folderCycles(sources)).toHaveLength(1)
})

test('imports in one direction, inside a folder and from tests are no cycle', () => {
  expect(
    folderCycles({
      'm/x.ts': `import './a/x.ts'\nimport './b/x.ts'`,
      'm/a/x.ts': `import '../b/x.ts'\nimport './y.ts'`,
      'm/a/y.ts': `import './x.ts'`,
      'm/b/x.test.ts': `import '../a/x.ts'`,
      'm/b/testing/lab.ts': `import '../../x.ts'`,
    }),
  ).toEqual([])
})
