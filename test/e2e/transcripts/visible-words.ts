import type { Page } from 'playwright-core'

/** The window's parts, by the heading that each has in a transcript. Text belongs to the first that contains it. */
const parts = {
  Panel: '.guide',
  Terminal: '.xterm',
  Caption: '[data-part=following]',
  Pods: '.map-cell',
  Picture: 'main',
  Frame: 'body',
}

/** Stands between two text nodes while stand-ins are applied, such as before a name that is drawn as code. */
const nodeBreak = '\uE000'

/** A pattern that spans text nodes must keep each `\uE000` that it matches. */
export type StandIns = readonly (readonly [pattern: RegExp, standIn: string])[]

export type Words = Record<keyof typeof parts, string[]>

/** The page's markup, places and animations. While they stay the same, so do its visible words. */
export function drawingOf(page: Page): Promise<string> {
  return page.evaluate(() => {
    const boxes = [...document.body.querySelectorAll('*')].map((element) => {
      const { x, y, width, height } = element.getBoundingClientRect()
      return [x, y, width, height]
    })
    const times = document.getAnimations().map(({ currentTime }) => currentTime)
    return JSON.stringify([document.body.outerHTML, document.fonts.status, boxes, times])
  })
}

/**
 * The text that a reader sees, with a line for each paragraph, control and label. A word that is clipped, scrolled away
 * or covered is left out, and `[…]` marks the gap. Outside the terminal, `standIns` replace what varies before
 * it is measured, because its width would decide where a line is cut.
 */
export function visibleWords(page: Page, standIns: StandIns, ignored: string): Promise<Words> {
  return page.evaluate(
    ({ parts, standIns, ignored, nodeBreak }) => {
      // The test may have made the page transparent.
      const { style } = document.documentElement
      const pageOpacity = style.removeProperty('opacity')
      const walker = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT)
      const nodes: Text[] = []
      while (walker.nextNode()) {
        // A name is drawn with CSS, under an invisible copy of its text.
        const parent = walker.currentNode.parentElement!
        const element = parent.closest('.short-name') ?? parent
        const isShown = element.checkVisibility({ visibilityProperty: true, opacityProperty: true })
        // Which of a bar's wordings fits depends on events that are milliseconds apart. Its title is the longest.
        if (parent.matches('.storyboard .state > *')) {
          if (parent.matches('title')) nodes.push(walker.currentNode as Text)
        } else if (isShown && !element.closest(`.visually-hidden, ${ignored}`)) nodes.push(walker.currentNode as Text)
      }
      const originals = nodes.map(({ data }) => data)
      const prose = nodes.filter(({ parentElement }) => !parentElement!.closest(parts.Terminal))
      const joined = prose.map(({ data }) => data).join(nodeBreak)
      const masked = standIns.reduce((text, [pattern, standIn]) => text.replace(pattern, standIn), joined)
      for (const [index, data] of masked.split(nodeBreak).entries()) {
        if (prose[index] && prose[index].data !== data) prose[index].data = data
      }
      // Hit testing skips what ignores the pointer, although it is drawn.
      const sheet = new CSSStyleSheet()
      sheet.replaceSync('* { pointer-events: auto !important }')
      document.adoptedStyleSheets.push(sheet)

      function isOpaque(element: Element): boolean {
        const { backgroundColor, fill, fillOpacity, opacity } = getComputedStyle(element)
        const isShape = element instanceof SVGGeometryElement
        const colour = isShape ? fill : backgroundColor
        const alpha = /^rgba\(.*, ([\d.]+)\)$|\/ ([\d.]+)\)$/.exec(colour)
        const share = Number(alpha?.[1] ?? alpha?.[2] ?? 1) * Number(opacity) * Number(isShape ? fillOpacity : 1)
        return colour !== 'none' && share > 0.9
      }
      function isSeen(element: Element, x: number, y: number): boolean {
        // Most words are on top, where this search stops.
        if (document.elementFromPoint(x, y) === element) return true
        const stack = document.elementsFromPoint(x, y)
        const depth = stack.indexOf(element)
        return depth >= 0 && !stack.slice(0, depth).some((above) => !above.contains(element) && isOpaque(above))
      }
      function lineOf(element: Element): Element {
        const whole = element.closest('.xterm-rows > div, .map-cell, p, pre, tr, text') ?? element.closest('button, li')
        if (whole) return whole
        if (element.closest('.short-name')) return lineOf(element.parentElement!)
        return getComputedStyle(element).display === 'inline' ? lineOf(element.parentElement!) : element
      }

      const lines = new Map<Element, { text: string; isSeen: boolean; end?: DOMRect }>()
      for (const node of nodes) {
        const element = node.parentElement!
        if (element.matches('.state > title')) {
          const { x, y, width, height } = element.parentElement!.getBoundingClientRect()
          const stack = document.elementsFromPoint(x + width / 2, y + height / 2)
          lines.set(element, { text: node.data, isSeen: stack.includes(element.closest('svg')!) })
          continue
        }
        const owner = lineOf(element)
        const line = lines.get(owner) ?? { text: '', isSeen: false }
        lines.set(owner, line)
        const isTerminal = owner.closest(parts.Terminal) !== null
        for (const { 0: piece, index } of node.data.matchAll(/\s+|\S+/g)) {
          if (piece.trim() === '') {
            line.text += ' '.repeat(isTerminal ? piece.length : 1)
            continue
          }
          const range = new Range()
          range.setStart(node, index)
          range.setEnd(node, index + piece.length)
          const boxes = [...range.getClientRects()].filter(({ width }) => width > 0)
          const isWordSeen = boxes.every(({ left, right, top, bottom }) =>
            [left + 2, right - 2].every((x) => isSeen(element, x, (top + bottom) / 2)),
          )
          const [first] = boxes
          if (!first) continue
          const isApart = line.end && (Math.abs(first.left - line.end.right) > 3 || first.top >= line.end.bottom)
          if (index === 0 && isApart && !isTerminal && /[\w?]$/.test(line.text) && /^\w/.test(piece)) line.text += ' '
          line.text += isWordSeen ? piece : '[…]'
          line.isSeen ||= isWordSeen
          line.end = boxes.at(-1)!
        }
      }

      document.adoptedStyleSheets.pop()
      style.opacity = pageOpacity
      for (const [index, node] of nodes.entries()) if (node.data !== originals[index]) node.data = originals[index]!
      const words = Object.fromEntries(Object.keys(parts).map((name) => [name, [] as string[]]))
      for (const [owner, { text, isSeen }] of lines) {
        const [name] = Object.entries(parts).find(([, selector]) => owner.closest(selector))!
        const spaced = name === 'Terminal' ? text.trimEnd() : text.replace(/ +/g, ' ').trim()
        if (isSeen) words[name]!.push(spaced.replace(/\[…\]( *\[…\])+/g, '[…]'))
      }
      return words as Words
    },
    { parts, standIns, ignored, nodeBreak },
  )
}
