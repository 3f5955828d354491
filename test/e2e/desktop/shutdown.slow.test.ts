import { afterAll, beforeAll, describe, expect, test, vi } from 'vitest'
import { hasDesktop, launchApp, type DesktopApp } from '../support/desktop-app.ts'
import { orrery } from '../support/lab-process.ts'

const pod = {
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: { name: 'store' },
  spec: {
    containers: [{ name: 'store', image: 'redis', volumeMounts: [{ name: 'data', mountPath: '/data' }] }],
    volumes: [{ name: 'data', hostPath: { path: '/srv/store', type: 'DirectoryOrCreate' } }],
  },
}

describe.runIf(hasDesktop)("a Redis's key in the desktop app", () => {
  let app: DesktopApp
  const patiently = { timeout: 120_000, interval: 1_000 }
  const onNode = async (script: string): Promise<string> =>
    (await orrery(['ssh', 'controlplane', script], { ORRERY_HOME: app.home, ORRERY_LAB: 'keys' })).stdout.trim()
  const redis = (command: string) => expect.poll(() => onNode(`kubectl exec store -- redis-cli ${command}`), patiently)

  beforeAll(async () => {
    app = await launchApp(['--lab', 'keys', '--spec', 'single'])
    const apply = `echo '${JSON.stringify(pod)}' | kubectl apply -f -`
    await vi.waitFor(async () => expect(await onNode(apply)).toContain('store'), patiently)
  }, 240_000)
  afterAll(() => app?.stop())

  test('survives a quit', async () => {
    await redis('set colour teal').toBe('OK')
    expect(await app.quit()).toBe(0)
    await app.relaunch()
    await redis('get colour').toBe('teal')
  })

  test('survives the end of a Windows session, which kills the app after its last event', async () => {
    await redis('set colour plum').toBe('OK')
    await app.evaluate(({ BrowserWindow }) => {
      setImmediate(() => {
        BrowserWindow.getAllWindows()[0]!.emit('session-end', {})
        process.kill(process.pid, 'SIGKILL')
      })
    })
    await app.exited
    await app.relaunch()
    await redis('get colour').toBe('plum')
  })

  test('survives Add worker, and the wording says that the stories do not', async () => {
    const { page } = app
    await redis('set colour sand').toBe('OK')
    await page.getByRole('button', { name: 'Lab keys' }).click()
    await page.getByRole('button', { name: 'Add worker' }).click()
    await page.getByText('erases its stories').waitFor()
    await page.getByRole('button', { name: 'Add worker' }).click()
    await page.getByRole('button', { name: 'Cancel' }).waitFor({ state: 'detached' })
    await page.keyboard.press('Escape')
    await page.getByLabel('2 of 2 nodes are Ready').waitFor()
    await page.getByText('Stories from before the lab’s restart are gone').waitFor()
    await page.keyboard.press('Control+.')
    await page.getByText('Earlier stories are gone').waitFor()
    await redis('get colour').toBe('sand')
  })
})
