import { expect, test } from 'vitest'
import { quizLength } from '../../../../preload/contract/quiz.ts'
import { builtInIds } from '../format/catalogue.ts'
import { builtInQuestions, lessonsShowing, type Question } from './question.ts'
import { drawQuestions } from './round.ts'

const questions = builtInQuestions()
const choicesOf = ({ answer, wrong }: Question): string[] => [answer, ...Object.keys(wrong)]
const chance = 1 / 3
/** About one and a half standard deviations of guessing. */
const margin = 0.11

const smallWords = new Set('a an the and or of to in on at by for it its is are that with as you what'.split(' '))
const wordsOf = (text: string): string[] => text.toLowerCase().match(/[\w'/-]+/g) ?? []
const stemsOf = (text: string): Set<string> =>
  new Set(wordsOf(text).flatMap((word) => (smallWords.has(word) ? [] : word.replace(/(ed|es|e|s|'s)$/, ''))))
const shared = (a: string, b: string): number => [...stemsOf(a)].filter((stem) => stemsOf(b).has(stem)).length
const count = (pattern: RegExp) => (choice: string) => wordsOf(choice).filter((word) => pattern.test(word)).length

/** What a reader who knows no Kubernetes could rank the choices by. */
const cues: Record<string, (choice: string, question: Question) => number> = {
  characters: (choice) => choice.length,
  words: (choice) => wordsOf(choice).length,
  clauses: (choice) => choice.split(',').length,
  hedges: count(/^(about|may|might|can|usually|often|some|within|until|unless|once|later|being)$/),
  absolutes: count(/^(all|always|never|every|each|only|just|none|nothing|good)$/),
  reasons: count(/^(since|because|until|so|as)$/),
  negations: count(/^(no|not|none|nothing|never|without|cannot|lacks)$/),
  'nothing changes': count(/^(stays?|still|same|kept|keeps?|usual|there|runs?|works?)$/),
  failures: count(/^(refused?s?|error|fails?|conflict|dropped|stuck|killed|gone|deleted|deletes)$/),
  code: (choice) => choice.split('`').length,
  'words of the question': (choice, { question }) => shared(choice, question),
  'words of the other choices': (choice, question) =>
    choicesOf(question).reduce((sum, other) => sum + (other === choice ? 0 : shared(choice, other)), 0),
}

/** The expected share of right answers for a reader who takes the choice with the highest score, and guesses in a tie. */
function successOf(score: (choice: string, question: Question) => number): number {
  const shares = questions.map((question) => {
    const scores = choicesOf(question).map((choice) => score(choice, question))
    const best = Math.max(...scores)
    return scores[0] === best ? 1 / scores.filter((each) => each === best).length : 0
  })
  return shares.reduce((sum, share) => sum + share, 0) / shares.length
}

test.each(Object.entries(cues))('neither the most nor the fewest %s give the answer away', (_, cue) => {
  const [most, fewest] = [successOf(cue), successOf((choice, question) => -cue(choice, question))]
  expect.soft(Math.abs(most - chance), `most: ${most.toFixed(2)}`).toBeLessThan(margin)
  expect.soft(Math.abs(fewest - chance), `fewest: ${fewest.toFixed(2)}`).toBeLessThan(margin)
})

test('the answer is in each position equally often', () => {
  const positions = Array.from({ length: 200 }, (_, seed) => drawQuestions(questions, {}, { seed }, 0))
    .flat()
    .map(({ question, choices }) => choices.indexOf(question.answer))
  for (const position of [0, 1, 2])
    expect(positions.filter((each) => each === position).length / positions.length).toBeCloseTo(chance, 1)
})

test('each question has its own id, three choices and a lesson that exists', () => {
  expect(new Set(questions.map(({ id }) => id)).size).toBe(questions.length)
  expect(questions.filter((question) => new Set(choicesOf(question)).size !== 3)).toEqual([])
  expect(builtInIds()).toEqual(expect.arrayContaining(questions.flatMap(lessonsShowing)))
})

test('the five questions after the guide are among those that it prepares for, each on another subject', () => {
  for (let seed = 0; seed < 20; seed++) {
    const drawn = drawQuestions(questions, {}, { only: 'guide', seed }, 0).map(({ question }) => question)
    expect(new Set(drawn.filter(({ inGuide }) => inGuide).map(({ group }) => group)).size).toBe(quizLength)
  }
})
