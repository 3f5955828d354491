import type { Page } from 'playwright-core'

/** Classes that say by colour or line what no word does. */
const states =
  'alarm bad best blocked broken configured cordoned cut danger dim down error failed failing faint faulty followed gone held later lit lost missed missing muted passed reached refused refuses rejected serving skipped stale surplus victim warning wrong'.split(
    ' ',
  )

export interface Look {
  readonly lines: readonly string[]
  readonly isBusy: boolean
}

/**
 * All the text in the elements that match, even if it is scrolled away, with a line for each row, paragraph and control.
 * A tooltip or accessible name that adds to the text follows in brackets, and a state's mark is named in parentheses.
 * Braces hold what is only drawn: a colour's meaning, a control's state and a bar's length.
 */
export function allWords(page: Page, selector: string, ignored: string): Promise<Look> {
  return page.evaluate(
    ({ selector, ignored, states }) => {
      const oneLine =
        'tr, [role=row], [role=option], [role=menuitem], [role=tablist], button, p, h1, h2, h3, label, summary, dd, li:not(:has(li, p, dl, table))'
      const skipped = `style, title, svg.lucide > *, ${ignored}`
      const tidy = (text: string): string => text.replace(/\s+/g, ' ').trim()
      const linesIn = (text: string): string[] => text.split('\n').map(tidy).filter(Boolean)

      function looksOf(element: Element, { opacity, visibility }: CSSStyleDeclaration): string[] {
        if (element.matches('svg.mark, .short-name *')) return []
        const looks = [...element.classList].filter((name) => states.includes(name))
        if (
          opacity === '0' ||
          (visibility === 'hidden' && element.parentElement!.checkVisibility({ visibilityProperty: true }))
        )
          looks.push('hidden')
        if (element.matches(':disabled, [aria-disabled=true]')) looks.push('disabled')
        if (element.matches('[aria-pressed=true], [aria-selected=true], [aria-current]:not([aria-current=false])'))
          looks.push('chosen')
        // A bar with an offset is a span of time.
        const { width, left } = (element as HTMLElement).style
        if (width.endsWith('%') && !left && !element.hasChildNodes()) looks.push(`${Math.round(parseFloat(width))}%`)
        return looks
      }
      function contentOf(element: Element, { whiteSpace }: CSSStyleDeclaration): string {
        if (element instanceof HTMLSelectElement) return element.selectedOptions[0]?.text ?? ''
        if (element instanceof HTMLInputElement || element instanceof HTMLTextAreaElement)
          return /checkbox|radio/.test(element.type)
            ? element.matches(':checked')
              ? '☑'
              : '☐'
            : element.value || element.placeholder
        if (element.matches('svg.mark:not(.lucide)')) return ` (${element.classList[1]}) `
        const keepsLines = whiteSpace.startsWith('pre')
        // A word may wrap at a <wbr>, and is still one word.
        const joiner = '\u2060'
        return [...element.childNodes]
          .map((node) => {
            if (node instanceof Element) return node.matches('wbr') ? joiner : textOf(node)
            return node instanceof Text ? (keepsLines ? node.data : node.data.replace(/\s+/g, ' ')) : ''
          })
          .reduce((text, next) => (/\w$/.test(text) && /^\w/.test(next) ? `${text} ${next}` : text + next), '')
          .replaceAll(joiner, '')
      }
      function textOf(element: Element): string {
        if (element.matches(skipped)) return ''
        const style = getComputedStyle(element)
        const { display } = style
        if (display === 'none') return ''
        let text = contentOf(element, style)
        if (element.matches('code:not(pre *)')) text = tidy(text)
        else if (element.matches(oneLine)) text = linesIn(text).join(' | ')
        const names = ['aria-label', 'aria-valuetext', 'title'].map((name) => element.getAttribute(name))
        const tip = element instanceof SVGElement ? element.querySelector(':scope > title')?.textContent : ''
        for (const name of [...names, tip].map((each) => tidy(each ?? '')))
          if (name && !tidy(text).includes(name))
            text = linesIn(text).length > 1 ? `[${name}]\n${text}` : `${tidy(text)} [${name}]`
        const looks = looksOf(element, style).join(' ')
        if (looks && (text.trim() || looks.endsWith('%')))
          text = linesIn(text).length > 1 ? `{${looks}}\n${text}` : `${tidy(text)} {${looks}}`
        if (element.matches('svg.mark, .short-name, .short-name *')) return text
        if (element.matches('dt')) return `\n${tidy(text)}\t`
        return display === 'inline' && !(element instanceof SVGElement) ? text : `\n${text}\n`
      }

      const roots = [...document.querySelectorAll(selector)]
      const lines = linesIn(roots.map(textOf).join('\n').replace(/\t\s*/g, ': ')).map((line) =>
        line.replace(/(\((?:running|pending|failed|terminating|completed|unknown)\)) \|/g, '$1'),
      )
      const isBusy = roots.some(
        (root) => !root.hasChildNodes() || root.querySelector('[aria-busy=true], .empty > .orbit'),
      )
      return { lines, isBusy: isBusy || lines.length === 0 }
    },
    { selector, ignored, states },
  )
}
