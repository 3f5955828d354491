import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, expect, test } from 'vitest'
import { untrustedFile } from '../../../main/cluster-thread/storage-layout.ts'
import { expectAccessible } from '../support/accessibility.ts'
import { hasDesktop, launchApp, type DesktopApp } from '../support/desktop-app.ts'
import { orrery } from '../support/lab-process.ts'

let app: DesktopApp | undefined
afterAll(() => app?.stop())

test.runIf(hasDesktop)('a double click opens one port of an untrusted lab, until it restarts', async () => {
  app = await launchApp(['--lab', 'a', '--spec', 'single'], { screen: '1000x700' })
  const script = `kubectl create deployment web --image=nginx:1.27; kubectl create service nodeport web --tcp=80:80,81:80`
  const create = () => orrery(['ssh', 'controlplane', script], { ORRERY_HOME: app!.home, ORRERY_LAB: 'a' })
  await expect.poll(create, { timeout: 60_000, interval: 1_000 }).toMatchObject({ code: 0 })
  writeFileSync(join(app.home, 'labs/a', untrustedFile), '')

  for (let starts = 0; starts < 2; starts++) {
    await app.relaunch(['--lab', 'a'])
    await app.page.getByRole('button', { name: 'Lab a' }).click()
    const ports = app.page.getByRole('region', { name: 'Requested ports' })
    await expect.poll(() => ports.getByRole('button').count(), { timeout: 60_000 }).toBe(2)
    await ports.getByRole('button').first().dblclick()
    const url = await ports.getByRole('link').innerText()
    await expect.poll(() => fetch(url).then((answer) => answer.text()), { timeout: 60_000 }).toContain('nginx')
    expect(await ports.getByRole('button').count()).toBe(1)
    await expectAccessible(app.page, '[role=dialog]')
  }

  await app.page.keyboard.press('Escape')
  await app.page.keyboard.press('Control+k')
  await app.page.keyboard.type('service web')
  await app.page
    .getByRole('option', { name: /web.*Service|Service.*web/ })
    .first()
    .click()
  const inspector = app.page.getByRole('region', { name: 'On this computer' })
  await inspector.getByRole('button').click()
  await expect.poll(() => inspector.getByRole('link').count()).toBe(2)
})
