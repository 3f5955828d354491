/** Types a token in each place of `planted-secrets.ts`, and searches the window, its pictures and its shared files. */
import { mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, test, vi } from 'vitest'
import { mask } from '../../../preload/contract/secret-values.ts'
import { leakIn, plantedCommands, plantingScene } from '../../support/planted-secrets.ts'
import { chooseInMenu, soon, terminalOf } from '../desktop/window-controls.ts'
import { hasDesktop, launchApp, type DesktopApp } from '../support/desktop-app.ts'
import { openView, switchSide, workList } from '../support/frame.ts'
import { settled } from '../support/settled.ts'
import { goToOutcome, storyLine, storyPanel } from './walk-story.ts'

vi.setConfig({ testTimeout: 300_000, hookTimeout: 300_000 })

describe.runIf(hasDesktop)('credentials that the user types', () => {
  const folder = mkdtempSync(join(tmpdir(), 'orrery-credentials-'))
  let app: DesktopApp
  const leaksIn = (shown: string): string[] => plantedCommands.flatMap(({ token }) => leakIn(shown, token) ?? [])
  const go = (route: string) => app.page.evaluate((hash) => (location.hash = hash), `#/${route}`)

  /** With tooltips and accessible names. The terminal's echo is the user's own. */
  const windowSource = (): Promise<string> =>
    app.page.evaluate(() => {
      const copy = document.body.cloneNode(true) as HTMLElement
      for (const terminal of copy.querySelectorAll('[data-session]')) terminal.remove()
      return copy.outerHTML
    })

  async function type(line: string, index: number): Promise<void> {
    await terminalOf(app).focus()
    await app.page.keyboard.insertText(`${line}; clear; echo done-$((${index}))`)
    await app.page.keyboard.press('Enter')
    await app.page.locator('.xterm-rows').getByText(`done-${index}`).waitFor({ timeout: 120_000 })
  }

  /** Searches for the story of a command that has this text, and opens it. */
  async function open(hasText: string): Promise<void> {
    await go('map')
    await chooseInMenu(app, 'view.palette')
    await app.page.getByRole('combobox', { name: 'Search' }).fill(`Story ${hasText}`)
    const option = app.page.getByRole('option').filter({ hasText: 'Story of' }).filter({ hasText }).first()
    await option.waitFor()
    expect(leaksIn(await windowSource())).toEqual([])
    await option.click()
    await app.page.locator('main').getByTitle(hasText).first().waitFor()
    await goToOutcome(app.page)
  }

  /** A dashboard names its subject, and lists the work if it has several items. */
  async function expectNoneOnDashboard(place: string): Promise<void> {
    await settled(app.page)
    expect(leaksIn(await windowSource()), place).toEqual([])
    if (!(await workList(app.page).isVisible())) return
    await workList(app.page).click()
    await app.page.getByRole('menu').waitFor()
    expect(leaksIn(await windowSource()), place).toEqual([])
    await app.page.keyboard.press('Escape')
    await app.page.getByRole('menu').waitFor({ state: 'detached' })
  }

  beforeAll(async () => {
    app = await launchApp(['--spec', 'single', '--speed', '5'])
    await app.page.getByRole('button', { name: 'Explore freely' }).click()
    await terminalOf(app).shows('root@controlplane')
    const lines = [plantingScene.replaceAll('\n', ';'), ...plantedCommands.map(({ line }) => line)]
    for (const [index, line] of lines.entries()) await type(line, index)
  })
  afterAll(async () => {
    await app?.stop()
    rmSync(folder, { recursive: true })
  })

  test('the list of commands, the stories and the dashboards have none', async () => {
    await storyLine(app.page)
      .getByRole('button', { name: /^Story of/ })
      .click()
    const items = app.page.getByRole('region', { name: 'Lately' }).locator('[data-entry]', { hasText: mask })
    await expect.poll(() => items.count(), soon).toBe(plantedCommands.length)
    expect(leaksIn(await windowSource())).toEqual([])
    await app.page.getByRole('button', { name: 'Close Lately' }).click()
    for (const text of ['Bearer', 'access_token=', 'http://jane:', 'version?token=', 'API_TOKEN=', 'DB_PASSWORD=']) {
      await open(text)
      expect(leaksIn(await windowSource()), text).toEqual([])
      for (const view of ['api-server', 'runtime'] as const) {
        await openView(app.page, view)
        await expectNoneOnDashboard(`${view}, ${text}`)
      }
    }
    const lead = app.page.locator('main figcaption')
    await go('api-server')
    await lead.getByTitle(`password=${mask}`).waitFor()
    await expectNoneOnDashboard('api-server')
    await go('runtime')
    await switchSide(app.page, 'Earlier work').click()
    await lead.getByTitle(mask).waitFor()
    await expectNoneOnDashboard('runtime')
    for (const [route, hasText] of [
      ['api-server?tab=requests', 'kubernetes-admin'],
      ['etcd', `password: ${mask}`],
      ['problems', `refused ${mask}`],
    ] as const) {
      await go(route)
      await app.page.locator('main').filter({ hasText }).waitFor()
      expect(leaksIn(await windowSource()), route).toEqual([])
    }
  })

  test('a saved picture has none, and a shared file has none even while the window shows them', async () => {
    const { token } = plantedCommands.find(({ line }) => line.includes('access_token='))!
    await open('access_token=')
    // The picture is drawn from an SVG copy of the view.
    await app.page.evaluate(`{
      const { serializeToString } = XMLSerializer.prototype
      XMLSerializer.prototype.serializeToString = function (node) {
        return (globalThis.pictureSource = serializeToString.call(this, node))
      }
    }`)
    await chooseInMenu(app, 'file.savePicture')
    await app.answerFileDialog('Save picture', join(folder, 'picture.png'))
    await app.page.getByText('Picture saved').waitFor()
    const source = await app.page.evaluate<string>('pictureSource')
    expect(source).toContain(`access_token=${mask}`)
    expect(leaksIn(source)).toEqual([])

    await storyPanel(app.page).getByRole('button', { name: 'Show secret values' }).click()
    await app.page.locator('main').getByText(token).first().waitFor()
    const file = join(folder, 'story.html')
    await storyPanel(app.page).getByRole('button', { name: 'Share', exact: true }).click()
    await app.page.getByRole('menuitem', { name: 'Web page' }).click()
    await app.answerFileDialog('Share the story', file)
    await app.page.getByText('Story saved').waitFor()
    expect(readFileSync(file, 'utf8')).toContain(`access_token=${mask}`)
    expect(leaksIn(readFileSync(file, 'utf8'))).toEqual([])
  })
})
