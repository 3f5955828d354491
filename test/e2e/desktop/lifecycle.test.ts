import { existsSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { hasDesktop, launchApp, type DesktopApp } from '../support/desktop-app.ts'
import { chooseInMenu, soon, terminalOf } from './window-controls.ts'
import { openView } from '../support/frame.ts'

describe.runIf(hasDesktop)('closing and reopening the desktop app', () => {
  let app: DesktopApp
  const zoom = () => app.page.evaluate('Math.round(devicePixelRatio * 100)')
  const bounds = async () => {
    const { x, y, width, height } = await app.window()
    return { x, y, width, height }
  }
  async function runOnThisComputer(command: string) {
    const terminal = terminalOf(app)
    await app.page.getByRole('button', { name: 'New shell on this computer' }).click()
    await terminal.shows('this computer')
    await terminal.focus()
    await app.type(`sh -c 'echo started$((6*7)); exec ${command}'\n`)
    await terminal.shows('started42')
  }

  beforeAll(async () => {
    app = await launchApp(['--spec', 'single'], { env: { SHELL: '/bin/bash' } })
    await app.page.getByRole('button', { name: 'Explore freely' }).click()
  })
  afterAll(() => app?.stop())

  test('each key zooms by one step, and the zoom stays in every view and after a reload', async () => {
    await terminalOf(app).focus()
    await app.press('ctrl+equal', 'ctrl+plus', 'ctrl+equal', 'ctrl+minus')
    await expect.poll(zoom, soon).toBe(125)
    await openView(app.page, 'etcd')
    await app.page.waitForURL(/#\/etcd/)
    await app.press('ctrl+minus')
    await expect.poll(zoom, soon).toBe(110)
    for (const view of ['map', 'scheduler']) {
      await app.page.evaluate(`location.hash = '#/${view}'`)
      await Promise.all([app.page.waitForEvent('load'), app.press('ctrl+shift+r')])
      await expect.poll(zoom, soon).toBe(110)
    }
  })

  test('closing asks before it ends a program on this computer, and Cancel keeps it', async () => {
    await runOnThisComputer('sleep 600')
    await app.closeWindow()
    expect(await app.answerMessageBox('Cancel')).toMatchObject({
      message: 'Quit Orrery?',
      detail: expect.stringContaining('sleep is still running on this computer'),
    })
    await app.display.focus(await app.window())
    await app.press('ctrl+shift+q')
    await app.answerMessageBox('Cancel')
    expect(await app.messageBoxes()).toHaveLength(2)
    expect(app.log()).not.toContain('stop')
  })

  test('closing its tab asks too', async () => {
    await runOnThisComputer('tail -f /dev/null')
    const tabs = app.page.getByRole('tab', { name: 'This computer', includeHidden: true })
    const question = app.page.getByRole('alertdialog', { name: 'Close the terminal?' })
    await chooseInMenu(app, 'terminal.close')
    await question.getByText('tail is still running on this computer').waitFor()
    await app.press('Escape')
    await question.waitFor({ state: 'detached' })
    expect(await tabs.count()).toBe(2)
    await chooseInMenu(app, 'terminal.close')
    await question.getByRole('button', { name: 'Close' }).click()
    await expect.poll(() => tabs.count(), soon).toBe(1)
  })

  test('a launch during the shutdown opens the window, with its place, zoom and view', async () => {
    await app.display.run('wmctrl', '-i', '-r', (await app.window()).id, '-b', 'remove,maximized_vert,maximized_horz')
    await app.display.run('wmctrl', '-i', '-r', (await app.window()).id, '-e', '0,130,70,1100,700')
    await expect.poll(bounds, soon).toMatchObject({ width: 1100, height: 700 })
    const before = await bounds()
    const first = app.process
    await app.closeWindow()
    await app.answerMessageBox('Quit')
    await app.launch()
    expect(await first.exited).toBe(0)
    await terminalOf(app).shows('root@controlplane')
    expect(await bounds()).toEqual(before)
    expect(await zoom()).toBe(110)
    expect(app.page.url()).toMatch(/#\/scheduler$/)
    expect(app.log()).toMatch(/Lab standard: stopped[^]*Lab standard: starting/)
  })

  test('a second launch waits for as long as the first is closing', async () => {
    const marker = join(app.home, 'profile/orrery-closing')
    expect(existsSync(marker)).toBe(false)
    writeFileSync(marker, '')
    await app.evaluate(({ app }) => {
      let launches = 0
      app.on('second-instance', () => ++launches === 3 && app.quit())
    })
    const first = app.process
    await app.launch()
    expect(await first.exited).toBe(0)
    await terminalOf(app).shows('root@controlplane')
  })

  test('a signal ends the app without a question', async () => {
    await runOnThisComputer('sleep 600')
    await app.press('ctrl+0')
    await expect.poll(zoom, soon).toBe(100)
    expect(await app.quit()).toBe(0)
    expect(JSON.parse(readFileSync(join(app.home, 'window.json'), 'utf8'))).toMatchObject({ zoom: 1, width: 1100 })
  })
})

test.runIf(hasDesktop)('the window fits a 1080p screen at 200 %, and closes without a question', async (context) => {
  const app = await launchApp(['--spec', 'empty', '--force-device-scale-factor=2'], { screen: '1920x1080' })
  context.onTestFinished(async () => void (await app.stop()))
  const { width, height } = await app.window()
  expect([width <= 1920, height <= 1080]).toEqual([true, true])
  await app.closeWindow()
  expect(await app.exited).toBe(0)
})
