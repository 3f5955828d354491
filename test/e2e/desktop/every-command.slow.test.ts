import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { appCommands, commandIds, keysOf, menus, type CommandId } from '../../../preload/contract/app-commands.ts'
import { chordParts, passesTerminal } from '../../../preload/contract/key-chords.ts'
import { hasDesktop, launchApp, type DesktopApp } from '../support/desktop-app.ts'
import { chooseInMenu, soon, terminalOf } from './window-controls.ts'

const xNames: Record<string, string> = {
  mod: 'ctrl',
  Enter: 'Return',
  ' ': 'space',
  '.': 'period',
  ',': 'comma',
  '>': 'greater',
  '-': 'minus',
  '+': 'plus',
  '`': 'grave',
  '[': 'bracketleft',
  '?': 'question',
  '/': 'slash',
}
const xKeys = (keys: string) =>
  keys.split(' then ').map((chord) =>
    chordParts(chord)
      .map((part) => xNames[part] ?? part.replace('Arrow', ''))
      .join('+'),
  )
const menuIds = Object.values(menus).flat(2)
// The main process takes its commands' keys itself; the other desktop tests press those.
const pageKeys = commandIds
  .filter((id) => !appCommands[id].inMain && !id.startsWith('exam.'))
  .flatMap((id) => keysOf(id, false).map((keys) => [id, keys] as const))
  .filter(([id, keys]) => !appCommands[id].builtInKeys?.includes(keys))

/** Each command is replaced by one that records its run, so that all are enabled and none ends the app. */
describe.runIf(hasDesktop)('every command of the table acts exactly once', () => {
  let app: DesktopApp
  const runs = () => app.page.evaluate<string[]>('runs')

  /** A second run would come before the marker, which takes the same way from the keyboard. */
  async function expectOneRun(id: CommandId) {
    await expect.poll(runs, { ...soon, interval: 10 }).toContain(id)
    await app.press('F9')
    await expect.poll(runs, { ...soon, interval: 10 }).toContain('marker')
    expect(await app.page.evaluate('runs.splice(0)')).toEqual([id, 'marker'])
  }
  const focusMain = () => app.page.locator('main').focus()

  beforeAll(async () => {
    app = await launchApp(['--spec', 'single'])
    await app.page.getByRole('button', { name: 'Explore freely' }).click()
    await terminalOf(app).shows('root@controlplane')
    await app.page.evaluate(`{
      window.runs = []
      addEventListener('keydown', (event) => event.key === 'F9' && (runs.push('marker'), event.stopPropagation()), true)
      const stores = document.querySelector('#app').__vue_app__.config.globalProperties.$pinia
      const store = stores._s.get('app-commands')
      const ids = ${JSON.stringify(commandIds.filter((id) => !id.startsWith('exam.')))}
      store.provide(Object.fromEntries(ids.map((id) => [id, { when: () => id !== window.real, run: () => runs.push(id) }])))
    }`)
  })
  afterAll(() => app?.stop())

  test.each(commandIds.filter((id) => appCommands[id].inPalette !== false))('%s in the palette', async (id) => {
    await app.page.evaluate('window.real = "view.palette"')
    await app.press('ctrl+shift+k')
    await app.page.getByRole('combobox', { name: 'Search' }).fill(appCommands[id].title)
    const names = await app.page.locator('#palette-list [role=option] > span:first-of-type').allInnerTexts()
    expect(names[0]).toBe(appCommands[id].title)
    await app.press('Return')
    await expectOneRun(id)
  })

  test.each(menuIds)("%s in the window's menu", async (id) => {
    await app.page.evaluate('window.real = "view.menu"')
    await chooseInMenu(app, id)
    await expectOneRun(id)
  })

  const passedOn = menuIds.filter((id) => !appCommands[id].inMain && !/^edit\.(?!undo|redo)/.test(id))
  test.each(passedOn)('%s in the native menu', async (id) => {
    await app.evaluate(({ Menu }, id) => void Menu.getApplicationMenu()!.getMenuItemById(id)!.click(), id)
    await expectOneRun(id)
  })

  test.each(pageKeys)('%s by the key "%s"', async (id, keys) => {
    await app.page.evaluate('window.real = ""')
    // Tab turns the single keys on.
    await focusMain()
    await app.press('Tab')
    await focusMain()
    await app.press(...xKeys(keys))
    await expectOneRun(id)
    if (!passesTerminal(keys, false)) return
    await terminalOf(app).focus()
    await app.press(...xKeys(keys))
    await expectOneRun(id)
  })
})
