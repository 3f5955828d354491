import { mkdirSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Page } from 'playwright-core'

const themes = ['light', 'dark'] as const

const escaped = (text: string): string => text.replace(/[&<>"]/g, (character) => `&#${character.charCodeAt(0)};`)

/** A page of screenshots, `index.html` in its folder, with each screen in both themes. */
export class ContactSheet {
  readonly #folder: string
  readonly #figures: string[] = []

  constructor(folder: string) {
    this.#folder = folder
    rmSync(folder, { recursive: true, force: true })
    mkdirSync(folder, { recursive: true })
  }

  async add(page: Page, title: string): Promise<void> {
    const images: string[] = []
    for (const theme of themes) {
      const file = `${String(this.#figures.length + 1).padStart(3, '0')}-${theme}.png`
      await page.emulateMedia({ colorScheme: theme })
      await page.locator(`html[data-theme=${theme}]`).waitFor()
      await page.screenshot({ path: join(this.#folder, file), animations: 'disabled' })
      images.push(`<a href="${file}"><img src="${file}" alt="${theme}" loading="lazy"></a>`)
    }
    this.#figures.push(`<figure><figcaption>${escaped(title)}</figcaption>${images.join('')}</figure>`)
    const style =
      'body { font: 15px sans-serif } figure { margin: 0 0 16px } img { width: calc(50% - 4px); margin: 2px }'
    writeFileSync(
      join(this.#folder, 'index.html'),
      `<!doctype html><meta charset="utf-8"><title>Screens</title><style>${style}</style>\n${this.#figures.join('\n')}\n`,
    )
  }
}
