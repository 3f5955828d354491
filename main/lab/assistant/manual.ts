import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { setImmediate as nextTurn } from 'node:timers/promises'
import { Lexer, type Tokens } from 'marked'
import { lazy } from '../../explain/diagnosis/lazy.ts'
import { bestFirst, SearchIndex, type SearchDocument } from '../../explain/search/search.ts'
import { parseWish } from '../../explain/search/wish.ts'
import { productFolder } from '../host/paths.ts'

const wholeMax = 2
const namedMax = 8

interface Section extends SearchDocument {
  readonly title: string
  text: string
}

function sectionsOf(path: string): Section[] {
  const found: Section[] = []
  for (const token of Lexer.lex(readFileSync(path, 'utf8'))) {
    if (token.type === 'heading') {
      const name = (token as Tokens.Heading).text
      const title = found[0] ? `${found[0].name} › ${name}` : name
      found.push({ id: `${path} ${found.length}`, name, title, phrasings: [title], text: '' })
    } else if (found.length > 0) found.at(-1)!.text += token.raw
  }
  return found.filter(({ text }) => text.trim() !== '')
}

const manual = lazy(async () => {
  const folder = join(productFolder(), 'docs')
  const pages = readdirSync(folder, { recursive: true, encoding: 'utf8' }).filter((name) => name.endsWith('.md'))
  const sections: Section[] = []
  const index = new SearchIndex()
  for (const name of pages.sort()) {
    for (const section of sectionsOf(join(folder, name))) {
      sections.push(section)
      index.add(section)
    }
    // This thread also carries the terminals' keys.
    await nextTurn()
  }
  return { index, sections }
})

/** The best sections as Markdown, and the titles of the next. */
export async function manualText(query: string): Promise<string> {
  const { index, sections } = await manual()
  const { match } = index.search(parseWish(query, index.spelling))
  const named = sections.filter(({ title }) => title === query)
  const ranked = sections.flatMap((section) => {
    const found = match(section)
    return found ? { ...section, ...found } : []
  })
  const best = named.length > 0 ? named : ranked.sort(bestFirst)
  const blocks = best.slice(0, wholeMax).map(({ title, text }) => `# ${title}\n\n${text.trim()}`)
  const others = best.slice(wholeMax, wholeMax + namedMax).map(({ title }) => `- ${title}`)
  if (others.length > 0) blocks.push(['Other sections:', ...others].join('\n'))
  return blocks.join('\n\n') || 'No section matches. The manual is in English.'
}
