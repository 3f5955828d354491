import { expect, test } from 'vitest'
import type { Lesson } from '../format/lesson.ts'
import { builtInQuestions, lessonsShowing } from '../quiz/question.ts'
import { foundations, pagesOf } from '../testing/foundations.ts'
import { vocabularyOf } from '../testing/vocabulary.ts'

const unknownIn = (text: string, known: ReadonlySet<string>): string[] =>
  [...new Set(vocabularyOf(text).used)].filter((word) => !known.has(word))

/** Reads the lessons in order. Hints may stay closed, so they introduce nothing. */
function read(lessons: readonly Lesson[]): { early: string[]; knownAfter: Map<string, Set<string>> } {
  const known = new Set<string>()
  const early: string[] = []
  const knownAfter = new Map<string, Set<string>>()
  for (const lesson of lessons) {
    for (const { title = '', text, hints = [], prediction } of pagesOf(lesson)) {
      const { question = '', choices = [], experiment = '', explanation = '' } = prediction ?? {}
      for (const part of [[title, text, question, ...choices].join('\n'), experiment, explanation]) {
        for (const word of vocabularyOf(part).introduced) known.add(word)
        early.push(...unknownIn(part, known).map((word) => `${lesson.id}, ${title || 'untitled page'}: ${word}`))
      }
      early.push(...unknownIn(hints.join('\n'), known).map((word) => `${lesson.id}, a hint: ${word}`))
    }
    knownAfter.set(lesson.id, new Set(known))
  }
  return { early, knownAfter }
}

const { early, knownAfter } = read(foundations)

test('Foundations uses no term or command before a page has introduced it', () => {
  expect(early).toEqual([])
})

test('a question uses only what has been introduced when Foundations opens it', () => {
  const faults = builtInQuestions().flatMap((each) => {
    const opener = foundations.find(({ id }) => lessonsShowing(each).includes(id))
    const text = [each.question, each.answer, ...Object.keys(each.wrong)].join('\n')
    return opener ? unknownIn(text, knownAfter.get(opener.id)!).map((word) => `${each.id}: ${word}`) : []
  })
  expect(faults).toEqual([])
})

test('a lesson that comes too early is reported', () => {
  const { early } = read([foundations[0]!, foundations.find(({ id }) => id === 'repairs/crash-loop')!])
  expect(early.map((fault) => fault.split(': ')[1])).toEqual(expect.arrayContaining(['ConfigMap', 'volume', '`edit`']))
})

test('running a command does not introduce it, and naming it does', () => {
  const { used, introduced } = vocabularyOf('`drain` empties a node:\n```bash\nkubectl -n a drain b | wc\n```{{exec}}')
  expect(used).toEqual(['node', '`kubectl`', '`drain`', '`wc`', '`|`'])
  expect(introduced).toEqual(['`drain`'])
})
