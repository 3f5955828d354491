import { readFileSync } from 'node:fs'
import { join, posix } from 'node:path'
import { expect, test } from 'vitest'
import { viewDeclarations } from '../../preload/contract/views.ts'

const root = join(import.meta.dirname, '../..')
const valueImport = /^(?:import|export)\s+(?!type\b)(?:[^'"]*?\sfrom\s+)?'([^']+)'/gm

/** What a new window loads before its first paint, each with the file that imports it. */
function firstChunk(): Map<string, string> {
  const entries = ['renderer/main.ts', ...viewDeclarations.map(({ folder }) => `renderer/${folder}/view.ts`)]
  const found = new Map(entries.map((file) => [file, 'the window']))
  for (const file of found.keys()) {
    if (!/\.(ts|vue)$/.test(file) || isPackage(file)) continue
    for (const [, name] of readFileSync(join(root, file), 'utf8').matchAll(valueImport)) {
      const imported = name!.startsWith('.') ? posix.join(posix.dirname(file), name!) : name!
      if (!found.has(imported)) found.set(imported, file)
    }
  }
  return found
}

const isPackage = (name: string): boolean => !/^(renderer|preload|main)\//.test(name)
const chunk = firstChunk()
const importsMatching = (matches: (name: string) => boolean): string[] =>
  [...chunk].filter(([name]) => matches(name)).map(([name, importer]) => `${importer} imports ${name}`)

test('the first chunk has the shell and the map', () => {
  expect([...chunk.keys()]).toEqual(expect.arrayContaining(['vue', 'renderer/map/cluster-map/ClusterMap.vue']))
})

test('other libraries load on first use', () => {
  const typefaces = ['inter', 'jetbrains-mono'].map((face) => `@fontsource-variable/${face}/wght.css`)
  const forFirstPaint = ['vue', 'pinia', '@lucide/vue', ...typefaces]
  expect(importsMatching((name) => isPackage(name) && !forFirstPaint.includes(name))).toEqual([])
})

test('the kinds, the diagnoses and the manual load on first use', () => {
  const large =
    /^main\/api\/(kinds|generated|cel)\/|^main\/explain\/diagnosis\/diagnose\.ts$|^renderer\/shell\/help\/pages\.ts$/
  expect(importsMatching((name) => large.test(name))).toEqual([])
})
