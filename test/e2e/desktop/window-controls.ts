import { expect, vi } from 'vitest'
import { appCommands, menus, type CommandId } from '../../../preload/contract/app-commands.ts'
import type { DesktopApp } from '../support/desktop-app.ts'

export const soon = { timeout: 30_000, interval: 100 }

export interface VisibleTerminal {
  shows(text: string | RegExp): Promise<void>
  focus(): Promise<void>
}

export function terminalOf(app: DesktopApp): VisibleTerminal {
  const pane = () => app.page.locator('[data-session]:visible').last()
  const text = async (): Promise<string> =>
    (await pane().locator('.xterm-rows').innerText()).replaceAll('\u00a0', ' ').replace(/ +$/gm, '')
  return {
    shows: (expected) => vi.waitFor(async () => expect(await text()).toMatch(expected), soon),
    focus: () => pane().locator('textarea').focus(),
  }
}

type Press = (key: 'Control+Shift+M' | 'ArrowDown' | 'ArrowRight' | 'Enter') => Promise<void>

const xKeys = { 'Control+Shift+M': 'ctrl+shift+m', ArrowDown: 'Down', ArrowRight: 'Right', Enter: 'Return' }

/** Opens the window's menu, and walks to a command with the arrow keys. By default the keys are real. */
export async function chooseInMenu(
  app: DesktopApp,
  id: CommandId,
  press: Press = (key) => app.press(xKeys[key]),
): Promise<void> {
  const focused = (): Promise<string> =>
    app.page.evaluate(() => {
      const element = document.activeElement!
      const name = [...element.childNodes].filter((node) => node instanceof Text).map((node) => node.data)
      return element.role === 'menuitem' ? name.join('').trim() : (element.role ?? '')
    })
  const move = async (key: Parameters<Press>[0]): Promise<void> => {
    const before = await focused()
    await press(key)
    await expect.poll(focused, { ...soon, interval: 10 }).not.toBe(before)
  }
  const walkTo = async (name: string): Promise<void> => {
    for (let steps = 0; (await focused()) !== name; steps++) {
      if (steps > 20) throw new Error(`The menu has no enabled item "${name}"`)
      await move('ArrowDown')
    }
  }
  await move('Control+Shift+M')
  await walkTo(Object.keys(menus).find((title) => menus[title]!.flat().includes(id))!)
  await move('ArrowRight')
  await walkTo(appCommands[id].title)
  await press('Enter')
  await app.page.getByRole('menu').first().waitFor({ state: 'detached' })
}
