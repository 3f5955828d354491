import { Marked, type Token, type Tokens } from 'marked'
import { hashOf } from '../../shared/stores/navigation.ts'
import { hostHas, whyMissing } from '../../shared/bridge/host.ts'
import { pageNameOf, pages, pictureUrl, type ManualPage } from './pages.ts'

const escapeHtml = (text: string): string => text.replace(/[&<>"]/g, (character) => `&#${character.charCodeAt(0)};`)

export const manualLink = (page: string, anchor = ''): string =>
  hashOf({ view: 'manual', path: anchor ? [page, anchor] : [page] })

/** Turns a link in the page at `from` into a path inside docs/. */
const resolvePath = (link: string, from: string): string => new URL(link, `file:///${from}`).pathname.slice(1)

/** Generates a page's heading anchors as GitHub does, so that the same links work in both places. */
export function anchorMaker(): (heading: string) => string {
  const counts = new Map<string, number>()
  return (heading) => {
    const slug = heading
      .toLowerCase()
      .replace(/[^\p{L}\p{N} _-]/gu, '')
      .replaceAll(' ', '-')
    const count = counts.get(slug) ?? 0
    counts.set(slug, count + 1)
    return count > 0 ? `${slug}-${count}` : slug
  }
}

/** A token's text without markup. */
export function plainText(token: Token): string {
  const cells = (row: Tokens.TableCell[]): string => row.map(({ tokens }) => tokens.map(plainText).join('')).join(' · ')
  if (token.type === 'table') return (token as Tokens.Table).rows.map(cells).join(' · ')
  if (token.type === 'list') return (token as Tokens.List).items.map(plainText).join(' ')
  if (token.type === 'html' && token.raw.startsWith('<!--')) return ''
  if ('tokens' in token && token.tokens) return token.tokens.map(plainText).join('')
  return 'text' in token ? (token.text as string) : ' '
}

/** Only a block fenced as `sh lab` has Run, so that an unmarked command for the user's computer never reaches the lab. */
function codeBlock({ text, lang }: Tokens.Code, whyNoRun: string | undefined): string {
  const isForLab = lang === 'sh lab'
  const note = lang === 'sh host' ? (whyMissing('hostShell') ?? 'On your computer') : isForLab && whyNoRun
  const actions = [
    note ? `<span>${escapeHtml(note)}</span>` : '',
    '<button class="button">Copy</button>',
    isForLab && !whyNoRun ? '<button class="button" data-run title="Run in the lab’s terminal">Run</button>' : '',
  ]
  const withWords = (line: string): string => escapeHtml(line).replace(/\S+/g, '<span>$&</span>')
  const lines = text.split(/(?<=\n)/).map((line) => `<span class="line">${withWords(line)}</span>`)
  return `<div class="code"><pre><code>${lines.join('')}</code></pre><div class="actions">${actions.join('')}</div></div>`
}

function picture({ href, text }: Tokens.Image): string {
  const url = pictureUrl(href)
  if (!url) return `<em>${escapeHtml(text)}</em>`
  const classes = href.endsWith('.gif') ? 'picture animation' : 'picture'
  const image = `<img loading="lazy" src="${escapeHtml(url)}" alt="${escapeHtml(text)}">`
  return `<button class="${classes}" aria-haspopup="dialog" title="Enlarge the picture">${image}</button>`
}

const browserPage = 'site'
const desktopNote = `*The manual describes the desktop app. [Some of it is missing in a browser](${browserPage}.md).*`

/** HTML in the source is shown as text, so the result needs no sanitizing. */
export function renderPage({ name, path: ownPath, markdown }: ManualPage, whyNoRun?: string): string {
  const anchorOf = anchorMaker()
  const marked = new Marked({
    renderer: {
      html: ({ text }) => (text.startsWith('<!--') ? '' : escapeHtml(text)),
      heading(token) {
        const anchor = anchorOf(plainText(token))
        return `<h${token.depth} data-anchor="${anchor}">${this.parser.parseInline(token.tokens)}</h${token.depth}>`
      },
      code: (token) => codeBlock(token, whyNoRun),
      image: picture,
      link({ href, tokens }) {
        const text = this.parser.parseInline(tokens)
        if (/^https?:\/\//.test(href)) return `<a href="${escapeHtml(href)}" rel="external">${text}</a>`
        const [path, anchor] = href.split('#') as [string, string?]
        const target = path.endsWith('.md') ? pageNameOf(resolvePath(path, ownPath)) : path || name
        if (path === '' || pages.has(target)) return `<a href="${manualLink(target, anchor)}">${text}</a>`
        // Links to source files become plain text, because the manual does not include them.
        return `<span title="${escapeHtml(href.replaceAll('../', ''))} in the source code">${text}</span>`
      },
    },
  })
  const needsNote = !hostHas('commandLine') && name !== browserPage
  return marked.parse(needsNote ? markdown.replace(/^# .*/, `$&\n\n${desktopNote}`) : markdown, { async: false })
}
