import { once } from 'node:events'
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import type { Browser, Page } from 'playwright-core'
import { afterAll, beforeAll, expect, test, vi } from 'vitest'
import { expectAccessible } from '../support/accessibility.ts'
import { connectBridge } from '../support/bridge-client.ts'
import { launchBrowser } from '../support/browser.ts'
import { openView } from '../support/frame.ts'
import { root, run, startLab, type LabProcess } from '../support/lab-process.ts'

const requests: string[] = []
/** The mirror, the webhook and the lab's HTTP proxy. */
const server = createServer((request, response) => {
  requests.push(`${request.method} ${request.url}`)
  response.end('apiVersion: v1\nkind: ConfigMap\nmetadata: {name: downloaded}\n')
})
const home = mkdtempSync(join(tmpdir(), 'orrery-downloads-'))
const origin = 'http://files.example.org'
/** Preloaded into the lab: a mock resolver, and no connection beyond loopback even if the proxy were ignored. */
const loopbackOnly = `
  require('node:dns/promises').lookup = async () => [{ address: '93.184.215.14', family: 4 }]
  require('node:module').syncBuiltinESMExports()
  const { Socket } = require('node:net')
  const { connect } = Socket.prototype
  Socket.prototype.connect = function (...args) {
    const { host = '127.0.0.1' } = args.flat()[0]
    if (host !== '127.0.0.1') throw new Error('this test connects to loopback only')
    return connect.apply(this, args)
  }`
let serverUrl: string
let lab: LabProcess
let browser: Browser
let page: Page

const button = (name: string) => page.getByRole('button', { name, exact: true })
const prompt = () => page.getByRole('region', { name: 'Download request' })
const terminalShows = (hasText: string | RegExp) => page.locator('.xterm-rows:visible').filter({ hasText }).waitFor()

async function type(command: string): Promise<void> {
  await terminalShows(/root@controlplane\S*#\s*$/)
  await page.locator('.xterm:visible').click()
  await page.keyboard.insertText(`clear; ${command}`)
  await page.keyboard.press('Enter')
}

async function review(name: string, selector: string): Promise<void> {
  await expectAccessible(page, selector)
  const folder = process.env.ORRERY_SCREENSHOTS
  for (const colorScheme of folder ? (['light', 'dark'] as const) : []) {
    await page.emulateMedia({ colorScheme })
    await page.locator(`html[data-theme=${colorScheme}]`).waitFor()
    await page.screenshot({ path: join(folder!, `downloads-${name}-${colorScheme}.png`) })
  }
}

beforeAll(async () => {
  await once(server.listen(0, '127.0.0.1'), 'listening')
  serverUrl = `http://127.0.0.1:${(server.address() as AddressInfo).port}`
  writeFileSync(join(home, 'settings.json'), '{"welcomed":true}')
  for (const name of ['HTTP_PROXY', 'HTTPS_PROXY']) vi.stubEnv(name, serverUrl)
  vi.stubEnv('NO_PROXY', 'localhost')
  writeFileSync(join(home, 'preload.cjs'), loopbackOnly)
  vi.stubEnv('NODE_OPTIONS', `--require ${JSON.stringify(join(home, 'preload.cjs'))}`)
  const starting = startLab(['--no-open', '--spec=single', `--mirror=k8s.io=${serverUrl}/site`], { home })
  vi.unstubAllEnvs()
  ;[lab, browser] = await Promise.all([starting, launchBrowser()])
  page = await browser.newPage({ viewport: { width: 1280, height: 800 }, reducedMotion: 'reduce' })
  page.setDefaultTimeout(60_000)
  await page.goto(lab.facts.window!)
})
afterAll(async () => {
  await browser?.close()
  await lab?.stop()
  server.close().closeAllConnections()
  rmSync(home, { recursive: true, force: true })
})

test('a command waits for consent, and Settings lists and revokes it', async () => {
  await type(
    'kubectl apply -f https://github.com/kubernetes-sigs/metrics-server/releases/latest/download/components.yaml',
  )
  await prompt().getByText('kubectl on controlplane is waiting').waitFor()
  await button('Deny').click({ trial: true })
  await review('prompt', '.download-prompt')
  await button('Deny').click()
  await terminalShows('orrery: you denied downloads from https://github.com')

  await type(`curl ${origin}/interrupted`)
  await prompt().waitFor()
  await page.keyboard.press('Control+c')
  await prompt().waitFor({ state: 'detached' })
  expect(requests).toEqual([])

  await type(`kubectl apply -f ${origin}/a.yaml`)
  await button('Allow once').click()
  await terminalShows('configmap/downloaded created')
  await type(`kubectl delete -f ${origin}/a.yaml`)
  await button('Always allow').click()
  await terminalShows('configmap "downloaded" deleted')
  await type(`kubectl apply -f ${origin}/a.yaml -f https://k8s.io/b.yaml`)
  await terminalShows('configmap/downloaded unchanged')
  expect(requests.splice(0)).toEqual([...Array<string>(3).fill(`GET ${origin}/a.yaml`), 'GET /site/b.yaml'])

  await openView(page, 'settings')
  const panel = page.getByRole('region', { name: 'Downloads', exact: true })
  await panel.getByLabel('Origin to allow').fill('k8s.io/examples')
  await button('Allow').click()
  await panel.getByText('is not an origin').waitFor()
  await panel.getByLabel('Origin to allow').fill('docker.io')
  await button('Allow').click()
  await button('Revoke https://registry-1.docker.io').waitFor()
  await button('Clear cache').scrollIntoViewIfNeeded()
  await review('settings', 'main')
  await button('Clear cache').click()
  await panel.getByText('Offline cache: 0 B').waitFor()
  await button('Revoke https://registry-1.docker.io').click()
  await button('Ask again for https://github.com').click()
  await expect.poll(() => panel.getByRole('listitem').count(), { timeout: 20_000 }).toBe(2)
  expect(JSON.parse(readFileSync(join(home, 'settings.json'), 'utf8'))).toMatchObject({ allowedDownloads: [origin] })
}, 180_000)

test('a lesson from a folder prompts again, also for the webhook that the user always allows', async () => {
  const webhook = `{apiVersion: admissionregistration.k8s.io/v1, kind: ValidatingWebhookConfiguration,
    metadata: {name: w}, webhooks: [{name: w.example.org, sideEffects: None, admissionReviewVersions: [v1],
    clientConfig: {url: "${serverUrl.replace('http', 'https')}"},
    rules: [{operations: [CREATE], apiGroups: [""], apiVersions: [v1], resources: [secrets]}]}]}`.replace(/\n/g, '')
  const callWebhook = `printf -- '---\\n%s' '${webhook}' | kubectl apply -f -; sleep 1; kubectl create secret generic s`
  await openView(page, 'map')
  const sending = page.getByRole('region', { name: 'Request to send data' })
  let connections = 0
  server.on('connection', () => connections++)
  await type(callWebhook)
  await button('Always allow').click({ trial: true })
  expect(await sending.innerText()).toMatch(/send data to https:\/\/127\.0\.0\.1.*Secrets/s)
  await review('call', '.download-prompt')
  expect(connections).toBe(0)
  await button('Always allow').dblclick()
  await terminalShows(/server\s+gave\s+HTTP\s+response/)

  const details = { intro: { text: 'intro.md', background: 'setup.sh' }, steps: [{ text: 'intro.md' }] }
  const backend = { imageid: 'kubernetes-kubeadm-1node' }
  writeFileSync(join(home, 'index.json'), JSON.stringify({ title: 'From a folder', details, backend }))
  writeFileSync(join(home, 'intro.md'), 'Welcome.')
  writeFileSync(join(home, 'setup.sh'), `kubectl apply -f ${origin}/lesson.yaml`)
  await (await connectBridge(lab.facts.window!)).call('lesson.open', { folder: home })
  await button('Allow in this lab').click({ trial: true })
  await review('lesson', '.download-prompt')
  expect(requests).toEqual([])
  await button('Allow in this lab').click()
  await type(`kubectl get configmap downloaded -o name; ${callWebhook}`)
  await sending.getByRole('button', { name: 'Deny' }).click()
  await terminalShows(/configmap\/downloaded.*you\s+denied\s+calls/s)
  expect(requests).toEqual([`GET ${origin}/lesson.yaml`])
}, 180_000)

test('startLab takes the flags as options', async () => {
  const source = `import { startLab } from '${pathToFileURL(join(root, 'out/main/library.js')).href}'
    for (const options of [{ allowDownloads: ['k8s.io', '*'] }, { mirrors: { 'k8s.io': 'nowhere' } }])
      await startLab(options).catch((error) => console.log(error.message))`
  const { stdout } = await run(process.execPath, ['--input-type=module', '-e', source], { ORRERY_HOME: home })
  expect(stdout).toMatch(/^--allow-downloads: "\*" is not an origin.*\n--mirror: a mirror is an http/)
})
