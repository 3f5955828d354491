import { cpSync, existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import type { Browser, Page } from 'playwright-core'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import type { Bridge } from '../../../preload/contract/bridge.ts'
import { runInSequence } from '../../support/sequence.ts'
import { connectBridge } from '../support/bridge-client.ts'
import { launchBrowser } from '../support/browser.ts'
import { orrery, root, startLab, type LabProcess } from '../support/lab-process.ts'
import { issue, kubeconfigOf, mockApiServer } from '../support/mock-cluster.ts'
import { dragFiles, dropFiles } from './drop-files.ts'
import { openTimeline } from '../support/frame.ts'

runInSequence()

describe('opening files in a browser', () => {
  let lab: LabProcess
  let browser: Browser
  let page: Page
  let bridge: Bridge
  const nginx = join(root, 'resources/manifests/nginx-deployment.yaml')
  const dialog = () => page.getByRole('dialog')
  const button = (name: string) => dialog().getByRole('button', { name, exact: true })
  const closed = () => dialog().waitFor({ state: 'detached' })
  const close = (label = 'Cancel') => button(label).click().then(closed)
  const shell = async (line: string) => {
    const environment = { ORRERY_CONSOLE: join(lab.home, 'labs/a/console.json') }
    const { stdout, stderr } = await orrery(['ssh', 'controlplane', line], environment)
    return stdout + stderr
  }
  const map = (name: string, more = '') => `apiVersion: v1\nkind: ConfigMap\nmetadata: { name: "${name}"${more} }\n`
  function write(folder: string, files: Record<string, string>): string {
    for (const [name, text] of Object.entries(files)) {
      mkdirSync(dirname(join(lab.home, folder, name)), { recursive: true })
      writeFileSync(join(lab.home, folder, name), text)
    }
    return join(lab.home, folder)
  }

  beforeAll(async () => {
    lab = await startLab(['--lab', 'a', '--spec', 'single', '--no-open', nginx])
    ;[browser, bridge] = await Promise.all([launchBrowser(), connectBridge(lab.facts.window!)])
    page = await browser.newPage({ viewport: { width: 1280, height: 800 }, reducedMotion: 'reduce' })
    page.setDefaultTimeout(90_000)
    await page.goto(lab.facts.window!)
  })
  afterAll(async () => {
    await browser?.close()
    await lab?.stop()
  })

  test('an argument waits for the window, outlasts a reload, and waits for a paused clock', async () => {
    await bridge.call('time.pause', null)
    await page.reload()
    await dialog().getByText('The clock is paused.').waitFor()
    expect(await button('Apply').isDisabled()).toBe(true)
    await button('Resume').click()
    await close('Apply')
    expect(await shell('kubectl get deployments -o name')).toBe('deployment.apps/nginx-deployment\n')
  })

  test('the past is left before anything is applied', async () => {
    await openTimeline(page)
    await page.getByTitle('Go back to the previous change').click()
    await page.getByRole('region', { name: 'Past state' }).waitFor()
    await dropFiles(page, [nginx])
    await dialog().getByText('The past is read-only.').waitFor()
    await button('Back to now').click()
    await dialog().getByText('No change').waitFor()
    await close()
  })

  test('the overlay goes when the files leave the window', async () => {
    const drag = await dragFiles(page, [nginx])
    await page.getByText('Drop to open').waitFor()
    await drag.leave()
    await page.getByText('Drop to open').waitFor({ state: 'detached' })
    expect(await dialog().count()).toBe(0)
  })

  test('a folder on the editor: an error stands with its object, and the rest is applied in a working order', async () => {
    const folder = write('shop', {
      'a.yaml': map('good', ', namespace: shop'),
      'deep/b.yaml': map('Bad_Name'),
      'z.json': JSON.stringify({ apiVersion: 'v1', kind: 'Namespace', metadata: { name: 'shop' } }),
    })
    await page.evaluate(() => (location.hash = '#/editor'))
    await page
      .getByRole('button', { name: /New manifest/ })
      .first()
      .click()
    const editor = page.locator('.cm-content')
    const before = await editor.innerText()
    await dropFiles(page, [folder], editor)
    await dialog().getByRole('listitem').filter({ hasText: 'Rejected' }).getByText('"Bad_Name" is invalid').waitFor()
    await close('Apply the other 2')
    await page.getByRole('complementary', { name: 'Inspector' }).getByText('good').first().waitFor()
    expect(await editor.innerText()).toBe(before)
    expect(await shell('kubectl -n shop get configmap good -o name')).toBe('configmap/good\n')
  })

  test('an overlay asks before it reads its base, above a dialog that keeps its text', async () => {
    write('base', { 'kustomization.yaml': 'resources: [a.yaml]', 'a.yaml': map('a') })
    const folder = write('dev', { 'kustomization.yaml': 'namePrefix: dev-\nresources: [../base]' })
    await page.getByRole('button', { name: 'Lab a' }).click()
    await page.getByLabel('Checkpoint name').fill('typed')
    await bridge.call('files.open', { paths: [folder] })
    await dialog().getByText(join(lab.home, 'base')).waitFor()
    await button('Allow reading it').click()
    await dialog().getByText('dev-a').waitFor()
    await page.keyboard.press('Escape')
    await dialog().getByText('dev-a').waitFor({ state: 'detached' })
    expect(await page.getByLabel('Checkpoint name').inputValue()).toBe('typed')
    await close('Close')
  })

  test("a chart is installed and upgraded, and Helm's failure is shown", async () => {
    const files = { 'Chart.yaml': 'apiVersion: v2\nname: app\nversion: 1.0.0', 'templates/a.yaml': map('app') }
    await dropFiles(page, [write('app', files)])
    await close('Install')
    await dropFiles(page, [write('app', { 'templates/b.yaml': map('taken') })])
    await button('Upgrade').click({ trial: true })
    await shell('kubectl create configmap taken')
    await dialog().getByText('created this object meanwhile').waitFor()
    await button('Upgrade').click()
    await dialog()
      .getByRole('alert')
      .getByText(/UPGRADE FAILED.*"taken"/s)
      .waitFor()
    await shell('kubectl delete configmap taken')
    await dialog().getByText('was deleted meanwhile').waitFor()
    await close('Upgrade')
    expect(JSON.parse(await shell('helm list -o json'))).toMatchObject([
      { name: 'app', revision: '2', status: 'deployed' },
    ])
  })

  test('a template that runs on and on leaves the lab responsive, and can be cancelled', async () => {
    const loop = '{{ range until 9999 }}{{ range until 9999 }}{{ range until 9999 }}{{ end }}{{ end }}{{ end }}'
    await dropFiles(page, [write('loop', { 'Chart.yaml': 'name: loop\nversion: 1.0.0', 'templates/a.yaml': loop })])
    await dialog().waitFor()
    expect(await bridge.call('lab.list', null)).toMatchObject([{ name: 'a' }])
    await page.keyboard.press('Escape')
    await closed()
  })

  test('text without a file is reviewed', async () => {
    await bridge.call('files.openText', { text: map('pasted'), name: 'pasted text' })
    await page.getByRole('dialog', { name: 'Review pasted text' }).getByText('Create').waitFor()
    await close()
  })

  test("a lesson starts only when asked, and a manifest then goes to the lesson's cluster", async () => {
    const folder = join(lab.home, 'lesson')
    cpSync(join(root, 'resources/lessons/tasks/helm-chart'), folder, { recursive: true })
    const { title } = JSON.parse(readFileSync(join(folder, 'index.json'), 'utf8'))
    await dropFiles(page, [folder])
    await button('Start lesson').waitFor()
    expect(existsSync(join(lab.home, 'uploaded-lessons'))).toBe(false)
    expect(await bridge.call('lesson.saved', null)).toEqual([])
    await close('Start lesson')
    await page.getByText(title).first().waitFor()
    await dropFiles(page, [nginx])
    await dialog().getByText(`the cluster of the lesson “${title}”`).waitFor()
    await dialog().getByText('Create').waitFor()
    await close()
    await bridge.call('lesson.close', null)
    expect(await bridge.call('lesson.saved', null)).toMatchObject([{ id: expect.stringContaining('uploaded-lessons') }])
  })

  test('a read-only real cluster is named, and is sent nothing', async () => {
    const identity = await issue('server', undefined, ['127.0.0.1'])
    const methods = new Set()
    const port = await mockApiServer(identity, ({ method }) => (methods.add(method), false))
    const config = kubeconfigOf({ server: `https://127.0.0.1:${port}`, 'insecure-skip-tls-verify': true })
    await bridge.call('remote.connect', { context: 'mock', kubeconfig: join(write('real', { config }), 'config') })
    await expect.poll(() => page.title()).toContain('real cluster')
    await dropFiles(page, [nginx])
    await dialog().getByText(`the real cluster “mock” at https://127.0.0.1:${port}`).waitFor()
    await dialog().getByText('This cluster is read-only.').waitFor()
    expect(await button('Apply').isDisabled()).toBe(true)
    await close()
    await bridge.call('remote.disconnect', {})
    expect([...methods]).toEqual(['GET'])
  })

  test('an exam refuses files, and says why', async () => {
    await bridge.call('exam.start', { curriculum: 'ckad', length: 'short', seed: 1 })
    await page.getByRole('button', { name: /^Lab / }).waitFor({ state: 'detached' })
    await bridge.call('files.open', { paths: [nginx] })
    await dialog().getByText('Files cannot be opened during an exam.').waitFor()
    await close('Close')
  })
})
