import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import type { Locator, Page } from 'playwright-core'
import { expect } from 'vitest'
import type { Bridge } from '../../../preload/contract/bridge.ts'
import { until } from '../../support/until.ts'
import { normaliser } from '../../transcripts/support/normalise.ts'
import { typeCommand } from '../lessons/typed-commands.ts'
import { root } from '../support/lab-process.ts'
import type { ContactSheet } from './contact-sheet.ts'
import { rawMarks } from './raw-marks.ts'
import { screenText } from './screen-text.ts'
import { drawingOf } from './visible-words.ts'

/** The lab time from one action to the next. */
const beatMs = 30_000
/**
 * How long a screen must stay the same. One that differs from its transcript may only be late, and gets longer. The
 * first such screen decides the test, so it gets as long as a busy machine can take.
 */
const steadyMs = { known: 400, new: 4_000, firstNew: 30_000 }
const crawlSpeed = 0.01
const limitMs = 120_000

/** Each screen as its transcript has it: normalised, and without the parts that have not changed since the last one. */
function screensOf(text: string): string[] {
  const part = /^(\S.*):\n(?: {2}.*\n)+/gm
  const screens = normaliser()(text).split(/^(?=== )/m)
  return screens.map((screen, index) => {
    const earlier: readonly string[] = screens[index - 1]?.match(part) ?? []
    return screen.replace(part, (whole, name) => (earlier.includes(whole) ? `${name}: as before\n` : whole))
  })
}

export interface ReaderOptions {
  readonly sheet?: ContactSheet | undefined
  /** `--update` leaves the transcripts alone. */
  readonly isReadOnly?: boolean
}

/**
 * Reads screens into one transcript. The lab's clock stands still between actions, so a slow machine sees the same lab
 * times as a fast one.
 */
export class Reader {
  readonly #page: Page
  readonly #bridge: Bridge
  readonly #sheet: ContactSheet | undefined
  readonly #isReadOnly: boolean
  readonly #name: string
  readonly #file: string
  readonly #stored: string
  readonly #rawMarks: string[] = []
  #text = ''
  #time = 0

  constructor(name: string, page: Page, bridge: Bridge, { sheet, isReadOnly = false }: ReaderOptions) {
    this.#page = page
    this.#bridge = bridge
    this.#sheet = sheet
    this.#isReadOnly = isReadOnly
    this.#name = name
    this.#file = join(root, 'test/transcripts/screens', `${name}.txt`)
    this.#stored = existsSync(this.#file) ? readFileSync(this.#file, 'utf8') : ''
  }

  /** Stops the clock. Beats count from now. */
  async takeClock(): Promise<void> {
    const { now } = await this.#bridge.call('time.pause', null)
    this.#time = now
  }

  /** Goes to the next beat. A page's setup may have started the clock. */
  async advance(): Promise<void> {
    const { now } = await this.#bridge.call('time.pause', null)
    do this.#time += beatMs
    while (this.#time < now)
    await this.#bridge.call('time.skipTo', { at: this.#time })
  }

  /** Runs the open step's check, for which the window waits while the clock is paused. */
  async check(): Promise<void> {
    let isDone = false
    const check = this.#bridge.call('lesson.check', { live: true }).finally(() => (isDone = true))
    await until('the check ends', limitMs, async () => {
      if (!isDone) await this.#bridge.call('time.step', { durationMs: 100 })
      return isDone
    })
    await check
  }

  /** Clicks a command of the page, and lets a beat pass. */
  async run(button: Locator): Promise<string> {
    const command = (await button.locator('code').innerText()).trim()
    await this.#enter(command, () => button.click())
    return command
  }

  /** Types a command, and lets a beat pass. */
  type(command: string): Promise<void> {
    return this.#enter(command, () => typeCommand(this.#page, command))
  }

  async #enter(command: string, send: () => Promise<void>): Promise<void> {
    const screen = (): Promise<string> => this.#page.locator('.xterm-rows').innerText()
    const before = await screen()
    // With a paused clock, the terminal would say that the write waits.
    await this.#bridge.call('time.setSpeed', { speed: crawlSpeed })
    await this.#bridge.call('time.resume', null)
    await send()
    await until(`the terminal shows ${command}`, limitMs, async () => (await screen()) !== before)
    await this.#bridge.call('time.skipTo', { at: (this.#time += beatMs) })
    await this.#bridge.call('time.pause', null)
    await this.#bridge.call('time.setSpeed', { speed: 1 })
    await until(`${command} ends`, limitMs, async () => (await screen()).trimEnd().endsWith('#'))
  }

  /** Adds the screen, once it has settled. `prepare` runs before each look at it. */
  async read(title: string, prepare?: () => Promise<void>): Promise<void> {
    await this.#page.mouse.move(0, 0)
    const newMs = this.#stored.startsWith(screensOf(this.#text).join('')) ? steadyMs.firstNew : steadyMs.new
    let [drawing, section, since] = ['', '', 0]
    const hasSettled = async (): Promise<boolean> => {
      await sleep(steadyMs.known)
      await prepare?.()
      await this.#dismissConsequence()
      // Reading the words is costly, and would slow the page that it waits for.
      const drawn = await drawingOf(this.#page)
      const next = drawn === drawing ? section : `== ${title}\n${await screenText(this.#page)}\n`
      drawing = drawn
      if (next !== section) [section, since] = [next, performance.now()]
      const isKnown = this.#stored.includes(screensOf(this.#text + section).at(-1)!)
      return performance.now() - since >= (isKnown ? steadyMs.known : newMs)
    }
    await until(() => `the screen settles:\n${section}`, limitMs, hasSettled, 1)
    this.#text += section
    for (const text of await rawMarks(this.#page)) this.#rawMarks.push(`${title}: ${text}`)
    await this.#sheet?.add(this.#page, `${this.#name}: ${title}`)
  }

  /**
   * The line on a command's consequence goes with the first command after it has appeared. The window looks for problems
   * in real time, so that may be the reader's next command or a later one.
   */
  #dismissConsequence(): Promise<void> {
    return this.#page.evaluate(() =>
      document.querySelector<HTMLElement>('.consequence [aria-label="Dismiss the hint"]')?.click(),
    )
  }

  async compare(): Promise<void> {
    const text = screensOf(this.#text).join('')
    if (this.#isReadOnly) expect(text).toBe(this.#stored)
    else await expect(text).toMatchFileSnapshot(this.#file)
    expect(this.#rawMarks, 'texts with a raw backtick').toEqual([])
  }
}
