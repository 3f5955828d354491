import { expect, test } from 'vitest'
import { PlaceHistory } from './place-history.ts'
import type { SessionSnapshot } from './place.ts'
import type { AttemptRecord } from '../progress/progress-file.ts'
import { LessonRunner } from '../runner/runner.ts'
import { LessonSession } from './session.ts'
import { lessonWith } from '../testing/fixtures.ts'

const step = (name: string, more = {}) => ({ text: name, verify: `verify-${name}`, hints: ['one', 'two'], ...more })
const withSetup = (name: string) => step(name, { background: `setup-${name}` })
const task = lessonWith({ kind: 'task', steps: [withSetup('a'), step('b'), withSetup('c')] })
const traffic = { request: { rate: 10 }, hold: 30, expect: {} }
const incident = lessonWith({ kind: 'incident', steps: [step('a', { traffic })] })

/** A session in a pretend lab, where each script and each mark is an event. A check passes if its name is in `done`. */
async function open(lesson, replayed?: { session: SessionSnapshot; marks; events: number }) {
  const lab = { events: replayed?.events ?? 0, done: new Set<string>(), setups: {}, sent: [] as string[], lost: 7 }
  const now = () => ({ time: ++lab.events * 10, events: lab.events })
  const runner = new LessonRunner(
    ({ argv }) => {
      const [, script, name = ''] = /(setup|verify)-(\w)$/.exec(argv.at(-1)!) ?? []
      if (script === 'setup') lab.setups[name] = now()
      return Promise.resolve({ exitCode: script === 'verify' && !lab.done.has(name) ? 1 : 0, output: '' })
    },
    ({ type }) => {
      lab.sent.push(type)
      return Promise.resolve({
        lost: lab.lost,
        requests: 100,
        cleanSeconds: 30,
        final: type === 'settle',
        lostAfter: 0,
      })
    },
  )
  const history = new PlaceHistory(() => Promise.resolve(now()), replayed?.marks)
  const last: { record?: AttemptRecord; snapshot?: SessionSnapshot } = {}
  const listener = {
    onChange() {},
    onProgress: (record, snapshot) => void Object.assign(last, { record, snapshot }),
    onPlace: (place) => history.note(place),
  }
  const session = new LessonSession(lesson, runner, listener, replayed?.session)
  await (replayed ? session.resumeReplayed() : session.start(Promise.resolve()))
  const pass = async (name: string) => (lab.done.add(name), await session.check(false))
  const replay = async (wanted, keepsPage = false) => {
    const { moment, place, marks } = history.at(wanted)
    const next = await open(lesson, { session: session.rewoundTo(place), marks, events: moment.events })
    next.session.takeOver(session, keepsPage)
    next.session.save()
    return next
  }
  return { lab, now, session, history, last, pass, replay }
}

async function solved() {
  const run = await open(task)
  const beforeA = run.now()
  await run.pass('a')
  await run.session.goTo(1)
  const beforeB = run.now()
  run.session.reveal('hint')
  await run.session.check(true)
  await run.pass('b')
  await run.session.goTo(2)
  await run.pass('c')
  return { ...run, beforeA, beforeB }
}

test('going back restores the page, setups and results, and keeps help and recorded progress', async () => {
  const first = await solved()
  const { session, last, lab, pass } = await first.replay(first.beforeB)
  expect(session.state).toMatchObject({ pageIndex: 1, completed: false, page: { result: undefined, hintsShown: 1 } })
  const { startedAt } = first.last.record!
  expect(last.record).toMatchObject({ startedAt, passedSteps: 3, completed: true, hints: 1, failedChecks: 1 })
  expect(last.snapshot?.pages.map(({ result }) => result?.passed)).toEqual([true, undefined, undefined, undefined])
  await expect(session.goTo(3)).rejects.toThrow('pages open in order')
  await pass('b')
  await session.goTo(2)
  expect(Object.keys(lab.setups)).toEqual(['c'])
  expect(session.state.page.result).toBeUndefined()
})

test('a replayed session goes back again, to before or after its own start', async () => {
  const first = await solved()
  const second = await first.replay(first.beforeB)
  await second.pass('b')
  const later = second.now()
  await second.session.goTo(2)
  expect((await second.replay(later)).session.state).toMatchObject({ pageIndex: 1, page: { result: { passed: true } } })
  expect((await second.replay(first.beforeA)).session.state).toMatchObject({
    pageIndex: 0,
    page: { result: undefined },
  })
})

test('a moment during a setup moves to before it, and one before the first page is refused', async () => {
  const { history, lab } = await solved()
  for (const wanted of [lab.setups.c, { time: lab.setups.c.time }]) {
    const { moment, place } = history.at(wanted)
    expect([moment.events, place.pageIndex, place.pages[2].setup]).toEqual([lab.setups.c.events - 1, 1, undefined])
  }
  expect(() => history.at(lab.setups.a)).toThrow('the lesson was not ready yet')
})

test("a branch keeps the learner's page, unless it lacks the setup that leads there", async () => {
  const original = await open(task)
  const start = original.now()
  await original.pass('a')
  await original.session.goTo(1)
  await original.pass('b')
  const branch = await original.replay(start, true)
  expect(branch.session.state).toMatchObject({ pageIndex: 1, page: { result: undefined } })
  expect(branch.last.snapshot?.pages[0].result?.passed).toBe(true)
  await branch.session.goTo(2)
  branch.session.reveal('hint')
  original.session.takeOver(branch.session, true)
  original.session.save()
  expect([original.session.state.pageIndex, original.last.record?.hints]).toEqual([1, 1])
})

test('an incident that went back passes without a score, and its traffic is not started twice', async () => {
  const first = await open(incident)
  const second = await first.replay(first.now())
  await second.pass('a')
  expect(second.lab.sent).toEqual(['settle'])
  expect(second.session.state).toMatchObject({ completed: true, incident: { unscored: true, score: undefined } })
  expect(second.last.record).toMatchObject({ completed: true, score: undefined })
  first.session.takeOver(second.session, true)
  await first.pass('a')
  expect(first.last.record?.score).toBeUndefined()
})

test('a score from before going back stays, and cannot be improved', async () => {
  const first = await open(incident)
  const start = first.now()
  await first.pass('a')
  const second = await first.replay(start)
  second.lab.lost = 0
  await second.pass('a')
  expect(second.last.record?.score).toEqual({ lost: 7, requests: 100 })
})
