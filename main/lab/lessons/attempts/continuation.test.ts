import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { builtInLesson } from '../format/catalogue.ts'
import { continuationOf, storeLesson } from './continuation.ts'
import { drill, repairsOfRelease030 } from '../format/drill.ts'
import { noOutages } from './outages.ts'
import { fingerprintOf } from './saved-attempts.ts'
import { lessonWith, scratchFolder } from '../testing/fixtures.ts'
import released from '../testing/pages-0.3.0.json' with { type: 'json' }

const step = (name) => ({ text: name, background: `setup-${name}`, verify: `verify-${name}` })
const lessonOf = (names, fields = {}) => lessonWith({ steps: [...names].map(step), ...fields })
const passed = { setup: { output: '' }, result: { passed: true, checks: [], output: '' } }
const open = { setup: { output: '' }, hintsShown: 1 }
const asset = { machine: '', path: '/root/new.yaml', content: Buffer.from('new') }

/** An attempt on the second of two steps. Release 0.3.0 did not store the lesson. */
function attemptAt(lesson, { stored }) {
  const [folder, fingerprint] = [scratchFolder(), fingerprintOf(lesson)]
  if (stored) storeLesson(folder, fingerprint, lesson)
  const session = { startedAt: 1, seconds: 90, failedChecks: 0, pageIndex: 1, pages: [passed, open, {}] }
  return { id: lesson.id, folder, fingerprint, outages: noOutages, session }
}

test('new texts and checks apply to a saved attempt', () => {
  const saved = attemptAt(lessonOf('ab'), { stored: true })
  const steps = [step('a'), { ...step('b'), text: 'clearer', verify: 'fairer' }]
  expect(continuationOf(saved, lessonWith({ steps }))).toMatchObject({ lesson: { steps }, saved })
})

test('a saved attempt keeps the check that it began with, through any number of changes', () => {
  const saved = attemptAt(lessonOf('ab'), { stored: true })
  const checkedBy = (verify) => lessonWith({ steps: [step('a'), { ...step('b'), verify }] })
  storeLesson(saved.folder, saved.fingerprint, continuationOf(saved, checkedBy('stricter')).lesson)
  expect(continuationOf(saved, checkedBy('strictest')).lesson.steps).toEqual([
    step('a'),
    { ...step('b'), verify: 'strictest', earlierVerify: 'verify-b' },
  ])
})

test('after other steps or another setup, the attempt goes on with the lesson that it started', () => {
  const saved = attemptAt(lessonOf('ab'), { stored: true })
  const first = continuationOf(saved, lessonOf('xab', { intro: step('i'), assets: [asset] }))
  expect(first).toMatchObject({ lesson: { intro: undefined, steps: [step('a'), step('b')], assets: [] }, saved })
  expect(first.note).toContain('the version that you started')
  storeLesson(saved.folder, first.saved.fingerprint, first.lesson)
  expect(continuationOf(first.saved, lessonOf('y')).lesson.steps).toEqual(first.lesson.steps)
})

test.each([
  ['split', ['a', 'b1', 'b2']],
  ['inserted', ['a', 'new', 'b']],
  ['divided anew', ['a1', 'a2']],
  ['reordered', ['b', 'a']],
])('after steps without a setup were %s, the attempt opens at the step that it was on', (_, files) => {
  const withFiles = (names) => lessonWith({ steps: names.map((file) => ({ file, text: file, verify: file })) })
  const { lesson, saved } = continuationOf(attemptAt(withFiles(['a', 'b']), { stored: true }), withFiles(files))
  expect(lesson.steps.map(({ file }) => file)).toEqual(['a', 'b'])
  expect(saved.session).toMatchObject({ pageIndex: 1, pages: [passed, open, {}] })
})

test.each([
  ['ax', 1, [passed, open, {}]],
  ['abc', 1, [passed, open]],
  ['a', 1, [passed]],
  ['', 0, []],
])('an attempt of 0.3.0 keeps its place in the steps "%s", and gets new assets', (names, pageIndex, pages) => {
  const saved = attemptAt(lessonOf('ab'), { stored: false })
  const current = lessonOf(names, { assets: [asset] })
  const next = continuationOf(saved, current)
  expect(next.lesson).toEqual(current)
  expect(next.saved).toEqual({
    ...saved,
    fingerprint: fingerprintOf(current),
    session: { ...saved.session, pageIndex, pages },
  })
  expect(next.note).toContain('has changed')
})

test('a damaged copy of the lesson does not cost the attempt', () => {
  const saved = attemptAt(lessonOf('ab'), { stored: true })
  writeFileSync(join(saved.folder, 'lesson.json'), '{"lesson": ')
  expect(continuationOf(saved, lessonOf('ax')).saved.session).toEqual(saved.session)
})

test('a drill of 0.3.0 keeps its faults when its seed now draws others', () => {
  const started = drill(7, repairsOfRelease030())
  const current = { ...drill(8), id: started.id }
  expect(continuationOf(attemptAt(started, { stored: false }), current).lesson.steps).toEqual(started.steps)
})

test('the lessons of 0.3.0 lose no pages, so that its attempts never continue beyond their place', () => {
  const pagesOf = ({ intro, steps }) => steps.length + (intro ? 1 : 0)
  // A tour's first step to do alone, and any that follow it, came later.
  const addedTo = ({ kind, steps }) => {
    const first = steps.findIndex(({ text }) => text.includes('**Your turn.**'))
    return kind === 'tour' && first >= 0 ? steps.length - first : 0
  }
  const lessons = Object.keys(released).map(builtInLesson)
  // The steps of tasks were split. Such an attempt continues at or before its place, and says that the lesson has changed.
  const kept = (it) => (it.kind === 'task' ? Math.min(pagesOf(it), released[it.id]) : pagesOf(it) - addedTo(it))
  expect(Object.fromEntries(lessons.map((it) => [it.id, kept(it)]))).toEqual(released)
})
