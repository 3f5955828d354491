import { existsSync, mkdtempSync, readdirSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, describe, expect, test } from 'vitest'
import { until } from '../../support/until.ts'
import { hasDesktop, launchApp, type DesktopApp } from '../support/desktop-app.ts'
import { orrery } from '../support/lab-process.ts'

describe.runIf(hasDesktop)('a first launch of the desktop app', () => {
  let home: string
  let app: DesktopApp
  beforeEach(() => void (home = mkdtempSync(join(tmpdir(), 'orrery-first-'))))
  afterEach(async () => {
    await app.stop()
    rmSync(home, { recursive: true, force: true })
  })

  const ownLabHas = (name: string): Promise<void> =>
    until(`the user's lab has ${name}`, 120_000, () => existsSync(join(home, 'labs', 'standard', name)))
  /** An attempt is saved once it is set up. */
  const guideServes = (): boolean => {
    const root = join(home, 'lesson-labs')
    return existsSync(root) && readdirSync(root).some((name) => existsSync(join(root, name, 'attempt.json')))
  }
  const launch = async (): Promise<void> => void (app = await launchApp([], { home }))
  const ownLabIsShown = async (): Promise<void> => {
    await app.page.getByRole('button', { name: 'Lab standard' }).waitFor()
    await app.page.locator('header', { hasText: '4/4' }).first().waitFor({ timeout: 120_000 })
  }

  test('starts the user’s lab once the guide serves', async () => {
    const [servedBefore] = await Promise.all([ownLabHas('disks').then(guideServes), launch()])
    expect(servedBefore).toBe(true)
    await ownLabHas('kubeconfig')
    await app.page.getByRole('button', { name: 'Explore freely' }).click()
    await ownLabIsShown()
  })

  test('answers a command for the user’s lab that comes before its start', async () => {
    const ask = () => orrery(['addon', 'list', 'standard', '--json'], { ORRERY_HOME: home })
    const [{ code, stdout, stderr }] = await Promise.all([ownLabHas('control.json').then(ask), launch()])
    expect([code, stderr]).toEqual([0, ''])
    expect(JSON.parse(stdout)).toContainEqual(expect.objectContaining({ name: 'ingress', status: 'disabled' }))
  })

  test('leaves a usable lab if it is quit at once', async () => {
    await launch()
    expect(await app.quit()).toBe(0)
    await app.launch()
    const [leave, lab] = ['Explore freely', 'Lab standard'].map((name) => app.page.getByRole('button', { name }))
    // The guide returns only if it was set up in time.
    await (existsSync(join(home, 'last-lesson')) ? leave!.click() : lab!.waitFor())
    await ownLabIsShown()
  })

  test('returns to the unfinished lesson at the next launch, unless the user has left it', async () => {
    const button = (name: string) => app.page.getByRole('button', { name, exact: true })
    const secondPage = () => app.page.getByRole('complementary', { name: 'Lesson' }).getByText(/ · 2 of \d+/)
    const prompt = () => app.page.locator('.xterm-rows').getByText('root@controlplane').first()
    await launch()
    await prompt().waitFor({ timeout: 120_000 })
    await button('Next').click()
    await secondPage().waitFor()
    await app.page.locator('.lesson footer .primary[aria-disabled=false]').waitFor()
    await app.relaunch()
    await secondPage().waitFor()
    await prompt().waitFor({ timeout: 120_000 })
    await button('Explore freely').click()
    await button('Lab standard').waitFor()
    await app.relaunch()
    await app.page.getByRole('region', { name: 'Unfinished lesson' }).waitFor()
    await ownLabIsShown()
  })
})
