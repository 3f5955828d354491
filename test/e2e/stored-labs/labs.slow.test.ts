import { once } from 'node:events'
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { createServer } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { Browser, Page } from 'playwright-core'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { lastUsedLab } from '../../../main/lab/last-used.ts'
import { runInSequence } from '../../support/sequence.ts'
import { launchBrowser } from '../support/browser.ts'
import { orrery, startLab, type LabProcess } from '../support/lab-process.ts'
import { chooseFromMenu, openView } from '../support/frame.ts'

runInSequence()

describe('labs in the window', () => {
  const home = mkdtempSync(join(tmpdir(), 'orrery-läbs '))
  const problems: string[] = []
  let lab: LabProcess
  let browser: Browser
  let page: Page

  const path = (...parts: string[]) => join(home, 'labs', ...parts)
  const stored = (name: string) => JSON.parse(readFileSync(path(name, 'lab.json'), 'utf8'))
  const cli = (...args: string[]) => orrery(args, { ORRERY_HOME: home })
  const kubectl = async (name: string, line: string) =>
    (await orrery(['kubectl', ...line.split(' ')], { KUBECONFIG: path(name, 'kubeconfig') })).stdout.trim()
  const poll = (name: string, line: string) =>
    expect.poll(() => kubectl(name, line), { timeout: 120_000, interval: 500 })
  const button = (name: string) => page.getByRole('button', { name, exact: true })
  const row = (name: string) => page.getByRole('listitem', { name, exact: true })

  async function act(name: string, action: string, fill?: () => Promise<unknown>) {
    if (!(await page.getByRole('dialog').isVisible())) await page.getByRole('button', { name: /^Lab / }).click()
    await row(name).getByRole('button', { name: action }).click()
    if (action === 'Open') return button(`Lab ${name}`).waitFor()
    await fill?.()
    await button(action).click()
    await button('Cancel').waitFor({ state: 'detached' })
    await page.getByText('Working…').waitFor({ state: 'detached' })
  }

  beforeAll(async () => {
    ;[lab, browser] = await Promise.all([startLab(['--spec', 'single', '--no-open'], { home }), launchBrowser()])
    page = await browser.newPage({ viewport: { width: 1280, height: 800 }, reducedMotion: 'reduce' })
    page.setDefaultTimeout(120_000)
    page.on('pageerror', (error) => problems.push(error.message))
    await page.goto(lab.facts.window!)
  })
  afterAll(async () => {
    await browser?.close()
    if (lab && !lab.child.killed) await lab.stop()
    rmSync(home, { recursive: true, force: true })
  })

  test('the Cloud view creates a cloud lab and switches to it', async () => {
    await openView(page, 'cloud')
    await button('Create a cloud lab').click()
    await page.getByRole('spinbutton', { name: 'Workers' }).fill('1')
    await button('Create and open').click()
    await page.getByLabel('2 of 2 nodes are Ready').waitFor()
    await page.locator('[data-part=provider]').getByText('orbit-1').waitFor()
    expect(lastUsedLab(home)).toBe('cloud')
    expect((await cli('lab', 'list')).stdout).toMatch(/cloud +Running +1 +1 +containerd +cloud\nstandard +Stopped/)
  })

  test('pods of a removed worker move to an added one', async () => {
    const placement = 'get pods -o jsonpath={.items[*].spec.nodeName},{.items[*].status.phase}'
    await kubectl('cloud', 'create deployment web --image=nginx')
    await poll('cloud', placement).toBe('worker-1,Running')
    await act('cloud', 'Add worker')
    await poll('cloud', 'get nodes').toMatch(/worker-2 +Ready/)
    await act('cloud', 'Remove worker', () => page.getByRole('combobox', { name: 'Worker' }).selectOption('worker-1'))
    await poll('cloud', placement).toBe('worker-2,Running')
    expect(await kubectl('cloud', 'get nodes -o name')).toBe('node/controlplane\nnode/worker-2')
    expect(existsSync(path('cloud', 'disks', 'worker-1'))).toBe(false)
  })

  test('a duplicate keeps its objects through a rename and the deletion of the original', async () => {
    await act('cloud', 'Duplicate')
    await act('cloud-copy', 'Open')
    await act('cloud-copy', 'Rename', () => page.getByLabel('New name').fill('mine'))
    await button('Lab mine').waitFor()
    await act('cloud', 'Delete')
    await poll('mine', 'get deployments -o name').toBe('deployment.apps/web')
    expect([existsSync(path('cloud')), existsSync(path('cloud-copy'))]).toEqual([false, false])
  })

  test('reset restores a lab that was reopened without /etc and /usr', async () => {
    const ssh = (line: string) =>
      orrery(['ssh', 'controlplane', line], { ORRERY_CONSOLE: path('mine', 'console.json') })
    // Guards the rm: the host's folders do not exist on a simulated node.
    const simulated = `test ! -e '${home}' && test -f /etc/kubernetes/admin.conf`
    expect((await ssh(`${simulated} && hostname`)).stdout).toBe('controlplane\n')
    await ssh(`${simulated} && rm -rf /etc /usr`)
    expect((await ssh('cat /etc/kubernetes/admin.conf')).code).not.toBe(0)
    await act('standard', 'Open')
    await act('mine', 'Open')
    await act('mine', 'Reset')
    expect(await ssh(`${simulated} && kubectl create deployment web --image=nginx`)).toMatchObject({ code: 0 })
  })

  test('reset erases objects and certificates, and keeps the workspace', async () => {
    const { pki } = stored('mine')
    writeFileSync(path('mine', 'workspace', 'notes'), 'mine')
    await act('mine', 'Reset')
    await poll('mine', 'get deployments,services -o name').toBe('service/kubernetes')
    expect(stored('mine').pki.ca.certificate).not.toBe(pki.ca.certificate)
    expect(readFileSync(path('mine', 'workspace', 'notes'), 'utf8')).toBe('mine')
  })

  test('a lab whose port was taken moves to a free one', async ({ onTestFinished }) => {
    const { port } = stored('standard')
    const other = createServer((socket) => socket.destroy()).listen(port, '127.0.0.1')
    onTestFinished(() => void other.close())
    await once(other, 'listening')
    await act('standard', 'Open')
    await page.getByLabel('1 of 1 nodes are Ready').waitFor()
    expect(stored('standard').port).not.toBe(port)
    expect(problems).toEqual([])
  })

  test('a closed panel stays closed in a new window', async () => {
    await chooseFromMenu(page, 'Terminal menu', 'Hide the terminal')
    await expect
      .poll(() => readFileSync(join(home, 'settings.json'), 'utf8'), { timeout: 15_000 })
      .toContain('"terminalOpen": false')
    await page.reload()
    await page.getByRole('button', { name: 'Terminal', exact: true }).waitFor()
    expect(await button('Terminal menu').count()).toBe(0)
  })

  test('a lab is locked until its process dies', async () => {
    const refusal = { code: 2, stderr: expect.stringContaining(`in use by process ${lab.child.pid}`) }
    expect(await cli('serve', '--headless', '--lab', 'standard')).toMatchObject(refusal)
    expect(await cli('lab', 'delete', 'standard')).toMatchObject(refusal)
    lab.child.kill('SIGKILL')
    await once(lab.child, 'exit')
    expect(await cli('lab', 'delete', 'standard')).toMatchObject({ code: 0 })
    await cli('lab', 'create', 'standard', '--spec', 'ha', '--nodes', '2', '--dual-stack')
    expect((await cli('lab', 'list')).stdout).toMatch(/standard +Stopped +3 +2 +containerd +dual-stack/)
  })
})
