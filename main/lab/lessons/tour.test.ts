import { expect, test } from 'vitest'
import { componentDeclarations, viewOfComponent } from '../../../preload/contract/components.ts'
import { guideId, hidesDiagnosis, type LessonState } from '../../../preload/contract/lessons.ts'
import { builtInIds, builtInLesson } from './format/catalogue.ts'
import { pagePicture } from './format/lesson.ts'

const tours = builtInIds()
  .filter((id) => id.startsWith('tour/') && id !== guideId)
  .map(builtInLesson)
const isAlone = ({ text }) => text.includes('**Your turn.**')
const commandsIn = (text) => [...text.matchAll(/```bash\n(.*?)```\{\{exec/gs)].map(([, code]) => code).join('')

/** No script can send traffic or branch. test/e2e/lessons/lesson-undo.slow.test.ts does these steps in the window. */
const standIns = {
  'tour/13-branches 1': '. /opt/orrery/branches.sh\nsend_requests\n',
  'tour/13-branches 3': '. /opt/orrery/branches.sh\nforget_history\nsend_requests\n',
}

test.each(tours)("$id: a guided step's tested solution is the commands in its text", ({ id, steps }) => {
  for (const [index, step] of steps.entries()) {
    if (isAlone(step)) continue
    const script = (step.solution ?? '').replace(/^#.*\n/gm, '')
    const text = step.text + (step.prediction?.experiment ?? '')
    expect(script).toBe(commandsIn(text) + (standIns[`${id} ${index + 1}`] ?? ''))
  }
})

test('a tour of components ends with a step to do alone', () => {
  const guidedOnly = tours.filter(({ steps }) => !isAlone(steps.at(-1))).map(({ id }) => id)
  // The tasks that follow 01 and 10 practise them.
  expect(guidedOnly).toEqual(['tour/01-cluster', 'tour/10-configuration', 'tour/13-branches'])
})

// The panel shows no solution in a tour.
test('a step to do alone has its tested solution in the hints, and not in the text', () => {
  for (const { text, hints, solution, wrong } of tours.flatMap(({ steps }) => steps.filter(isAlone))) {
    expect(text).not.toContain('{{exec')
    expect(wrong).not.toEqual([])
    for (const command of solution.trim().split('\n')) expect(hints.join()).toContain(`\`${command}\``)
  }
})

test('the step that asks for a stopped kubelet hides its diagnosis, and the guided steps do not', () => {
  const { kind, steps } = builtInLesson('tour/06-kubelet')
  const stateAt = (step) => ({ kind, completed: false, page: pagePicture(step) }) as LessonState
  expect(steps.map((step) => hidesDiagnosis(stateAt(step)))).toEqual([false, false, false, true])
})

test('each component has a lesson that points at its picture and asks for a prediction about it', () => {
  const questions = tours.flatMap(({ steps }) => steps.filter(({ prediction }) => prediction))
  const views = Object.keys(componentDeclarations).map(viewOfComponent)
  expect(questions.map(({ view }) => view.split(/[/?]/)[0]).sort()).toEqual(views.sort())
  for (const { highlight, verify, text, prediction } of questions) {
    expect([highlight, verify]).not.toContain(undefined)
    expect(text).not.toContain('{{exec')
    expect(prediction.experiment).toContain('{{exec')
  }
})

test('the lessons on components can be finished without typing', () => {
  const following = tours.filter(({ id }) => /^tour\/0[2-9]/.test(id))
  expect(following).toHaveLength(8)
  for (const { hints, solution } of following.flatMap(({ steps }) => steps.filter(isAlone)))
    for (const command of solution.trim().split('\n')) expect(hints.at(-1)).toContain(`\`${command}\`{{exec}}`)
})
