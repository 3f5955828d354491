import { readdirSync } from 'node:fs'
import { expect, it } from 'vitest'
import { groups, pages } from './pages.ts'
import { manualLink, renderPage } from './render.ts'
import { searchManual } from './search.ts'

const html = new Map([...pages].map(([name, page]) => [name, renderPage(page)]))
const found = (text: string, pattern: RegExp): string[] => [...text.matchAll(pattern)].map(([, value]) => value!)
const targets = new Set(
  [...html].flatMap(([name, text]) => ['', ...found(text, /data-anchor="(.*?)"/g)].map((id) => manualLink(name, id))),
)

it('lists every page of docs/ once', () => {
  const listed = groups.flatMap((group) => group.pages.map(({ name }) => `${name}.md`))
  expect(listed.sort()).toEqual(
    readdirSync('docs')
      .filter((file) => file.endsWith('.md'))
      .sort(),
  )
})

it('has no broken link or missing picture', () => {
  const links = [...html].flatMap(([name, text]) => found(text, /href="(#.*?)"/g).map((link) => ({ name, link })))
  expect(links.length).toBeGreaterThan(pages.size)
  expect(links.filter(({ link }) => !targets.has(link))).toEqual([])
  for (const [name, { markdown }] of pages)
    expect(found(html.get(name)!, /<(img) /g).length, name).toBe(found(markdown, /^(!)\[/gm).length)
})

it('shows HTML as text, and links only to pages and the web', () => {
  const markdown =
    '<!-- note -->\n\n# A `b`\n\n# A b\n\n<img src=x> [run](javascript:run()) [web](https://k8s.test) [up](#a-b)'
  const text = renderPage({ name: 'page', title: '', markdown })
  expect(found(text, /data-anchor="(.*?)"/g)).toEqual(['a-b', 'a-b-1'])
  expect(found(text, /href="(.*?)"/g)).toEqual(['https://k8s.test', '#/manual/page/a-b'])
  expect(text).not.toMatch(/<img|note/)
})

it('finds headings first, and flags and variables inside tables', () => {
  expect(searchManual('read-only MODE')[0]).toMatchObject({ link: '#/manual/real-clusters/read-only-mode' })
  expect(searchManual('--window-port').map(({ link }) => link)).toContain('#/manual/real-clusters/real-clusters')
  expect(searchManual('tls-server-name')[0]!.excerpt[1]).toBe('tls-server-name')
  for (const { link } of searchManual('the')) expect(targets).toContain(link)
})

it.each(['', ' ', 'lab zzzzqqqq', '(.*[\\'])('finds nothing for %j', (query) => {
  expect(searchManual(query)).toEqual([])
})
