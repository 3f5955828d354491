import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { join, posix } from 'node:path'
import { Lexer, walkTokens } from 'marked'
import { expect, test } from 'vitest'
import { generatedPages } from '../docs/pages.ts'

const root = join(import.meta.dirname, '../..')
const read = (path: string): string => readFileSync(join(root, path), 'utf8')
const filesIn = (folder: string): string[] =>
  readdirSync(join(root, folder), { withFileTypes: true }).flatMap((entry) =>
    entry.isDirectory() ? filesIn(`${folder}/${entry.name}`) : `${folder}/${entry.name}`,
  )

const files = [
  ...readdirSync(root).filter((name) => name.endsWith('.md')),
  ...['docs', 'main', 'preload', 'renderer', 'resources', 'test'].flatMap(filesIn),
].filter((path) => !path.startsWith('main/api/generated/'))
// A lesson's links are resolved by the lesson panel.
const pages = files.filter((path) => path.endsWith('.md') && !path.startsWith('resources/'))

/** A page's heading anchors as GitHub makes them, and its local links and pictures as paths from the root. */
function parse(page: string): { anchors: string[]; links: string[] } {
  const anchors: string[] = []
  const links: string[] = []
  void walkTokens(Lexer.lex(read(page)), (token) => {
    if (token.type === 'heading') {
      const text = (token.text as string).toLowerCase()
      anchors.push(text.replace(/[^\p{L}\p{N} _-]/gu, '').replaceAll(' ', '-'))
    } else if (token.type === 'link' || token.type === 'image') {
      const href = token.href as string
      if (!/^\w+:/.test(href)) links.push(href.startsWith('#') ? page + href : posix.join(posix.dirname(page), href))
    }
  })
  return { anchors, links }
}

const parsed = new Map(pages.map((page) => [page, parse(page)]))
const links = [...parsed].flatMap(([file, { links }]) => links.map((target) => ({ file, target })))

function isBroken({ target }: { target: string }): boolean {
  const [path, anchor] = target.split('#') as [string, string?]
  return !existsSync(join(root, path)) || (anchor !== undefined && !parsed.get(path)?.anchors.includes(anchor))
}

test('links, anchors and pictures in Markdown files resolve', () => {
  expect(links.length).toBeGreaterThan(pages.length)
  expect(links.filter(isBroken)).toEqual([])
})

test('mentions of a manual page in code, scripts and lessons resolve', () => {
  const mentions = files
    .filter((file) => /\.(ts|vue|mjs|sh|md|json|yaml)$/.test(file))
    .flatMap((file) =>
      [...read(file).matchAll(/(?<!\w\/|\w)docs\/(?:guide\/|contributors\/)?[\w-]+\.md(#[\w-]+)?/g)].map(
        ([target]) => ({ file, target }),
      ),
    )
  expect(mentions).not.toEqual([])
  expect(mentions.filter(isBroken)).toEqual([])
})

test('"not simulated" notes link to pages and headings that exist', () => {
  const targets = files
    .filter((file) => /^main\/.*(?<!\.test)\.ts$/.test(file))
    .flatMap((file) =>
      [...read(file).matchAll(/\bmanual: '(.+?)'/g)].map(([, page]) => ({ file, target: `docs/${page}` })),
    )
  expect(targets).not.toEqual([])
  expect(targets.filter(isBroken)).toEqual([])
})

test('no manual page repeats a heading, which would make its anchor ambiguous', () => {
  for (const page of filesIn('docs')) {
    const { anchors } = parsed.get(page)!
    expect(anchors, page).toEqual([...new Set(anchors)])
  }
})

test('no manual page keeps pointers for old links, which belong in renderer/shell/help/moved.ts', () => {
  expect(filesIn('docs').filter((page) => /<a id=|^#+ Moved/m.test(read(page)))).toEqual([])
})

test('the README links to the index, which links to every manual page, and every picture is used', () => {
  const manual = filesIn('docs')
  expect(parsed.get('README.md')!.links).toContain('docs/index.md')
  expect(['docs/index.md', ...parsed.get('docs/index.md')!.links]).toEqual(expect.arrayContaining(manual))
  expect(links.map(({ target }) => target)).toEqual(expect.arrayContaining(filesIn('resources/screenshots')))
})

test('the written reference has at most 36,000 words, and the tutorial 9,000 words', () => {
  const wordsIn = (paths: string[]): number => paths.flatMap((page) => read(page).match(/\S+/g) ?? []).length
  const generated = generatedPages.map(({ path }) => path)
  const reference = filesIn('docs').filter((page) => posix.dirname(page) === 'docs' && !generated.includes(page))
  expect(wordsIn(reference)).toBeLessThanOrEqual(36_000)
  expect(wordsIn(filesIn('docs/guide'))).toBeLessThanOrEqual(9_000)
})
