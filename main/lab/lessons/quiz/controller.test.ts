import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { guideId } from '../../../../preload/contract/lessons.ts'
import { builtInCards } from '../cards/catalogue.ts'
import { overviewOf } from '../cards/overview.ts'
import { CardProgressFile } from '../cards/progress-file.ts'
import { builtInIds } from '../format/catalogue.ts'
import { ProgressFile } from '../progress/progress-file.ts'
import { studyPlan } from '../progress/study-plan.ts'
import { listLessons } from '../progress/summaries.ts'
import { attemptWith, scratchFolder } from '../testing/fixtures.ts'
import { QuizController } from './controller.ts'
import { builtInQuestions } from './question.ts'

const day = (number: number): number => new Date(2027, 0, number, 12).getTime()
const open = (quiz: QuizController) => quiz.state.round!.asked.at(-1)!

function homeAfter(ids: readonly string[], files: Record<string, unknown> = {}): string {
  const lessons = Object.fromEntries(ids.map((id) => [id, { passedSteps: 1, completed: true }]))
  return scratchFolder({ 'lesson-progress.json': { version: 1, lessons }, ...files })
}

function answer(quiz: QuizController, isRight: boolean): string {
  const { id, choices } = open(quiz)
  const { answer } = builtInQuestions().find((question) => question.id === id)!
  quiz.answer(choices.find((choice) => (choice === answer) === isRight)!)
  return id
}

function takeRound(quiz: QuizController, results: readonly boolean[]): string[] {
  return results.map((isRight) => {
    const id = answer(quiz, isRight)
    quiz.next()
    return id
  })
}

test('a missed question comes back the next day and first, and a known one later', () => {
  const home = scratchFolder()
  const quizOn = (number: number) => new QuizController(home, () => day(number))
  const first = quizOn(1)
  first.start({ only: 'guide', seed: 1 })
  const [, missed] = takeRound(first, [true, false, true, true, true])
  expect(first.state).toMatchObject({ known: 4, due: 0, round: { isFinished: true } })
  expect(() => first.start({ only: 'due', seed: 1 })).toThrow(/due/)

  const second = quizOn(2)
  second.start({ only: 'due', seed: 2 })
  expect(second.state).toMatchObject({ due: 1, round: { length: 1, asked: [{ id: missed }] } })
  second.start({ seed: 3 })
  expect(open(second).id).toBe(missed)
  expect(quizOn(10).state.due).toBe(5)
})

test('a question is offered only once a lesson has shown its subject', () => {
  const newcomer = new QuizController(scratchFolder())
  expect(newcomer.state).toMatchObject({ total: 0, waiting: builtInQuestions().length, groups: [] })
  expect(() => newcomer.start({ seed: 1 })).toThrow('completed a lesson')

  const guided = new QuizController(homeAfter([guideId]))
  expect(guided.state.total).toBe(5)
  expect(() => guided.start({ only: 'etcd', seed: 1 })).toThrow('completed a lesson')
  guided.start({ seed: 1 })
  expect(takeRound(guided, [true, true, true, true, true]).join()).not.toMatch(/stopped|without/)

  const later = new QuizController(homeAfter(['tour/03-etcd']))
  later.start({ only: 'etcd', seed: 1 })
  expect(later.state.round).toMatchObject({ length: 1, asked: [{ id: 'quiz/etcd-stopped' }] })
})

test('a question that was answered before its lesson still comes back', () => {
  const card = { passed: true, seconds: 9, reviewedAt: 1, dueAt: 2, reviews: 1, lapses: 0, stability: 8, difficulty: 1 }
  const home = homeAfter([], {
    'card-progress.json': { version: 1, cards: { 'quiz/etcd-stopped': card }, commands: {} },
  })
  expect(new QuizController(home).state).toMatchObject({ total: 1, known: 1, due: 1 })
})

test('damaged lesson progress holds no question back', () => {
  expect(new QuizController(scratchFolder({ 'lesson-progress.json': '{' })).state.waiting).toBe(0)
})

test('rounds ask every question before they repeat one', () => {
  const quiz = new QuizController(homeAfter(builtInIds()), () => day(1))
  const asked: string[] = []
  for (let seed = 1; asked.length < quiz.state.total; seed++) {
    quiz.start({ seed })
    asked.push(...takeRound(quiz, [true, true, true, true, true]))
  }
  expect(new Set(asked.slice(0, quiz.state.total)).size).toBe(builtInQuestions().length)
})

test('the answer and its demonstration wait for a choice, and only the first choice counts', () => {
  const quiz = new QuizController(homeAfter(builtInIds()))
  quiz.start({ only: 'etcd', seed: 1 })
  expect(quiz.state.round).toMatchObject({ length: 2, asked: [{ outcome: undefined }] })
  for (const refused of [() => quiz.next(), () => quiz.demonstration(open(quiz).id), () => quiz.answer('constructor')])
    expect(refused).toThrow()
  answer(quiz, false)
  answer(quiz, true)
  expect(open(quiz).outcome).toMatchObject({ correction: expect.any(String), dueInDays: 1 })
  expect(quiz.state.known).toBe(0)

  const progress = new ProgressFile(join(scratchFolder(), 'progress.json'))
  progress.record(quiz.demonstration(open(quiz).id), attemptWith())
  expect(progress.read().lessons).toEqual({})
})

test('results join the cards’ file at version 1, and change nothing for the cards', () => {
  const card = { passed: true, seconds: 9, reviewedAt: 1, dueAt: 2, reviews: 1, lapses: 0, stability: 8, difficulty: 1 }
  const stored = { version: 1, cards: { 'etcd/members': card }, commands: { 'kubectl get': 1 } }
  const home = homeAfter([guideId], { 'card-progress.json': stored })
  const overview = () => overviewOf(builtInCards(), new CardProgressFile(home).read(), day(9))
  const before = overview()
  const quiz = new QuizController(home, () => day(1))
  quiz.start({ seed: 1 })
  const id = answer(quiz, false)
  expect(new CardProgressFile(home).read()).toMatchObject({
    ...stored,
    cards: { ...stored.cards, [id]: { passed: false } },
  })
  expect(overview()).toEqual(before)
})

test('with a damaged file, questions work, and the file stays as it is', () => {
  const home = homeAfter([guideId], { 'card-progress.json': '{' })
  const quiz = new QuizController(home)
  quiz.start({ seed: 1 })
  answer(quiz, true)
  expect(quiz.state.warnings).toHaveLength(1)
  expect(open(quiz).outcome).toMatchObject({ dueInDays: undefined })
  expect(readFileSync(join(home, 'card-progress.json'), 'utf8')).toBe('{')
})

test('Learn recommends the questions while some are due', () => {
  const progress = new ProgressFile(join(scratchFolder(), 'none.json')).read()
  const lessons = listLessons(progress, (message) => expect.fail(message))
  const kinds = [0, 2].map((dueQuestions) => studyPlan(lessons, { progress, dueQuestions }, 0).next.activity.kind)
  expect(kinds).toEqual(['lesson', 'quiz'])
})
