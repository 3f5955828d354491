import { mkdtempSync, readdirSync, readFileSync, renameSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { bridgeOver, type Bridge } from '../../../preload/contract/bridge.ts'
import type { LabFrame } from '../../../preload/contract/frames.ts'
import { parseFrame } from '../../../preload/contract/json-frames.ts'
import type { TerminalTarget } from '../../../preload/contract/terminal.ts'
import { switchesFor } from '../../../main/desktop/find-electron.mjs'
import { hasDesktop, launchApp, type DesktopApp } from '../support/desktop-app.ts'
import { electron } from '../support/electron-process.ts'
import { packageApp } from './package-app.ts'
import { openView } from '../support/frame.ts'

/** The smoke test. ORRERY_APP names an installed executable; without it the `dir` target is built. */
const installed = process.env.ORRERY_APP

/** Moves the result away from where it was built. */
async function packageAndMove(folder: string): Promise<string> {
  await packageApp('dir', folder)
  const moved = join(folder, 'Program Files ~é')
  renameSync(join(folder, process.arch === 'x64' ? 'linux-unpacked' : `linux-${process.arch}-unpacked`), moved)
  return moved
}

describe.runIf(installed ?? hasDesktop)('the packaged app', () => {
  let home: string
  let executable: string
  let app: DesktopApp
  let bridge: Bridge | undefined

  /** Takes over the window's port, so that output is readable however xterm draws it. */
  async function takeBridge(): Promise<Bridge> {
    const offset = 1_000_000
    let receive: (frame: LabFrame) => void = () => {}
    await app.page.exposeFunction('toTest', (text: string) => {
      const frame = parseFrame(text)
      if (frame.id > offset) receive({ ...frame, id: frame.id - offset })
    })
    await app.page.evaluate('orrery.onFrame(toTest)')
    return bridgeOver({
      send: (frame) => void app.page.evaluate(`orrery.send(${JSON.stringify({ ...frame, id: frame.id + offset })})`),
      onFrame: (handler) => (receive = handler),
      onState: (handler) => handler('open'),
    })
  }

  beforeAll(async () => {
    home = mkdtempSync(join(tmpdir(), 'orrery-packaged-'))
    executable = installed ?? join(await packageAndMove(home), 'orrery-desktop')
    // A package that is built here holds the tests' Electron.
    const switches = installed ? switchesFor(installed) : electron!.switches
    app = await launchApp([], { home, command: [executable, ...switches] })
  }, 300_000)
  afterAll(async () => {
    await app?.stop()
    rmSync(home, { recursive: true, force: true, maxRetries: 10 })
  })

  test('opens on the guide, and then shows four Ready nodes', async () => {
    await app.page.getByText('3 of 3 pods ready').waitFor()
    await app.page.getByRole('button', { name: 'Explore freely' }).click()
    await app.page.getByRole('button', { name: 'Lab standard' }).waitFor()
    await expect.poll(() => app.page.locator('body').innerText(), { timeout: 60_000 }).toContain('4/4')
  })

  test.skipIf(installed)('has the runAsNode and file protocol fuses on, and the inspector off', () => {
    const binary = readFileSync(executable)
    // The sentinel is followed by a version, a count and the fuses.
    const at = binary.indexOf('dL7pKGdnNz796PbbjQWNKmHXBZaB9tsX') + 34
    const [runAsNode, , , inspect, , , , fileProtocol] = binary.toString('latin1', at, at + 8)
    expect({ runAsNode, inspect, fileProtocol }).toEqual({ runAsNode: '1', inspect: '0', fileProtocol: '1' })
  })

  test.skipIf(installed)('has one locale, and no source maps', () => {
    const files = readdirSync(dirname(executable), { recursive: true, encoding: 'utf8' })
    expect(files.filter((file) => /^locales\/|\.map$/.test(file))).toEqual(['locales/en-US.pak'])
  })

  const targets: TerminalTarget[] = [{ kind: 'node', machine: 'controlplane' }, { kind: 'shell' }]
  test.each(targets)('runs kubectl in a $kind terminal', async (target) => {
    bridge ??= await takeBridge()
    const { id } = await bridge.call('terminal.open', { target, columns: 120, rows: 30 })
    let screen = ''
    bridge.listen('terminal.output', { id }, (event) => (screen += event.type === 'data' ? event.data : ''))
    await expect.poll(() => screen, { timeout: 30_000 }).toMatch(/[$#%>]/)
    await bridge.call('terminal.write', { id, data: 'kubectl get nodes -o name\r' })
    await expect.poll(() => screen, { timeout: 30_000 }).toContain('node/worker-3')
  })

  test('connects to a cluster from a kubeconfig', async () => {
    bridge ??= await takeBridge()
    const request = { kubeconfig: join(home, 'labs/standard/kubeconfig'), context: 'kubernetes-admin@kubernetes' }
    expect(await bridge.call('remote.connect', request)).toMatchObject({ status: 'connected', writable: false })
  })

  test('saves a setting', async () => {
    await openView(app.page, 'settings')
    await app.page.getByRole('radiogroup', { name: 'Motion' }).getByText('Reduced').click()
    await app.page.getByRole('radiogroup', { name: 'Theme' }).getByText('Dark').click()
    const saved = (): unknown => JSON.parse(readFileSync(join(home, 'settings.json'), 'utf8'))
    await expect.poll(saved, { timeout: 30_000 }).toMatchObject({ theme: 'dark', motion: 'reduced' })
  })

  test('stops the lab and exits when its window closes', async () => {
    await app.page.close()
    expect(await app.exited).toBe(0)
    expect(readFileSync(join(home, 'logs/orrery.log'), 'utf8')).toContain('Lab standard: stopped')
  })

  test('has the setting after a restart, in a language that it has no locale for', async () => {
    await app.relaunch([], { LANGUAGE: 'de_DE' })
    await app.page.emulateMedia({ colorScheme: 'light', reducedMotion: 'no-preference' })
    const applied = app.page.locator('html[data-theme=dark][data-motion=reduced]')
    await expect.poll(() => applied.count(), { timeout: 30_000 }).toBe(1)
  })

  test('passes its self-test, which loads every engine', { timeout: 300_000 }, async () => {
    await app.quit()
    const { code, stdout } = await app.runAgain(['--self-test'])
    expect({ code, stdout }).toEqual({ code: 0, stdout: expect.stringContaining('PGlite') })
  })
})
