import { closeSync, openSync, readFileSync, writeSync } from 'node:fs'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { expectAccessible } from '../support/accessibility.ts'
import { button, region, runInPalette } from './branch-story.ts'
import { connectBridge } from '../support/bridge-client.ts'
import { launchBrowser } from '../support/browser.ts'
import { startLab } from '../support/lab-process.ts'
import { chooseForBranch, shownSide } from '../support/frame.ts'

test("the window shows a branch's kubeconfig, confirms before replacing it, and explains a refusal", async () => {
  const [lab, browser] = await Promise.all([startLab(['--no-open', '--lab', 'mine']), launchBrowser()])
  onTestFinished(async () => {
    await browser.close()
    await lab.stop()
  })
  const page = await browser.newPage({ viewport: { width: 1280, height: 800 }, reducedMotion: 'reduce' })
  page.setDefaultTimeout(60_000)
  const [bar, dialog] = [region(page, 'Branch'), page.getByRole('dialog')]
  const bridge = await connectBridge(lab.facts.window!)
  await bridge.call('settings.set', { welcomed: true })
  await bridge.call('checkpoint.save', { name: 'start' })
  await page.goto(lab.facts.window!)
  const { status } = await bridge.call('api.request', {
    method: 'POST',
    path: '/api/v1/namespaces/default/configmaps',
    headers: { 'content-type': 'application/json' },
    body: JSON.stringify({ metadata: { name: 'original-name' } }),
  })
  expect(status).toBe(201)

  await runInPalette(page, 'Branch from here')
  await chooseForBranch(page, 'kubeconfig')
  await dialog.getByText('KUBECONFIG').waitFor()
  await page.keyboard.press('Escape')

  await button(bar, 'Original').click()
  await shownSide(page, 'Original').waitFor()
  const inputs = join(lab.home, 'labs', 'mine', 'recording', 'inputs')
  const at = readFileSync(inputs).indexOf('original-name')
  expect(at).toBeGreaterThan(0)
  const file = openSync(inputs, 'r+')
  writeSync(file, 'tampered', at)
  closeSync(file)
  await runInPalette(page, 'Branch from here')
  await button(page.getByRole('alertdialog', { name: 'Replace the branch?' }), 'Replace').click()
  await dialog.getByText('The nearest checkpoint is "start"').waitFor()
  await expectAccessible(page, '[role=dialog]')
  await button(dialog, 'Restore “start”…').waitFor()
  await button(dialog, 'OK').click()
  await button(bar, 'Branch').click()
  await shownSide(page, 'Branch').waitFor()
})
