import type { Page } from 'playwright-core'

/** Describes each text on screen that is under 13 px, lies on other text, or is cut twice. The terminal is left out. */
export function illegibleTexts(page: Page): Promise<string[]> {
  return page.evaluate(() => {
    const lines = [...document.querySelectorAll('body *:not(.xterm *, .visually-hidden, .visually-hidden *, .skip)')]
      .filter((element) => element.checkVisibility({ visibilityProperty: true, opacityProperty: true }))
      .flatMap((element) => [...element.childNodes].filter((node) => node instanceof Text && node.data.trim()))
      .flatMap((node) => {
        const range = new Range()
        range.selectNode(node)
        const element = node.parentElement!
        const size = parseFloat(getComputedStyle(element).fontSize) * element.currentCSSZoom
        const clip = element.getBoundingClientRect()
        return [...range.getClientRects()]
          .map(({ left, right, top, bottom }) => ({ left, right: Math.min(right, clip.right), top, bottom }))
          .filter(({ left, top, bottom }) => document.elementsFromPoint(left + 2, (top + bottom) / 2).includes(element))
          .map((box) => ({ ...box, node, size, text: node.textContent!.trim() }))
      })
    return lines.flatMap((line, index) => {
      const covered = lines
        .slice(0, index)
        .filter(({ node }) => node !== line.node)
        .filter(({ left, right }) => Math.min(right, line.right) - Math.max(left, line.left) > 2)
        .filter(({ top, bottom }) => Math.min(bottom, line.bottom) - Math.max(top, line.top) > 6)
      return [
        ...(line.size < 13 ? [`"${line.text}" has ${line.size} px`] : []),
        ...(line.text.split('…').length > 2 ? [`"${line.text}" is cut twice`] : []),
        ...covered.map(({ text }) => `"${line.text}" lies on "${text}"`),
      ]
    })
  })
}
