import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { hasDesktop, launchApp } from '../support/desktop-app.ts'

test.runIf(hasDesktop)('a "This computer" tab has orrery, and none of the variables that Electron sets', async () => {
  const app = await launchApp(['--lab', 'mine', '--spec', 'single'], {
    env: { SHELL: '/bin/bash', ORRERY_HOME: 'data' },
  })
  onTestFinished(async () => void (await app.stop()))
  await app.page.getByRole('button', { name: 'New shell on this computer' }).click()
  const tab = app.page.locator('.xterm', { hasText: '[this computer]' })
  await tab.click()
  await app.type('env >~/variables; orrery lab list\n')
  await expect.poll(() => tab.innerText(), { timeout: 60_000 }).toMatch(/NAME[^]*\nmine\s/)
  const variables = readFileSync(join(app.home, 'variables'), 'utf8')
  expect(variables).toContain(`\nORRERY_HOME=${join(app.home, 'data')}\n`)
  const added = ['CHROME_DESKTOP', 'GDK_BACKEND', 'FC_FONTATIONS'].filter((name) => !(name in process.env))
  expect(added.filter((name) => variables.includes(`${name}=`))).toEqual([])
})
