import { expect, test } from 'vitest'
import type { Step } from '../format/lesson.ts'
import { loadLesson } from '../format/load.ts'
import type { AttemptRecord } from '../progress/progress-file.ts'
import { LessonRunner } from '../runner/runner.ts'
import { lessonWith, scratchFolder } from '../testing/fixtures.ts'
import type { SessionSnapshot } from './place.ts'
import { LessonSession } from './session.ts'

const asked = { question: 'How many?', choices: ['1', '3'] }
const outcome = { answer: '3', explanation: 'It creates all at once.' }
const prediction = { ...asked, ...outcome, experiment: 'Try it.' }
const step = { text: '', prediction, reset: 'reset', verify: 'verify' }

/** `cluster.check` is what the check prints. A reset clears it, and a check without output fails. */
async function open(steps: Step[] = [step, step], saved?: SessionSnapshot) {
  const cluster = { check: '', resets: 0, delay: Promise.resolve() }
  const runner = new LessonRunner(async ({ argv }) => {
    const script = argv.at(-1)!
    if (script.endsWith('reset')) Object.assign(cluster, { check: '', resets: cluster.resets + 1 })
    if (!script.endsWith('verify')) return { exitCode: 0, output: '' }
    const output = cluster.check
    await cluster.delay
    return { exitCode: output ? 0 : 1, output }
  })
  const last: { record?: AttemptRecord; snapshot?: SessionSnapshot } = {}
  const onProgress = (record: AttemptRecord, snapshot: SessionSnapshot) => Object.assign(last, { record, snapshot })
  const session = new LessonSession(lessonWith({ steps }), runner, { onChange() {}, onProgress }, saved)
  await (saved ? session.resume(Promise.resolve()) : session.start(Promise.resolve()))
  const check = (output: string) => ((cluster.check = output), session.check(false))
  return { session, last, cluster, check }
}

test('the experiment follows the choice, and the explanation the experiment, which a wrong choice passes', async () => {
  const { session, last, check } = await open()
  expect(session.state.page.prediction).toEqual(asked)
  expect(() => session.predict('2')).toThrow('this page has no such choice')
  session.predict('1')
  session.predict('3')
  expect(session.state.page.prediction).toEqual({ ...asked, choice: '1', experiment: 'Try it.' })
  expect(JSON.stringify(session.state)).not.toMatch(/at once|"right"/)
  await check('ok - done')
  expect(session.state.page).toMatchObject({ result: { passed: true }, prediction: { choice: '1', outcome } })
  await session.goTo(1)
  session.predict('3')
  await check('ok - done')
  expect(session.state).toMatchObject({ completed: true, predictions: { made: 2, right: 1 } })
  expect(last.record).toMatchObject({ completed: true, predictions: { made: 2, right: 1 } })
})

test('the answer comes when the experiment has run, and stays while the rest of the step undoes it', async () => {
  const { session, last, check } = await open()
  session.predict('1')
  await check('not ok - repaired')
  expect(session.state.page.prediction?.outcome).toBeUndefined()
  await check('prediction - answered\nnot ok - repaired')
  expect(session.state.page).toMatchObject({ result: { passed: false, output: '' }, prediction: { outcome } })
  await check('not ok - repaired')
  expect(session.state.page.prediction?.outcome).toEqual(outcome)
  expect((await open(undefined, last.snapshot)).session.state.page.prediction?.outcome).toEqual(outcome)
})

test('a choice after the explanation is not recorded', async () => {
  const { session, last, check } = await open()
  await check('ok - done')
  session.predict('3')
  expect([session.state.page.prediction?.choice, last.record?.predictions]).toEqual([undefined, undefined])
})

test('a step without a check explains at once', async () => {
  const { session } = await open([{ text: '', prediction }])
  session.predict('1')
  expect(session.state.page.prediction?.outcome).toEqual(outcome)
})

test('the first choice outlasts continuing, going back and starting over', async () => {
  const first = await open()
  const before = first.last.snapshot!
  first.session.predict('1')
  for (const saved of [first.last.snapshot, first.session.rewoundTo(before)]) {
    const { session } = await open([step, step], saved)
    await session.startOver()
    session.predict('3')
    expect(session.state.page.prediction?.choice).toBe('1')
  }
})

test('a broken guard or the setup of another step calls for starting over', async () => {
  const { session, cluster, check } = await open()
  const offer = () => session.state.page.startOver
  expect(offer()).toBe('possible')
  await check('not ok - it waits # guard')
  expect(offer()).toBe('needed')
  await session.startOver()
  expect([offer(), cluster.resets, session.state.page.result]).toEqual(['possible', 1, undefined])
  await session.goTo(1)
  await session.goTo(0)
  expect(offer()).toBe('needed')
  await session.startOver()
  expect(offer()).toBe('possible')
  await check('ok - done')
  await session.goTo(1)
  expect(offer()).toBe('needed')
  await session.startOver()
  await session.goTo(0)
  await expect(session.startOver()).rejects.toThrow('this page cannot start over')
})

test('starting over keeps the progress, and drops a check that was running', async () => {
  const { session, last, cluster, check } = await open()
  await check('ok - done')
  let finish = (): void => {}
  cluster.delay = new Promise((resolve) => (finish = resolve))
  const running = check('ok - done')
  await session.startOver()
  finish()
  await running
  expect([session.state.page.result, last.record?.passedSteps]).toEqual([undefined, 1])
})

function load(fields: object, text: string) {
  const steps = [{ text: 'a.md', prediction: { ...asked, ...outcome, ...fields } }]
  const index = { title: 'A', details: { steps }, backend: { imageid: 'kubernetes-kubeadm-1node' } }
  return loadLesson(scratchFolder({ 'index.json': index, 'a.md': text })).steps[0]
}

test('the text is split at its {{prediction}} line, or else ends with the choices', () => {
  expect(load({}, 'Before\n{{prediction}}\nAfter')).toMatchObject({
    text: 'Before\n',
    prediction: { experiment: '\nAfter' },
  })
  expect(load({}, 'All')).toMatchObject({ text: 'All', prediction: { experiment: '' } })
})

test.each([
  [{ answer: '2' }, '', 'details.steps[0].prediction.answer: must be one of the choices'],
  [{ choices: ['3'] }, '', 'prediction.choices: must have 2 to 6 entries'],
  [{ choices: ['3', '3'] }, '', 'prediction.choices: must differ from each other'],
  [{ explanation: undefined }, '', 'prediction.explanation: is required'],
  [{}, '{{prediction}}\n{{prediction}}', 'details.steps[0].text: has more than one {{prediction}} line'],
])('%j with the text %j is refused', (fields, text, message) => {
  expect(() => load(fields, text)).toThrow(message)
})
