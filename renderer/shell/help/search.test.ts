import { expect, it } from 'vitest'
import { parse } from 'yaml'
import { listedPages } from './pages.ts'
import source from './questions.yaml?raw'
import { manualLink } from './render.ts'
import { indexManual, manualPhrasings, searchManual } from './search.ts'

const sets = parse(source) as Record<'first' | 'second', Record<string, string>>
const pageOf = (link = ''): string => link.split('/')[2] ?? ''

it.each([
  ['first', 0.9],
  ['second', 0.85],
] as const)('offers a right page first for most of the %s set of questions', (set, floor) => {
  const all = Object.entries(sets[set]).map(([query, right]) => ({ query, right, first: searchManual(query)[0]?.link }))
  const missed = all.filter(({ right, first }) => !right.split(' ').includes(pageOf(first)))
  const lines = missed.map(({ query, first }) => `${set}: ${query} => ${first}`)
  const report = [`${all.length - missed.length} of ${all.length} fit.`, ...lines].join('\n')
  if (process.env.MISSES) process.stdout.write(`${report}\n`)
  expect(1 - missed.length / all.length, report).toBeGreaterThanOrEqual(floor)
})

it('has phrasings only for pages and headings that exist', async () => {
  const sections = await indexManual()
  const links = new Set([...listedPages.map(({ name }) => manualLink(name)), ...sections.map(({ id }) => id)])
  const linkOf = (key: string): string => manualLink(...(key.split('/') as [string, string?]))
  expect([...manualPhrasings.keys()].filter((key) => !links.has(linkOf(key)))).toEqual([])
})
