import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { axeViolations } from '../support/accessibility.ts'
import { hasDesktop, launchApp, type DesktopApp } from '../support/desktop-app.ts'
import { chooseInMenu, soon, terminalOf } from './window-controls.ts'

describe.runIf(hasDesktop)('keys and menus in the desktop app', () => {
  let app: DesktopApp
  let terminal: ReturnType<typeof terminalOf>
  const palette = () => app.page.getByRole('dialog', { name: 'Command palette' })
  const windowState = async () => app.display.run('xprop', '-id', (await app.window()).id, '_NET_WM_STATE')
  const hasMenuBar = () => app.evaluate(({ BrowserWindow }) => BrowserWindow.getAllWindows()[0]!.isMenuBarVisible())
  const isNativeItemEnabled = (id: string) =>
    app.evaluate(({ Menu }, id) => Menu.getApplicationMenu()!.getMenuItemById(id)!.enabled, id)

  async function controlClick({ x, y }: { x: number; y: number }): Promise<void> {
    await app.page.keyboard.down('Control')
    await app.page.mouse.click(x, y)
    await app.page.keyboard.up('Control')
  }

  beforeAll(async () => {
    app = await launchApp(['--spec', 'single'])
    terminal = terminalOf(app)
    await app.page.getByRole('button', { name: 'Explore freely' }).click()
    await terminal.shows('root@controlplane')
  })
  afterAll(() => app?.stop())

  test('F11 enters and leaves full screen from the terminal, and no menu bar appears', async () => {
    await terminal.focus()
    await app.press('F11')
    await expect.poll(windowState, soon).toContain('FULLSCREEN')
    await app.press('F11')
    await expect.poll(windowState, soon).not.toContain('FULLSCREEN')
    expect(await hasMenuBar()).toBe(false)
  })

  test('a tap on Alt swallows no text, and the shell keeps its keys', async () => {
    await terminal.focus()
    await app.press('alt')
    await app.type('echo kept$((6*7)) wrong')
    await app.press('ctrl+w', 'ctrl+a', 'alt+f', 'ctrl+k', 'ctrl+y', 'Return')
    await terminal.shows(/^kept42$/m)
  })

  test('Ctrl+V at the prompt names the key that pastes, and that key pastes once', async () => {
    await app.writeClipboard('echo pasted$((6*7))')
    await app.press('ctrl+v')
    await app.page.getByText('To paste, press Ctrl+Shift+V').waitFor()
    await app.press('x', 'ctrl+u', 'ctrl+shift+v')
    await terminal.shows('echo pasted')
    await app.press('Return')
    await terminal.shows(/^pasted42$/m)
  })

  test('in a Russian layout, the terminal copies and opens the palette', async ({ onTestFinished }) => {
    await app.display.run('setxkbmap', 'ru')
    onTestFinished(async () => void (await app.display.run('setxkbmap', 'us')))
    await chooseInMenu(app, 'edit.selectAll', (key) => app.page.keyboard.press(key))
    // X11's codes of the keys that type C and K on a US keyboard.
    await app.press('ctrl+shift+54')
    await expect.poll(() => app.readClipboard(), soon).toContain('pasted42')
    await app.press('ctrl+shift+45')
    await palette().waitFor()
    await app.press('Escape')
    await palette().waitFor({ state: 'detached' })
  })

  test('F1 opens the manual from the prompt, and belongs to a program that has the screen', async () => {
    await terminal.focus()
    await app.type('clear; vim\n')
    await terminal.shows(/^~$/m)
    await app.press('F1', 'Escape')
    await app.type(':qa!\n')
    await terminal.shows('root@controlplane')
    expect(app.page.url()).not.toContain('#/manual')
    await app.press('F1')
    await app.page.getByRole('heading', { name: 'Manual', level: 1 }).waitFor()
  })

  test('in the palette, Down moves by one, and Enter runs one entry', async () => {
    await app.press('ctrl+shift+k')
    await palette().getByRole('option').nth(3).waitFor()
    await app.press('Down')
    await palette().locator('#palette-1[aria-selected=true]').waitFor()
    await app.type('dark')
    await palette().getByRole('option', { name: 'gone dark' }).waitFor()
    await app.press('Return')
    await app.page.locator('html[data-theme=dark]').waitFor()
    await expect.poll(() => app.evaluate(({ nativeTheme }) => nativeTheme.themeSource), soon).toBe('dark')
    expect(await app.page.getByRole('button', { name: 'Leave the lesson' }).count()).toBe(0)
  })

  test('a command that cannot run is disabled in the palette and in both menus', async () => {
    await app.press('ctrl+shift+k')
    await palette().waitFor()
    await app.type('dark theme')
    await palette().getByRole('option', { name: 'Dark theme', disabled: true, selected: true }).waitFor()
    await app.press('Return', 'Escape')
    await app.page.getByRole('button', { name: 'Menu' }).click()
    await app.page.getByRole('menuitem', { name: 'View' }).click()
    await app.page.getByRole('menuitem', { name: 'Dark theme', disabled: true }).waitFor()
    expect(await axeViolations(app.page, '[role=menu]')).toEqual([])
    await app.press('Escape')
    await app.page.getByRole('menu').first().waitFor({ state: 'detached' })
    expect([await isNativeItemEnabled('view.dark'), await isNativeItemEnabled('view.light')]).toEqual([false, true])
  })

  test("Undo, Redo, Cut and Paste of the Edit menu act on the YAML editor's text", async () => {
    await app.page.evaluate('location.hash = "#/editor"')
    await app.page.getByRole('button', { name: 'nginx-pod.yaml' }).click()
    const editor = app.page.locator('.cm-content')
    const text = () => editor.innerText()
    await editor.click()
    await app.page.keyboard.insertText('#mine')
    await chooseInMenu(app, 'edit.undo')
    await expect.poll(text, soon).not.toContain('#mine')
    await chooseInMenu(app, 'edit.redo')
    await expect.poll(text, soon).toContain('#mine')
    await chooseInMenu(app, 'edit.selectAll')
    await chooseInMenu(app, 'edit.cut')
    await expect.poll(() => app.readClipboard(), soon).toMatch(/kind: Pod/)
    await expect.poll(text, soon).not.toContain('kind: Pod')
    await chooseInMenu(app, 'edit.paste')
    await expect.poll(async () => (await text()).match(/kind: Pod/g), soon).toHaveLength(1)
  })

  test('the Editor takes the keyboard for a file, unless the user has moved to the terminal while it loaded', async () => {
    const editor = app.page.locator('.cm-content')
    const hasKeyboard = () => editor.evaluate((element) => element === document.activeElement)
    await app.page.evaluate('location.hash = "#/map"')
    await editor.waitFor({ state: 'detached' })
    let release = (): void => {}
    const released = new Promise<void>((resolve) => (release = resolve))
    let isHeld = false
    await app.page.route(/\/Editor-[^/]*\.js$/, async (route) => {
      isHeld = true
      await released
      await route.continue()
    })
    // After a reload, the Editor's code has to load again.
    await app.page.reload({ waitUntil: 'commit' })
    await terminal.shows('root@controlplane')
    await app.page.evaluate('location.hash = "#/editor/file/nginx-pod.yaml"')
    await expect.poll(() => isHeld, soon).toBe(true)
    await app.page.locator('.xterm:visible').click()
    await app.type('clear; echo $((40')
    release()
    await editor.waitFor()
    await app.type('+2))\n')
    await terminal.shows(/^42$/m)
    expect(await hasKeyboard()).toBe(false)
    await app.page.unrouteAll()

    // The palette returns the focus to the terminal, which is no move of the user's.
    await app.page.evaluate('location.hash = "#/map"')
    await editor.waitFor({ state: 'detached' })
    await terminal.focus()
    await app.press('ctrl+shift+k')
    await palette().waitFor()
    await app.type('Editor')
    await palette()
      .getByRole('option', { name: /Editor/, selected: true })
      .waitFor()
    // The entry opens the Editor's list. This makes it open a file, with no key in between.
    await app.page.evaluate(
      'void addEventListener("hashchange", () => (location.hash = "#/editor/file/nginx-pod.yaml"), { once: true })',
    )
    await app.press('Return')
    await expect.poll(hasKeyboard, soon).toBe(true)

    // A button that disappears with its view passes the focus on too.
    await app.page.evaluate('location.hash = "#/objects/pods"')
    await app.page
      .locator('main')
      .getByRole('button', { name: /^Create/ })
      .first()
      .click()
    await expect.poll(hasKeyboard, soon).toBe(true)
  })

  test('a click on an earlier command only focuses the terminal, and Ctrl+click opens its story', async () => {
    await terminal.focus()
    await app.type('clear\nkubectl create configmap first\n')
    await terminal.shows('configmap/first created')
    await app.type('kubectl create configmap second\n')
    await terminal.shows('configmap/second created')
    await app.page.evaluate('location.hash = "#/objects/pods"; document.activeElement.blur()')
    const row = app.page.locator('.xterm-rows > div', { hasText: 'kubectl create configmap first' })
    async function pointAtCommand(): Promise<{ x: number; y: number }> {
      const { x, y } = (await row.boundingBox())!
      await app.page.mouse.move(x + 300, y + 6)
      await app.page.mouse.move(x + 250, y + 6, { steps: 3 })
      await app.page.locator('.xterm[title^="Ctrl+click"]').waitFor()
      return { x: x + 250, y: y + 6 }
    }
    const { x, y } = await pointAtCommand()
    await app.page.mouse.click(x, y)
    await app.type('echo $((50+3))\n')
    await terminal.shows(/^53$/m)
    expect(app.page.url()).toContain('#/objects/pods')

    await app.page
      .locator('[data-session]:visible')
      .last()
      .click({ position: { x: 1, y: 20 } })
    expect(await app.page.evaluate('document.activeElement.matches(".xterm textarea")')).toBe(true)

    await controlClick(await pointAtCommand())
    await app.page.locator('main').getByTitle('kubectl create configmap first').waitFor()
  })

  test("a hyperlink in the terminal shows its address, and Ctrl+click opens it in the user's browser", async () => {
    await app.evaluate(({ app, shell }) => {
      shell.openExternal = (url) =>
        Promise.resolve(void Object.assign(app, { opened: [...((Reflect.get(app, 'opened') as string[]) ?? []), url] }))
    })
    await terminal.focus()
    await app.type(String.raw`clear; printf '\033]8;;https://example.test/a\033\\%s\033]8;;\033\\\n' "the link"` + '\n')
    await terminal.shows(/^the link$/m)
    const { x, y } = (await app.page.locator('.xterm-rows > div').first().boundingBox())!
    await app.page.mouse.move(x + 20, y + 6, { steps: 3 })
    await app.page.locator('.xterm[title$=" https://example.test/a"]').waitFor()
    await app.page.mouse.click(x + 20, y + 6)
    await controlClick({ x: x + 40, y: y + 6 })
    const opened = () => app.evaluate(({ app }) => Reflect.get(app, 'opened') as unknown)
    await expect.poll(opened, soon).toEqual(['https://example.test/a'])
  })

  test('Copy diagnostics fills the clipboard, and the log has no error of the window', async () => {
    await chooseInMenu(app, 'help.diagnostics')
    await expect.poll(() => app.readClipboard(), soon).toContain(': ready https://')
    expect(app.log()).not.toContain('Window:')
  })
})
