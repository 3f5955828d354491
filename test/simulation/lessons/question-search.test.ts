import { expect, test } from 'vitest'
import { cardSummaries } from '../../../main/lab/lessons/cards/catalogue.ts'
import { listLessons } from '../../../main/lab/lessons/progress/summaries.ts'
import { cardDocument } from '../../../renderer/learning/cards/search.ts'
import { isQuestion, lessonDocument } from '../../../renderer/learning/lessons/search.ts'
import type { PaletteEntry } from '../../../renderer/shared/design/palette-entry.ts'
import { fits, SearchIndex } from '../../../main/explain/search/search.ts'
import { parseWish } from '../../../main/explain/search/wish.ts'
import { paletteMatches } from '../../../renderer/shell/app/palette-matches.ts'
import { searchOver } from '../../../renderer/testing/search.ts'

const lessons = listLessons({ lessons: {} }, expect.unreachable)
const search = searchOver(lessons, lessonDocument)
const index = new SearchIndex()
const entries = lessons.map((lesson): PaletteEntry => {
  const [document, reading] = [lessonDocument(lesson), isQuestion(lesson) ? 'question' : 'lesson'] as const
  index.add(document)
  return { id: lesson.id, title: lesson.title, hint: '', minor: true, reading, document, run() {} }
})
const find = (query: string) =>
  paletteMatches(query, index.search(parseWish(query, index.spelling)), entries, []).entries.map(({ id }) => id)

test.each(lessons.filter(isQuestion))('"$title" finds its own lesson first', ({ id, title }) => {
  expect(find(title)[0]).toBe(id)
})

test.each([
  ['nodeport vs loadbalancer', 'service-types'],
  ['imagePullPolicy', 'pull-image-again'],
  ['why does my pod restart?', 'crash-loop-back-off'],
  ['crashloopbackof', 'crash-loop-back-off'],
  ['I removed a pod and it reappeared', 'deleted-pod-returns'],
  ['talk to a svc in a different ns', 'service-in-other-namespace'],
  ['edited the config map but env vars are old', 'configmap-change'],
  ['pv pvc difference', 'volume-or-claim'],
  ['container stops right after it starts', 'keep-container-running'],
  ['what does target port mean', 'service-ports'],
])('"%s" finds %s among the first three', (query, name) => {
  expect(find(query).slice(0, 3)).toContain(`questions/${name}`)
})

const searchCards = searchOver(cardSummaries(), cardDocument)
const bestCard = (query: string) => searchCards(query)[0]

test.each([
  ['trigger a cronjob by hand', 'creating/job-from-cronjob'],
  ['switch to another namespace', 'access/default-namespace'],
  ['remove a taint from a node', 'nodes/remove-taint'],
  ['sort pods by age', 'finding/sort-by-age'],
])('"%s" finds the card %s', (query, id) => {
  expect(bestCard(query)?.item.id).toBe(id)
})

test.each(['prometheus does not scrape my pods', 'install rancher', 'set up argocd', 'kafka consumer groups'])(
  '"%s" fits no lesson and no card, although they share a word',
  (query) => {
    expect(fits(search(query)[0])).toBe(false)
    expect(fits(bestCard(query))).toBe(false)
  },
)
