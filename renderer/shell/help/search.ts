import { Lexer } from 'marked'
import { lazy } from '../../../main/explain/diagnosis/lazy.ts'
import { bestFirst, windowIndex, type Match, type SearchDocument } from '../../../main/explain/search/search.ts'
import { isDropped } from '../../../main/explain/search/terms.ts'
import { parseWish } from '../../../main/explain/search/wish.ts'
import { parsePhrasings } from '../../shared/search/phrasings.ts'
import { listedPages, type ManualPage } from './pages.ts'
import phrasingsSource from './phrasings.yaml?raw'
import { anchorMaker, manualLink, plainText } from './render.ts'

const resultsMax = 40
const excerptLength = 200

export interface Section extends SearchDocument {
  /** Its link. */
  readonly id: string
  readonly title: string
  text: string
}

export interface SearchResult {
  readonly link: string
  readonly title: string
  /** Odd-indexed parts are the matches. */
  readonly excerpt: readonly string[]
}

/** What users might type for a page, by its name, or for a section, by `PAGE/HEADING`. */
export const manualPhrasings = parsePhrasings(phrasingsSource)

const sectionsByPage = listedPages.map((page) =>
  lazy(() => {
    const sections = sectionsOf(page)
    for (const section of sections) windowIndex.add(section)
    return sections
  }),
)
const allSections = (): Section[] => sectionsByPage.flatMap((read) => read())

/** Indexes the manual page by page, between which the user can type. */
export async function indexManual(): Promise<Section[]> {
  for (const read of sectionsByPage) await new Promise((resolve) => setTimeout(resolve)).then(read)
  return allSections()
}

/** The sections that match a query best. */
export function searchManual(query: string): SearchResult[] {
  const literal = query.trim().toLowerCase()
  if (literal === '') return []
  const sections = allSections()
  const { wish, match } = windowIndex.search(parseWish(query, windowIndex.spelling))
  const typed = wish.text.split(/\s+/).filter((word) => word && !isDropped(word))
  const escaped = typed.map((word) => word.replace(/[^\w\s]/g, '\\$&'))
  const anyWord = new RegExp(`(${[...escaped, ...wish.keyTerms.map((term) => `\\b${term}\\w*`)].join('|')})`, 'i')
  return sections
    .flatMap((section) => {
      const literalAt = section.text.toLowerCase().indexOf(literal)
      const found = match(section)
      // A flag or a quoted message is looked for as it was typed.
      const quoted: Match[] =
        found && literalAt >= 0 && wish.terms.length > 1 ? [{ tier: 'allWords', closeness: 0 }] : []
      return found ? { section, literalAt, ...[found, ...quoted].sort(bestFirst)[0]! } : []
    })
    .sort(bestFirst)
    .slice(0, resultsMax)
    .map(({ section: { id, title, text }, literalAt }) => ({
      link: id,
      title,
      excerpt: excerptOf(text, literalAt >= 0 ? literalAt : text.search(anyWord)).split(anyWord),
    }))
}

function sectionsOf({ name, title, markdown }: ManualPage): Section[] {
  const anchorOf = anchorMaker()
  const found: Section[] = []
  for (const token of Lexer.lex(markdown)) {
    const text = plainText(token).replace(/\s+/g, ' ').trim()
    if (token.type === 'heading') {
      const whole = text === title ? title : `${title} › ${text}`
      const anchor = anchorOf(text)
      const phrasings = [whole, ...(manualPhrasings.get(found.length === 0 ? name : `${name}/${anchor}`) ?? [])]
      found.push({ id: manualLink(name, anchor), title: whole, name: text, phrasings, text: '' })
    } else if (text && found.length > 0) found.at(-1)!.text += `${text} `
  }
  return found
}

function excerptOf(text: string, matchAt: number): string {
  const start = matchAt > 60 ? text.lastIndexOf(' ', matchAt - 60) + 1 : 0
  const end = text.indexOf(' ', start + excerptLength)
  const isCut = end >= 0 && end < text.length - 1
  return `${start > 0 ? '… ' : ''}${text.slice(start, isCut ? end : undefined).trim()}${isCut ? ' …' : ''}`
}
