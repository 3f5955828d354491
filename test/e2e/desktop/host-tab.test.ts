import { expect, onTestFinished, test } from 'vitest'
import { hasDesktop, launchApp } from '../support/desktop-app.ts'

test.runIf(hasDesktop)('a "This computer" tab has orrery, aimed at the same home', async () => {
  const app = await launchApp(['--lab', 'mine', '--spec', 'single'], {
    env: { SHELL: '/bin/bash', ORRERY_HOME: 'data' },
  })
  onTestFinished(async () => void (await app.stop()))
  await app.page.getByRole('button', { name: 'New shell on this computer' }).click()
  const tab = app.page.locator('.xterm', { hasText: '[this computer]' })
  await tab.click()
  await app.type('orrery lab list\n')
  await expect.poll(() => tab.innerText(), { timeout: 60_000 }).toMatch(/NAME[^]*\nmine\s/)
})
