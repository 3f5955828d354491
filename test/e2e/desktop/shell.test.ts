import { once } from 'node:events'
import { existsSync, mkdirSync, readdirSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { hasDesktop, launchApp, type DesktopApp } from '../support/desktop-app.ts'
import { chooseInMenu } from './window-controls.ts'
import { openView } from '../support/frame.ts'

describe.runIf(hasDesktop)('the desktop app', () => {
  let app: DesktopApp
  let home: string
  const log = () => app.log()
  const saved = (name: string): unknown =>
    existsSync(join(home, name)) ? JSON.parse(readFileSync(join(home, name), 'utf8')) : `no ${name}`
  const soon = { timeout: 30_000 }
  const terminal = () => app.page.locator('.xterm').first()
  const terminalShows = (text: string) => expect.poll(() => terminal().innerText(), soon).toContain(text)
  const nodesReady = () => app.page.getByText('3/3').first().waitFor()
  const isMinimized = () => app.evaluate(({ BrowserWindow }) => BrowserWindow.getAllWindows()[0]!.isMinimized())

  beforeAll(async () => {
    // The variables would take precedence over the system's proxy.
    const env = { HTTP_PROXY: '', http_proxy: '' }
    app = await launchApp(['--lab', 'small', '--nodes', '2', '--mirror', 'files.test=http://mirror.invalid'], { env })
    home = app.home
  })
  afterAll(() => app?.stop())

  test('opens the lab that its flags describe, and logs it', async () => {
    await nodesReady()
    await expect.poll(log, { timeout: 30_000 }).toContain('Lab small: ready https://127.0.0.1:')
    expect(app.output()).toBe('')
  })

  test('runs "rehearse" beside the open window, with its exit code', async () => {
    expect(await app.runAgain(['rehearse', join(home, 'none.yaml')])).toMatchObject({
      code: 3,
      stderr: expect.stringContaining('none.yaml: no such file or folder'),
    })
  })

  test("the page has the preload's port and no Node APIs", async () => {
    expect(await app.page.evaluate('Object.keys(orrery).sort()')).toEqual(['onFrame', 'onState', 'pathOf', 'send'])
    const names = ['require', 'process', 'module', 'Buffer']
    expect(await app.page.evaluate((all) => all.filter((name) => name in globalThis), names)).toEqual([])
  })

  test('the page may use the clipboard, and no other permission', async () => {
    await app.writeClipboard('from outside')
    expect(await app.page.evaluate(() => navigator.clipboard.readText())).toBe('from outside')
    await app.page.evaluate(() => navigator.clipboard.writeText('from inside'))
    await expect.poll(() => app.readClipboard(), soon).toBe('from inside')
    for (const name of ['camera', 'geolocation', 'notifications'] as const)
      expect(await app.page.evaluate(async (name) => (await navigator.permissions.query({ name })).state, name)).toBe(
        'denied',
      )
  })

  test('the port rejects a proxy and a function', async () => {
    const send = (argument: string) => app.page.evaluate(`orrery.send({ argument: ${argument} })`)
    await expect(send('[new Proxy({}, {})]')).rejects.toThrow('An object could not be cloned')
    await expect(send('() => {}')).rejects.toThrow('could not be cloned')
    await send('new Map([[1n, new Date()]])')
  })

  test('saves settings and panel sizes', async () => {
    await openView(app.page, 'settings')
    await app.page.getByRole('radiogroup', { name: 'Theme' }).getByText('Dark').click()
    await chooseInMenu(app, 'view.sidebar')
    await expect.poll(() => saved('settings.json'), soon).toMatchObject({ theme: 'dark', layout: { railOpen: false } })
    await app.page.getByRole('button', { name: 'Map', exact: true }).click()
  })

  test('a setting that cannot be saved is reported', async () => {
    const [file, aside] = [join(home, 'settings.json'), join(home, 'settings.aside')]
    renameSync(file, aside)
    mkdirSync(file)
    await chooseInMenu(app, 'view.sidebar')
    await app.page.getByText('Settings were not saved').waitFor()
    expect(log()).toContain('settings.set failed')
    rmSync(file, { recursive: true })
    renameSync(aside, file)
  })

  test('a right click in a text field offers to paste', async () => {
    await app.page.evaluate(() => {
      const field = document.body.appendChild(document.createElement('input'))
      field.id = 'field'
      field.style.cssText = 'position: fixed; inset: 0; width: 100%; height: 100%; z-index: 9999'
    })
    await app.evaluate(({ app, Menu }) => {
      const build = Menu.buildFromTemplate.bind(Menu)
      Menu.buildFromTemplate = (items) =>
        build(items).once('menu-will-show', () => Object.assign(app, { shown: items.map(({ role }) => role ?? '-') }))
    })
    await app.writeClipboard('pasted')
    await app.page.locator('#field').click({ button: 'right' })
    const shown = () => app.evaluate(({ app }) => Reflect.get(app, 'shown') as unknown)
    await expect.poll(shown, soon).toEqual(['cut', 'copy', 'paste', '-', 'selectAll'])
    // Cut and Copy are disabled in an empty field.
    await app.press('Down', 'Return')
    await expect.poll(() => app.page.locator('#field').inputValue(), soon).toBe('pasted')
    await app.page.locator('#field').evaluate((field) => field.remove())
  })

  test('a terminal in it runs commands from the real keyboard', async () => {
    await terminalShows('controlplane')
    await terminal().click()
    await app.type('echo $((6*7)) is the answer\n')
    await terminalShows('42 is the answer')
  })

  test("a download goes through the system's proxy", async ({ onTestFinished }) => {
    const proxy = createServer((request, response) => response.end(`proxied ${request.url}\n`))
    onTestFinished(() => proxy.close().closeAllConnections())
    await once(proxy.listen(0, '127.0.0.1'), 'listening')
    const proxyRules = `127.0.0.1:${(proxy.address() as AddressInfo).port},direct://`
    await app.evaluate(({ session }, proxyRules) => session.defaultSession.setProxy({ proxyRules }), proxyRules)
    await app.type('curl -sS https://files.test/a\n')
    await terminalShows('proxied http://mirror.invalid/a')
  })

  test('the page may not leave, and a reload restores the cluster and the terminal', async () => {
    await app.evaluate(({ app, BrowserWindow }) => {
      const refused: boolean[] = []
      Object.assign(app, { refused })
      BrowserWindow.getAllWindows()[0]!.webContents.on('will-navigate', (event) => refused.push(event.defaultPrevented))
    })
    const refused = () => app.evaluate(({ app }) => Reflect.get(app, 'refused') as unknown)
    await app.page.evaluate('location.href = "other.html"')
    await expect.poll(refused, soon).toEqual([true])
    await Promise.all([app.page.waitForEvent('load'), app.page.evaluate('location.reload()')])
    expect(await refused()).toEqual([true, false])
    await nodesReady()
    await terminalShows('42 is the answer')
  })

  test('a renderer crash is logged, and the window reloads', async () => {
    const pid = await app.evaluate(({ BrowserWindow }) =>
      BrowserWindow.getAllWindows()[0]!.webContents.getOSProcessId(),
    )
    process.kill(pid, 'SIGKILL')
    expect(await app.answerMessageBox('Reload')).toMatchObject({ message: 'The window crashed' })
    const isBack = () =>
      app.evaluate(({ webContents }) =>
        webContents.getAllWebContents().every((each) => !each.isCrashed() && !each.isLoading()),
      )
    await expect.poll(isBack, soon).toBe(true)
    await app.attach()
    await terminalShows('42 is the answer')
    expect(log()).toContain("The window's process ended: killed (code 9)")
  })

  test('a second instance shows the window, and starts no lab', async () => {
    await app.display.run('xdotool', 'windowminimize', (await app.window()).id)
    await expect.poll(isMinimized, soon).toBe(true)
    expect(await app.runAgain()).toMatchObject({ code: 0, stderr: '' })
    await expect.poll(isMinimized, soon).toBe(false)
    const refused = await app.runAgain(['--lab', 'other'])
    expect(refused.code).toBe(2)
    expect(refused.stderr).toContain('already running')
    expect(readdirSync(join(home, 'labs'))).not.toContain('other')
  })

  test('refuses a flag that contradicts the stored lab', async () => {
    const { code, stderr } = await app.runAgain(['--lab', 'small', '--nodes', '1'])
    expect([code, stderr]).toEqual([2, expect.stringContaining('lab "small" already exists with 2 workers')])
  })

  test('prints help, and refuses an unknown flag', async () => {
    expect((await app.runAgain(['--help'])).stdout).toContain('--dual-stack')
    expect(await app.runAgain(['--clod'])).toMatchObject({ code: 2, stderr: "orrery: Unknown option '--clod'\n" })
  })

  test('quits gracefully, and reopens the same lab with the same theme', async () => {
    expect(await app.quit()).toBe(0)
    expect(log()).toContain('Lab small: stopped')
    await app.relaunch()
    await nodesReady()
    await app.page.locator('html[data-theme=dark]').waitFor()
    expect(log()).not.toContain('Lab standard')
    expect(log()).not.toContain('Window:')
  })

  test('when Windows ends the session, the lab is unlocked', async () => {
    await app.evaluate(({ BrowserWindow }) => void BrowserWindow.getAllWindows()[0]!.emit('session-end', {}))
    app.process.child.kill('SIGKILL')
    await app.exited
    expect(readdirSync(join(home, 'locks'))).toEqual([])
  })

  test("opened from a launcher, it finds the KUBECONFIG that the login shell's profile sets", async () => {
    writeFileSync(join(home, '.bash_profile'), 'export KUBECONFIG=~/from-profile')
    writeFileSync(join(home, 'from-profile'), 'contexts: [{ name: profile-context }]')
    await app.relaunch([], { TERM: '', SHELL: '/bin/bash' })
    await nodesReady()
    await app.page.getByRole('button', { name: 'Command palette' }).click()
    await app.page.getByRole('option', { name: 'Connect to a cluster' }).click()
    await app.page.getByText('profile-context').waitFor()
  })

  test('when Windows announces a shutdown, the app stops its lab and does not block the shutdown', async () => {
    const isBlocked = await app.evaluate(({ BrowserWindow }) => {
      let isPrevented = false
      BrowserWindow.getAllWindows()[0]!.emit('query-session-end', { preventDefault: () => (isPrevented = true) })
      return isPrevented
    })
    expect(isBlocked).toBe(false)
    expect(await app.exited).toBe(0)
    expect(log()).toMatch(/Lab small: stopped.*\n$/)
  })
})
