import { Lexer } from 'marked'
import { pages, type ManualPage } from './pages.ts'
import { anchorMaker, manualLink, plainText } from './render.ts'

const resultsMax = 40
const excerptLength = 200

interface Section {
  readonly link: string
  readonly page: string
  readonly heading: string
  text: string
}

export interface SearchResult {
  readonly link: string
  readonly title: string
  /** Odd-indexed parts are the matches. */
  readonly excerpt: readonly string[]
}

let sections: readonly Section[] | undefined

/** Sections that contain every word. Substrings count, so that flags and field names are found. */
export function searchManual(query: string): SearchResult[] {
  const words = query.toLowerCase().split(/\s+/).filter(Boolean)
  if (words.length === 0) return []
  sections ??= [...pages.values()].flatMap(sectionsOf)
  const anyWord = new RegExp(`(${words.map((word) => word.replace(/[^\w\s]/g, '\\$&')).join('|')})`, 'i')
  return sections
    .map((section) => ({ section, score: scoreOf(section, words) }))
    .filter(({ score }) => score > 0)
    .sort((a, b) => b.score - a.score)
    .slice(0, resultsMax)
    .map(({ section: { link, page, heading, text } }) => ({
      link,
      title: heading === page ? page : `${page} › ${heading}`,
      excerpt: excerptOf(text, text.search(anyWord)).split(anyWord),
    }))
}

function sectionsOf({ name, title, markdown }: ManualPage): Section[] {
  const anchorOf = anchorMaker()
  const found: Section[] = []
  for (const token of Lexer.lex(markdown)) {
    const text = plainText(token).replace(/\s+/g, ' ').trim()
    if (token.type === 'heading')
      found.push({ link: manualLink(name, anchorOf(text)), page: title, heading: text, text: '' })
    else if (text && found.length > 0) found.at(-1)!.text += `${text} `
  }
  return found
}

function scoreOf({ page, heading, text }: Section, words: readonly string[]): number {
  const count = (within: string, word: string): number => within.toLowerCase().split(word).length - 1
  const scores = words.map((word) => 10 * count(heading, word) + 3 * count(page, word) + Math.min(count(text, word), 5))
  const phrase = words.length > 1 && count(text, words.join(' ')) > 0 ? 10 : 0
  return scores.includes(0) ? 0 : scores.reduce((sum, score) => sum + score, phrase)
}

function excerptOf(text: string, matchAt: number): string {
  const start = matchAt > 60 ? text.lastIndexOf(' ', matchAt - 60) + 1 : 0
  const end = text.indexOf(' ', start + excerptLength)
  const isCut = end >= 0 && end < text.length - 1
  return `${start > 0 ? '… ' : ''}${text.slice(start, isCut ? end : undefined).trim()}${isCut ? ' …' : ''}`
}
