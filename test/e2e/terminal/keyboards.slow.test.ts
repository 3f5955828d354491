import { existsSync } from 'node:fs'
import type { Browser, CDPSession, Page } from 'playwright-core'
import { afterAll, beforeAll, describe, expect, vi } from 'vitest'
import { commandIds, isMainCommand, keysOf } from '../../../preload/contract/app-commands.ts'
import { chordsOf } from '../../../preload/contract/key-chords.ts'
import { runInSequence } from '../../support/sequence.ts'
import { testThatNeeds } from '../../support/test-that-needs.ts'
import { launchBrowser } from '../support/browser.ts'
import { startLab, type LabProcess } from '../support/lab-process.ts'
import { layouts, strokesOf, type Platform, type Stroke } from './keyboard-layouts.ts'
import { commit, compose, pressWhileComposing, typeStrokes, type ThirdLevel } from './type-strokes.ts'

const test = testThatNeeds('linux')

const soon = { timeout: 20_000, interval: 20 }
const printableAscii = Array.from({ length: 95 }, (_, index) => String.fromCharCode(32 + index))
const platforms = [
  { platform: 'macOS', navigator: 'MacIntel', mod: 'Meta', thirdLevels: ['Option'] },
  { platform: 'Windows', navigator: 'Win32', mod: 'Control', thirdLevels: ['AltGraph', 'Ctrl+Alt'] },
] as const satisfies { platform: Platform; navigator: string; mod: string; thirdLevels: ThirdLevel[] }[]

let lab: LabProcess
let browser: Browser
beforeAll(async () => {
  vi.stubEnv('SHELL', existsSync('/bin/zsh') ? '/bin/zsh' : '/bin/bash')
  // Away from the user's own key bindings.
  vi.stubEnv('ZDOTDIR', '/nonexistent')
  vi.stubEnv('VISUAL', undefined)
  // As under npm start.
  vi.stubEnv('npm_command', 'start')
  vi.stubEnv('EDITOR', 'vi')
  ;[lab, browser] = await Promise.all([startLab(['--no-open', '--spec', 'single']), launchBrowser()])
})
afterAll(async () => {
  await browser?.close()
  await lab?.stop()
})

describe.each(platforms)(
  'keyboards on $platform',
  { timeout: 120_000 },
  ({ platform, navigator, mod, thirdLevels }) => {
    const isMac = platform === 'macOS'
    const tables = Object.entries(layouts[platform]).map(([name, layout]) => ({ name, strokes: strokesOf(layout) }))
    // The second way to the third level needs only the keys that use it.
    const cases = thirdLevels.flatMap((thirdLevel, index) =>
      tables
        .map(({ name, strokes }) => ({
          name,
          thirdLevel,
          strokes: strokes.filter(({ third }) => third || index === 0),
        }))
        .filter(({ strokes }) => strokes.length > 0),
    )
    const textOf = (strokes: readonly Stroke[]) => strokes.map(({ character }) => character).join('')
    let page: Page
    let input: CDPSession
    let sent = ''
    const pane = () => page.locator('[data-session]:visible').last()
    const screen = async () => (await pane().locator('.xterm-rows').innerText()).replaceAll('\u00a0', ' ')
    const editor = () => page.locator('.cm-content')
    const search = () => page.getByRole('combobox', { name: 'Search' })
    const clearLine = async () => {
      await pane().locator('textarea').focus()
      await page.keyboard.press('Control+u')
      await expect.poll(() => sent.at(-1), soon).toBe('\x15')
      sent = ''
    }
    const composeWithEveryKey = async () => {
      await compose(input, 'にほん')
      for (const key of ['ArrowDown', 'ArrowDown', 'ArrowUp', 'Escape', 'Tab', 'Enter'])
        await pressWhileComposing(input, key)
      await commit(page, input, '日本')
    }

    runInSequence()
    beforeAll(async () => {
      page = await browser.newPage({ viewport: { width: 1280, height: 800 }, reducedMotion: 'reduce' })
      await page.addInitScript(`Object.defineProperty(Navigator.prototype, 'platform', { get: () => '${navigator}' })`)
      page.on('websocket', (socket) =>
        socket.on('framesent', ({ payload }) => {
          const frame = JSON.parse(String(payload)) as { name?: string; argument: { data: string } }
          if (frame.name === 'terminal.write') sent += frame.argument.data
        }),
      )
      await page.goto(`${lab.facts.window}#/editor`)
      input = await page.context().newCDPSession(page)
      await pane().getByText('root@controlplane').first().waitFor()
    })
    afterAll(() => page?.close())

    test.each(tables)('$name has every printable ASCII character, and the main process takes none', ({ strokes }) => {
      expect(printableAscii.filter((character) => !textOf(strokes).includes(character))).toEqual([])
      const taken = commandIds.filter(isMainCommand).flatMap((id) => keysOf(id, isMac))
      const chords = strokes.flatMap(({ character, dead, code, shift, third }) =>
        chordsOf(
          { key: dead ? 'Dead' : character, code, shift, alt: third, control: third && !isMac, meta: false },
          isMac,
        ),
      )
      expect(chords.filter((chord) => taken.includes(chord))).toEqual([])
    })

    test.each(cases)('$name with $thirdLevel types in the terminal', async ({ thirdLevel, strokes }) => {
      await clearLine()
      await typeStrokes(page, input, platform, thirdLevel, strokes)
      await expect.poll(() => sent, soon).toBe(textOf(strokes))
    })

    test('an input method has its keys in the terminal', async () => {
      await clearLine()
      await composeWithEveryKey()
      await expect.poll(() => sent, soon).toBe('日本')
      await expect.poll(screen, soon).toMatch(/# 日 ?本/)
    })

    test.each(cases)('$name with $thirdLevel types in the search box', async ({ thirdLevel, strokes }) => {
      if (!(await search().isVisible())) await page.keyboard.press(isMac ? 'Meta+k' : 'Control+Shift+k')
      await search().fill('')
      await typeStrokes(page, input, platform, thirdLevel, strokes)
      expect(await search().inputValue()).toBe(textOf(strokes))
    })

    test('an input method has its keys in the search box', async () => {
      await search().fill('')
      await compose(input, 'に')
      await pressWhileComposing(input, 'ArrowDown')
      expect(await search().getAttribute('aria-activedescendant')).toBe('palette-0')
      await composeWithEveryKey()
      expect(await search().inputValue()).toBe('日本')
      await page.keyboard.press('Escape')
      await search().waitFor({ state: 'detached' })
    })

    const clearEditor = async () => {
      if (!(await editor().isVisible()))
        await page
          .getByRole('button', { name: /New manifest/ })
          .first()
          .click()
      await editor().focus()
      await page.keyboard.press(`${mod}+a`)
      await page.keyboard.insertText('# ')
      await expect.poll(() => editor().textContent(), soon).toBe('# ')
    }

    test.each(cases)('$name with $thirdLevel types in the editor', async ({ thirdLevel, strokes }) => {
      await clearEditor()
      await typeStrokes(page, input, platform, thirdLevel, strokes)
      await expect.poll(() => editor().textContent(), soon).toBe(`# ${textOf(strokes)}`)
    })

    test('an input method has its keys in the editor', async () => {
      await clearEditor()
      await composeWithEveryKey()
      await expect.poll(() => editor().locator('.cm-line').allTextContents(), soon).toEqual(['# 日本'])
    })

    if (!isMac) return

    test('Option is Meta only by the setting', async () => {
      const optionL = strokesOf(layouts.macOS.German!).filter(({ character }) => character === '@')
      for (const [choice, expected] of [
        ['Meta in the terminal', '\x1bl'],
        ['Types characters', '@'],
      ] as const) {
        await page.evaluate("location.hash = '#/settings'")
        await page.getByLabel('Option key').selectOption({ label: choice })
        await page.evaluate("location.hash = '#/editor'")
        await clearLine()
        await typeStrokes(page, input, platform, 'Option', optionL)
        await expect.poll(() => sent, soon).toBe(expected)
      }
    })

    test.each(['a node', 'this computer'])('Option moves and deletes by words on %s', async (place) => {
      if (place === 'this computer') {
        await page.getByRole('button', { name: 'New shell on this computer' }).click()
        await expect.poll(screen, soon).toContain('[this computer]')
      }
      await clearLine()
      await page.keyboard.insertText('echo one two three four')
      for (const key of ['Backspace', 'ArrowLeft', 'ArrowLeft', 'Delete']) await page.keyboard.press(`Alt+${key}`)
      await page.keyboard.insertText('2')
      for (const key of ['Control+a', 'Alt+ArrowRight', 'Alt+ArrowRight', 'Alt+Backspace'])
        await page.keyboard.press(key)
      await page.keyboard.insertText('1 ')
      await page.keyboard.press('Enter')
      await expect.poll(screen, soon).toMatch(/^1 2 three *$/m)
      await page.keyboard.press('Alt+ArrowUp')
      await page.keyboard.press('Enter')
      await expect.poll(async () => (await screen()).match(/^1 2 three *$/gm)?.length, soon).toBe(2)
      if (place === 'this computer') await page.keyboard.press('Control+d')
    })
  },
)
