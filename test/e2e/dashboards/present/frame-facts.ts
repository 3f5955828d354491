import type { Page } from 'playwright-core'

export interface FrameFacts {
  /** The title line and the lines of the sentence. */
  readonly lines: number
  /** The buttons above the picture, also those of the title line, without tabs, the switch, “Try it” and the list of work. */
  readonly buttons: number
  /** How often one of `commands` stands outside the terminal. */
  readonly mentions: number
  /** The px by which the picture is too large for its place. */
  readonly overflow: number
  /** The parts of the picture that are drawn in gold. */
  readonly goldParts: number
}

/** Measures what stands around a dashboard's picture. */
export const frameFacts = (page: Page, commands: readonly string[]): Promise<FrameFacts> =>
  page.evaluate((titles) => {
    const room = document.querySelector('main figure .room')!
    const linesOf = (selector: string): number => {
      const element = document.querySelector(selector)!
      return Math.round(element.clientHeight / parseFloat(getComputedStyle(element).lineHeight))
    }
    const text = [...document.querySelectorAll<HTMLElement>('main, .captions, aside')].map(({ innerText }) => innerText)
    const probe = document.body.appendChild(document.createElement('i'))
    probe.style.color = 'var(--accent)'
    const gold = getComputedStyle(probe).color
    probe.remove()
    const buttons = document.querySelectorAll('main :is(.top, figcaption) button:not([role=tab], .now-switch *)')
    const nameOf = (button: Element): string => button.getAttribute('aria-label') ?? button.textContent.trim()
    return {
      lines: linesOf('main .purpose') + linesOf('main figcaption p'),
      buttons: [...buttons].filter((button) => !/^Try it$|: list all work$/.test(nameOf(button))).length,
      mentions: Math.max(0, ...titles.map((title) => text.join('\n').split(title).length - 1)),
      overflow: Math.max(room.scrollHeight - room.clientHeight, room.scrollWidth - room.clientWidth),
      goldParts: [...room.querySelectorAll('*')].filter((part) => {
        const { borderTopColor, borderTopWidth, stroke, backgroundColor } = getComputedStyle(part)
        return stroke === gold || backgroundColor === gold || (borderTopColor === gold && borderTopWidth !== '0px')
      }).length,
    }
  }, commands)
