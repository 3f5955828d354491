import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { builtInLesson } from '../../../main/lab/lessons/format/catalogue.ts'
import { guideId } from '../../../preload/contract/lessons.ts'
import { mentionsIn } from './find-terms.ts'

const { steps } = builtInLesson(guideId)
const termsIn = (text: string): string[] => [...new Set(mentionsIn(text).map(({ term }) => term.name))]
const boldIn = (text: string): string[] => [...text.matchAll(/\*\*([^*]+)\*\*/g)].map(([, words]) => words!)
/** A page explains the terms that it prints in bold. */
const explainedBy = (page: number): string[] =>
  termsIn(
    steps
      .slice(0, page)
      .flatMap(({ text }) => boldIn(text))
      .join(', '),
  )
const unexplainedIn = (text: string, page: number): string[] =>
  termsIn(text).filter((term) => !explainedBy(page).includes(term))

/** The line under the map after each command, without the command. The screens' test holds that file to the window. */
const captions = readFileSync('test/transcripts/screens/guide.txt', 'utf8')
  .split(/^== Page /m)
  .flatMap((screen) => {
    const text = /^Caption:\n.*\n((?: {2}.*\n)+)/m.exec(screen)?.[1]
    return text ? { page: Number.parseInt(screen), text } : []
  })

test('the first page brings in at most five terms, and explains each', () => {
  const { title, text } = steps[0]!
  expect(unexplainedIn(`${title}\n${text}`, 1)).toEqual([])
  expect(boldIn(text).length).toBeLessThanOrEqual(5)
  expect(explainedBy(1).length).toBeLessThanOrEqual(5)
})

test.each(steps.map((_, index) => index + 1))('the captions of page %i use only terms explained by then', (page) => {
  const own = captions.filter((each) => each.page === page)
  expect(own).not.toEqual([])
  expect(own.flatMap(({ text }) => unexplainedIn(text, page))).toEqual([])
})

test('a term that comes before its page is reported', () => {
  expect(unexplainedIn('The kubelet starts a pod.', 1)).toEqual(['kubelet'])
  expect(unexplainedIn('The kubelet starts a pod.', steps.length)).toEqual([])
})
