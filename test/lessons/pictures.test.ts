import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { builtInIds, builtInLesson } from '../../main/lab/lessons/format/catalogue.ts'
import type { PagePicture } from '../../preload/contract/lessons.ts'

// `orrery lesson test` checks that each inspected object exists, and a test of the window that it has its picture.
const lessons = builtInIds().map(builtInLesson)
const pages = lessons.flatMap(({ id, intro, steps, finish }) =>
  [intro, ...steps, finish].flatMap((page) => (page ? { id, ...page } : [])),
)

const renderer = join(import.meta.dirname, '../../renderer')
function sourceOf(folder: string): string {
  return readdirSync(join(renderer, folder), { recursive: true, encoding: 'utf8' })
    .filter((file) => /\.(vue|ts)$/.test(file) && !file.endsWith('.test.ts'))
    .map((file) => readFileSync(join(renderer, folder, file), 'utf8'))
    .join('\n')
}
const pictures = readdirSync(join(renderer, 'objects/pictures'), { recursive: true, encoding: 'utf8' })
  .filter((file) => /^[^/\\]+[/\\]picture\.ts$/.test(file))
  .map((file) => ({
    declaration: readFileSync(join(renderer, 'objects/pictures', file), 'utf8'),
    source: sourceOf(join('objects/pictures', file, '..')),
  }))
const pictureOf = (inspect: string) =>
  pictures.find(({ declaration }) => declaration.includes(`'${inspect.split('/')[0]}'`))

/** A `data-part` is an expression, or a list of names with spaces between them. */
const hasPart = (source: string, name: string): boolean =>
  new RegExp(`part(: '|="[^"]*')${name}'|part="([a-z-]+ )*${name}( [a-z-]+)*"`).test(source)

const isOnMap = ({ inspect, view = 'map' }: PagePicture): boolean => !inspect && view.startsWith('map')

test("each highlight and each explained part names a part of its page's picture", () => {
  const everything = sourceOf('.')
  // The map lights its own shapes.
  const faults = pages.flatMap((page) => {
    const { id, inspect, ask, highlight, parts } = page
    const picture = inspect ? (pictureOf(inspect)?.source ?? '') : everything
    const source = ask === 'usage' ? sourceOf('objects/answers/usage') : picture
    const names = [isOnMap(page) ? [] : (highlight?.split(' ') ?? []), parts?.split(' ') ?? []].flat()
    return names.filter((name) => !hasPart(source, name)).map((name) => `${id}: ${name}`)
  })
  expect(faults).toEqual([])
})

/** The text of these pages explains every part of the picture. */
const explainedWhole = [
  'questions/volume-or-claim storage',
  'tasks/rolling-update Deployment.apps/default/web',
  'tour/11-workloads CronJob.batch/default/tick',
  'tour/11-workloads DaemonSet.apps/default/*',
  'tour/12-dns-ingress dns',
]

test("a beginner's page names the parts of its picture that it has explained", () => {
  const beginners = new Set(lessons.filter(({ level }) => level === 'beginner').map(({ id }) => id))
  const hasPicture = (page: PagePicture): boolean =>
    !isOnMap(page) && !page.ask && (page.inspect !== undefined || !/^(problems|objects|compare)/.test(page.view!))
  const whole = pages.filter((page) => beginners.has(page.id) && hasPicture(page) && !page.parts)
  expect([...new Set(whole.map(({ id, inspect, view }) => `${id} ${inspect ?? view}`))].sort()).toEqual(explainedWhole)
})

test.each(lessons.filter(({ kind }) => kind === 'repair'))(
  '$id shows where its fault could be seen, and only in its summary',
  ({ steps, finish }) => {
    expect(finish?.inspect ?? finish?.view).toBeDefined()
    expect(finish?.caption).toMatch(/\.$/)
    expect(steps.filter(({ inspect, view }) => inspect ?? view === 'problems')).toEqual([])
  },
)
