import { join } from 'node:path'
import { expect, test } from 'vitest'
import { has } from '../../../../test/support/host.ts'
import { listCourses, readCourse } from './course.ts'
import { emptyProgress } from './progress-file.ts'
import { nextLesson } from './study-paths.ts'
import { scratchFolder } from '../testing/fixtures.ts'

const scenario = (title: string, imageid = 'kubernetes-kubeadm-1node') => ({ title, backend: { imageid } })

test('a course keeps the order and titles of its structure.json, and says which items cannot open', () => {
  const items = [{ path: 'b', title: 'Renamed' }, ...['a/', 'linux', 'more', '..', 'gone'].map((path) => ({ path }))]
  const folder = scratchFolder({
    'structure.json': Buffer.from(`\ufeff${JSON.stringify({ title: 'Café', items })}`, 'utf16le'),
    'a/index.json': { ...scenario('A'), level: 'advanced', minutes: 5 },
    'b/index.json': scenario('B'),
    'unlisted/index.json': scenario('U'),
    'linux/index.json': scenario('L', 'ubuntu'),
    'more/c/index.json': scenario('C'),
    'more/deeper/d/index.json': scenario('D'),
  })
  const lessons = { [join(folder, 'a')]: { passedSteps: 0, completed: true, attemptCount: 0, attempts: [] } }
  const course = readCourse(folder, { ...emptyProgress(), lessons })!
  const broken = (text: string) => ({ error: expect.stringContaining(text) as string })
  expect(course).toMatchObject({
    title: 'Café',
    sections: [
      {
        title: '',
        lessons: [
          { title: 'Renamed', completed: false },
          { title: 'A', completed: true, level: 'advanced', minutes: 5 },
          broken('"ubuntu" is not simulated'),
        ],
      },
      { title: 'more', lessons: [{ title: 'C' }] },
      { title: 'more › deeper', lessons: [{ title: 'D' }] },
      { title: '', lessons: [broken('items[4].path: ".." is outside'), broken('"gone" does not exist')] },
    ],
  })
  expect(nextLesson([course], join(folder, 'b'))?.lesson?.title).toBe('C')
  expect(readCourse(join(folder, 'a'), emptyProgress())).toBeUndefined()
})

test('a course that was moved, emptied or broken stays listed, with the reason', () => {
  const many = (path: string) => ({ items: Array.from({ length: 600 }, () => ({ path })) })
  const folder = scratchFolder({
    'broken/structure.json': { items: [{}] },
    'emptied/notes.txt': '',
    'huge/structure.json': many('inner'),
    'huge/inner/structure.json': many('a'),
  })
  const courses = ['moved', 'emptied', 'broken', 'huge'].map((title) => ({ folder: join(folder, title), title }))
  expect(listCourses({ ...emptyProgress(), courses }).map(({ title, error }) => `${title}: ${error}`)).toEqual([
    expect.stringMatching(/^moved: .* has been moved or deleted$/),
    expect.stringMatching(/^emptied: .* no longer holds a course$/),
    expect.stringMatching(/^broken: .*structure.json: items\[0].path: is required$/),
    expect.stringMatching(/^huge: .* has more than 1000 entries$/),
  ])
})

test.runIf(has('linux'))('a file whose name has the wrong letter case is reported', () => {
  const read = (files: Parameters<typeof scratchFolder>[0]) => readCourse(scratchFolder(files), emptyProgress())
  expect(() => read({ 'Structure.json': { items: [] }, 'a/index.json': scenario('A') })).toThrow(
    'rename Structure.json to structure.json',
  )
  expect(read({ 'a/Index.JSON': scenario('A') })!.sections[0]!.lessons).toMatchObject([
    { error: expect.stringContaining('rename Index.JSON to index.json') as string },
  ])
})
