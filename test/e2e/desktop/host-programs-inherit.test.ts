import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { hasDesktop, launchApp, type DesktopApp } from '../support/desktop-app.ts'

describe.runIf(hasDesktop)("the user's programs get the user's variables, and none of the app's descriptors", () => {
  const home = mkdtempSync(join(tmpdir(), 'orrery-inherit-'))
  const own = { GDK_BACKEND: 'x11,wayland', NO_AT_BRIDGE: '0', XDG_CURRENT_DESKTOP: 'ubuntu:GNOME' }
  const probe = (name: string): string =>
    `/bin/sh ${home}/probe >${home}/part-${name}; mv ${home}/part-${name} ${home}/${name}`
  let app: DesktopApp

  beforeAll(async () => {
    writeFileSync(join(home, 'probe'), 'env; echo; exec ls /proc/self/fd\n')
    writeFileSync(join(home, '.bash_profile'), probe('login'))
    writeFileSync(join(home, '.bashrc'), probe('tab'))
    writeFileSync(join(home, 'settings.json'), '{"welcomed": true}')
    // Without a terminal's TERM, the app asks the login shell for its variables.
    app = await launchApp(['--lab', 'a', '--spec', 'empty'], { home, env: { ...own, SHELL: '/bin/bash', TERM: '' } })
  })
  afterAll(async () => {
    await app?.stop()
    rmSync(home, { recursive: true, force: true })
  })

  async function expectClean(name: string): Promise<void> {
    await expect.poll(() => existsSync(join(home, name)), { timeout: 60_000 }).toBe(true)
    const text = readFileSync(join(home, name), 'utf8')
    // Descriptor 3 is the folder that ls reads.
    expect(text.slice(text.lastIndexOf('\n\n') + 2)).toBe('0\n1\n2\n3\n')
    const variable = (key: string): string | undefined => new RegExp(`^${key}=(.*)`, 'm').exec(text)?.[1]
    for (const [key, value] of Object.entries(own)) expect(variable(key)).toBe(value)
    for (const key of ['CHROME_DESKTOP', 'FC_FONTATIONS']) expect(variable(key)).toBe(process.env[key])
  }

  test('in a "This computer" tab', async () => {
    await app.page.getByRole('button', { name: 'New shell on this computer' }).click()
    await expectClean('tab')
  })

  test('in the login shell', async () => {
    const frame = JSON.stringify({ type: 'call', id: 1e6, name: 'remote.contexts', argument: { kubeconfig: home } })
    await app.page.evaluate(`orrery.send(${frame})`)
    await expectClean('login')
  })
})
