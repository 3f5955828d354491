import { readFileSync } from 'node:fs'
import { expect, onTestFinished, test } from 'vitest'
import { expectAccessible } from '../support/accessibility.ts'
import { connectBridge } from '../support/bridge-client.ts'
import { launchBrowser } from '../support/browser.ts'
import { orrery, startLab } from '../support/lab-process.ts'
import { illegibleTexts } from '../support/legibility.ts'
import { currentChapter, expectOffered, storyLine, storyPanel } from './walk-story.ts'

test('a failed call opens at its deciding hop, which leads to its field, and a problem and a line open it too', async () => {
  const lab = await startLab(['--no-open', '--lab', 'single', '--spec', 'single', '--speed', '5'])
  const browser = await launchBrowser()
  onTestFinished(async () => void (await Promise.all([browser.close(), lab.stop()])))
  await (await connectBridge(lab.facts.window!)).call('settings.set', { welcomed: true })
  const script = `kubectl run web --image=nginx; kubectl expose pod web --port=80 --target-port=8080
    kubectl run box --image=busybox -- sh -c 'while sleep 2; do wget -qO- web; done'
    kubectl wait pods --all --for=condition=Ready --timeout=2m; sleep 15; kubectl exec box -- wget -qO- 'web/<b>'`
  expect(
    (await orrery(['ssh', 'controlplane', script], { ORRERY_HOME: lab.home, ORRERY_LAB: 'single' })).stderr,
  ).toContain('refused')
  const page = await browser.newPage({ viewport: { width: 1366, height: 716 }, reducedMotion: 'reduce' })
  await page.goto(lab.facts.window!)
  await expectOffered(page, 'kubectl exec')
  await storyLine(page).getByRole('button', { name: 'Look closer at the story' }).click()
  const picture = page.getByRole('group', { name: 'The call’s picture' })
  await picture.locator('[aria-current]', { hasText: 'targetPort 8080' }).waitFor()
  await picture.getByText('GET web/<b>').waitFor()
  expect(await illegibleTexts(page)).toEqual([])
  await expectAccessible(page)

  await storyPanel(page).press('ArrowRight')
  await currentChapter(page).getByText('refused the connection').waitFor()
  await storyPanel(page).getByRole('button', { name: 'Share' }).click()
  const [download] = await Promise.all([
    page.waitForEvent('download'),
    page.getByRole('menuitem', { name: /SVG/ }).click(),
  ])
  expect(readFileSync(await download.path(), 'utf8')).toMatch(/GET web\/&lt;b&gt;.*Nothing on port 8080/s)

  await picture.getByRole('button', { name: /targetPort/ }).click()
  await page.getByTitle('Show the field in the YAML').click()
  await page.locator('.cm-activeLine', { hasText: 'targetPort: 8080' }).waitFor()

  await page.evaluate(() => (location.hash = '#/problems'))
  await page.getByRole('button', { name: 'Look closer at the call' }).first().click()
  await picture.getByText('Nothing on port 8080').waitFor()
  expect(await storyPanel(page).getByRole('heading').first().innerText()).toBe('Connection to web refused')

  await page.evaluate(() => (location.hash = '#/map/application'))
  await page.getByRole('button', { name: /^box calls web/ }).press('Enter')
  await page.getByRole('button', { name: 'Look closer at the call' }).click()
  await picture.getByText('Nothing on port 8080').waitFor()
})
