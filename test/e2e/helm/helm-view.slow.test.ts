import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { axeViolations } from '../support/accessibility.ts'
import { launchBrowser } from '../support/browser.ts'
import { openTab } from '../support/frame.ts'
import { startLab } from '../support/lab-process.ts'

test("the window shows a release's revisions, values and objects, and an image's layers", async () => {
  const [lab, browser] = await Promise.all([
    startLab(['--ephemeral', '--no-open', '--spec', 'single']),
    launchBrowser(),
  ])
  onTestFinished(async () => {
    await browser.close()
    await lab.stop()
  })
  const page = await browser.newPage({
    viewport: { width: 1280, height: 800 },
    reducedMotion: 'reduce',
    colorScheme: 'dark',
  })
  const panel = (name: string) => page.getByRole('region', { name, exact: true })
  const review = async (name: string) => {
    const folder = process.env.ORRERY_SCREENSHOTS
    if (folder) await page.screenshot({ path: join(folder, `helm-${name}.png`) })
    expect(await axeViolations(page, '.dashboard', {})).toEqual([])
  }
  await page.goto(lab.facts.window!)
  await page.getByRole('button', { name: 'Explore freely' }).click()
  await page.evaluate(() => (location.hash = '#/helm'))
  await page.getByText('No releases yet').waitFor()
  await page.locator('.xterm-rows:visible').filter({ hasText: 'root@controlplane' }).waitFor()
  await page.locator('.xterm:visible').click()
  await page.keyboard.insertText(
    'helm create shop; helm install shop ./shop; helm upgrade shop ./shop --set replicaCount=2',
  )
  await page.keyboard.press('Enter')
  await panel('Revisions').getByText('Upgrade complete').waitFor()
  expect(await panel('Values').innerText()).toContain('replicaCount: 2')
  await review('release')
  await panel('Revisions').getByText('Install complete').click()
  await page.getByText('helm rollback shop 1').waitFor()
  await panel('Objects').getByText('Deployment').click()
  await page.getByRole('complementary', { name: 'Inspector' }).getByText('shop').first().waitFor()

  await page.emulateMedia({ colorScheme: 'light' })
  await page.keyboard.press('Escape')
  await page.evaluate(() => (location.hash = '#/nodes/controlplane/runtime'))
  await openTab(page, 'Images')
  await panel('Images').getByText('Catalogue').first().waitFor()
  await review('images')
  await panel('Images').getByText('Catalogue').first().click()
  await panel('Layers').getByText('Built in').first().waitFor()
})
