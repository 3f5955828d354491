import { chmodSync, mkdirSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { describe, expect, onTestFinished, test } from 'vitest'
import { hasDesktop, launchApp } from '../support/desktop-app.ts'
import { electronCommand } from '../support/electron-process.ts'

/** Root writes anywhere unless it gives that up. */
const asUser = process.getuid?.() === 0 ? ['setpriv', '--bounding-set=-dac_override'] : []

function withoutPermission(folder: string): void {
  mkdirSync(join(folder, 'profile'), { recursive: true })
  // Every quit leaves this behind.
  writeFileSync(join(folder, 'profile', 'orrery-closing'), '')
  for (const each of [join(folder, 'profile'), folder]) {
    chmodSync(each, 0o555)
    onTestFinished(() => chmodSync(each, 0o755))
  }
}

describe.runIf(hasDesktop)('a launch that cannot use its folder', () => {
  test.each([
    ['permission denied', withoutPermission],
    ['a file is in the place of a folder', (folder: string) => writeFileSync(folder, '')],
  ])('opens the window, and says why: %s', async (reason, prepare) => {
    const parent = mkdtempSync(join(tmpdir(), 'orrery-unusable-'))
    onTestFinished(() => rmSync(parent, { recursive: true }))
    const folder = join(parent, 'data')
    prepare(folder)
    const app = await launchApp([], { env: { ORRERY_HOME: folder }, command: [...asUser, ...electronCommand()] })
    onTestFinished(async () => void (await app.stop()))
    const notice = app.page.locator('.cover').filter({ hasText: 'The lab could not start' })
    expect(await notice.innerText()).toMatch(new RegExp(`${folder}.*${reason}`))
  })
})

test.runIf(hasDesktop)(
  "the launcher's stop file, which stands for Ctrl-C on Windows, stops the lab cleanly",
  async () => {
    const folder = mkdtempSync(join(tmpdir(), 'orrery-launch-'))
    onTestFinished(() => rmSync(folder, { recursive: true }))
    const app = await launchApp(['--spec', 'single'], { env: { ORRERY_STOP_FILE: join(folder, 'stop') } })
    onTestFinished(async () => void (await app.stop()))
    const locks = () => readdirSync(join(app.home, 'locks'))
    expect(locks()).toHaveLength(1)
    writeFileSync(join(folder, 'stop'), '')
    expect([await app.exited, locks()]).toEqual([0, []])
  },
)
