import { gunzipSync } from 'node:zlib'
import { expect, test } from 'vitest'
import { builtInIds } from '../../lab/lessons/format/catalogue.ts'
import { packResources } from './resources.ts'

const namesIn = (bytes: Uint8Array): string[] => Object.keys(JSON.parse(String(gunzipSync(bytes))) as object)

test('packs the exam tasks apart from what a start and an exam’s review read', () => {
  const { start, exam } = packResources(process.cwd())
  expect(namesIn(start.bytes)).toContain('resources/lessons/exam.sh')
  expect(namesIn(start.bytes).filter((name) => name.includes('/exam/'))).toEqual([])
  expect(namesIn(exam.bytes)).toContain('resources/lessons/exam/batch-work/index.json')
})

test('a start has the tour and every index, and no other file of a lesson', () => {
  const archives = packResources(process.cwd())
  const [start, lessons] = [namesIn(archives.start.bytes), namesIn(archives.lessons.bytes)]
  for (const id of builtInIds()) {
    const folder = `resources/lessons/${id}/`
    const filesIn = (names: string[]): string[] => names.filter((name) => name.startsWith(folder))
    if (id.startsWith('tour/')) expect(filesIn(lessons)).toEqual([])
    else expect(filesIn(start)).toEqual([`${folder}index.json`])
  }
  expect(lessons).toContain('resources/lessons/tasks/first-pod/finish.md')
})

test('packs the example shop apart from what a start reads', () => {
  const { start, example } = packResources(process.cwd())
  expect(namesIn(start.bytes).filter((name) => name.startsWith('resources/example/'))).toEqual([])
  expect(namesIn(example.bytes)).toContain('resources/example/install.sh')
})
