import type { Page } from 'playwright-core'

/** Describes each panel of the window that is collapsed, cut off, too wide, off the screen or on top of another. */
export function layoutFaults(page: Page): Promise<string[]> {
  return page.evaluate(() => {
    const faults: string[] = []
    const nameOf = (element: Element) =>
      `${element.closest('[aria-label]')?.getAttribute('aria-label')} ${element.localName}.${element.classList[0] ?? ''}`
    const shown = (selector: string) =>
      [...document.querySelectorAll(selector)].filter((each) => each.checkVisibility())

    for (const part of shown('.window > *, .below > *, .window > header > *')) {
      const { right, bottom } = part.getBoundingClientRect()
      if (right > innerWidth + 1 || bottom > innerHeight + 1) faults.push(`${nameOf(part)} is off the screen`)
    }
    for (const element of shown('.window :is(div, section, nav, ul, header, footer):not(.visually-hidden)')) {
      // These lay themselves out, and clip on purpose.
      if (element.closest('.xterm, .cm-editor, .ground')) continue
      const { overflowX, overflowY, textOverflow } = getComputedStyle(element)
      const { clientWidth, clientHeight, scrollWidth, scrollHeight } = element
      // A splitter's grip reaches 3 px past its panel.
      const isTooWide = scrollWidth > clientWidth + 3 && textOverflow !== 'ellipsis'
      const isTooTall = scrollHeight > clientHeight + 2 && overflowY !== 'visible'
      const size = `${clientWidth}×${clientHeight} for ${scrollWidth}×${scrollHeight}`
      if (isTooTall && clientHeight < 40) faults.push(`${nameOf(element)} is collapsed: ${size}`)
      else if ((isTooTall && overflowY === 'hidden') || (isTooWide && overflowX === 'hidden'))
        faults.push(`${nameOf(element)} is cut off: ${size}`)
      else if (
        isTooWide &&
        element.matches(
          '.dashboard > *, .window > header, .captions > *, .panel-part, .panel-part > *, .terminal .tabs, .lesson > *',
        )
      )
        faults.push(`${nameOf(element)} overflows: ${size}`)
    }
    const panels = shown('main section.panel')
    for (const [index, panel] of panels.entries()) {
      const a = panel.getBoundingClientRect()
      for (const other of panels.slice(index + 1)) {
        const b = other.getBoundingClientRect()
        const overlap = Math.min(a.right - b.left, b.right - a.left, a.bottom - b.top, b.bottom - a.top)
        if (overlap > 1 && !panel.contains(other)) faults.push(`${nameOf(panel)} overlaps ${nameOf(other)}`)
      }
    }
    return faults
  })
}
