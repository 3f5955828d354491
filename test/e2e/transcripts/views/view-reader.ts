import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Page } from 'playwright-core'
import { expect } from 'vitest'
import { until } from '../../../support/until.ts'
import { root } from '../../support/lab-process.ts'
import { rawMarks } from '../raw-marks.ts'
import { allWords, type Look } from './all-words.ts'
import { mapShapes } from './map-shapes.ts'
import { quietFor } from './quiet-page.ts'
import { viewText } from './view-text.ts'

const ignored = [
  // Other transcripts have the terminal's output.
  '.xterm',
  '.cm-gutters',
  // These follow every command.
  '[aria-label="Copy the command"], [aria-label="Type the command into the terminal"]',
].join(', ')
const limitMs = 60_000
/** How long a part must stay the same. One that differs from its transcript may only be late, and gets longer. */
const quietMs = { first: 50, new: 200, changed: 3_000 }
/** After this many differences the run has failed or is an update, and waiting longer would only slow it. */
let patience = 10

function without(lines: readonly string[], others: readonly string[]): string[] {
  const rest = [...lines]
  for (const line of others) if (rest.includes(line)) rest.splice(rest.indexOf(line), 1)
  return rest
}

function changes(before: readonly string[], lines: readonly string[]): string[] {
  return [...without(lines, before), `[in place of ${without(before, lines).length} lines]`]
}

/** Reads parts of the window into one transcript. Each part is normalised by itself. */
export class ViewReader {
  readonly #page: Page
  readonly #file: string
  readonly #stored: readonly string[]
  readonly #rawMarks: string[] = []
  #text = ''
  #last: readonly string[] = []

  constructor(name: string, page: Page) {
    this.#page = page
    this.#file = join(root, 'test/transcripts/screens/views', `${name}.txt`)
    this.#stored = existsSync(this.#file) ? readFileSync(this.#file, 'utf8').split(/^(?=== )/m) : []
  }

  read(title: string, selector: string): Promise<void> {
    return this.#add(title, () => allWords(this.#page, selector, ignored))
  }

  /** Writes only how the part differs from the last one that was read. */
  readChange(title: string, selector: string): Promise<void> {
    return this.#add(title, () => allWords(this.#page, selector, ignored), this.#last)
  }

  readMapShapes(title: string): Promise<void> {
    return this.#add(title, () => mapShapes(this.#page))
  }

  async #add(title: string, look: () => Promise<Look>, before?: readonly string[]): Promise<void> {
    const heading = `== ${title}\n`
    const stored = this.#stored.find((section) => section.startsWith(heading))
    const enoughMs = stored && patience > 0 ? quietMs.changed : quietMs.new
    let [section, waitMs] = ['', 0]
    const hasSettled = async (): Promise<boolean> => {
      await quietFor(this.#page, waitMs)
      const { lines, isBusy } = await look()
      const next = `${heading}${viewText(title, before ? changes(before, lines) : lines)}\n\n`
      const isSettled = !isBusy && (next === stored || (next === section && waitMs >= enoughMs))
      waitMs = Math.min(
        stored ? Math.max(quietMs.first, next === section && !isBusy ? 4 * waitMs : 0) : enoughMs,
        enoughMs,
      )
      section = next
      this.#last = lines
      return isSettled
    }
    await until(() => `this settles:\n${section}`, limitMs, hasSettled, 1)
    if (stored && section !== stored) patience--
    this.#text += section
    for (const text of await rawMarks(this.#page)) this.#rawMarks.push(`${title}: ${text}`)
  }

  async compare(): Promise<void> {
    await expect(this.#text).toMatchFileSnapshot(this.#file)
    expect(this.#rawMarks, 'texts with a raw backtick').toEqual([])
  }
}
