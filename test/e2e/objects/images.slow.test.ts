import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, vi } from 'vitest'
import type { Transport } from '../../../main/lab/downloads/transport.ts'
import { labOptionsOf, parseServeFlags, type ServeFlags } from '../../../main/lab/flags.ts'
import { openLab } from '../../../main/lab/open-lab.ts'
import { startWindowServer } from '../../../main/server/window-server.ts'
import { copy, nginxSteps, TestRegistry } from '../../support/image-registry.ts'
import { runInSequence } from '../../support/sequence.ts'
import { testThatNeeds } from '../../support/test-that-needs.ts'
import { expectAccessible } from '../support/accessibility.ts'
import { launchBrowser } from '../support/browser.ts'
import { orrery, root, startLab } from '../support/lab-process.ts'

const test = testThatNeeds('docker-registry', 'umoci')

let registry: TestRegistry
let home: string

async function shell(consolePath: string, script: string): Promise<string> {
  const { code, stdout, stderr } = await orrery(['ssh', 'controlplane', script], { ORRERY_CONSOLE: consolePath })
  expect(code, stdout + stderr).toBe(0)
  return stdout.trim()
}
const pageOf = (pod: string) =>
  `for i in $(seq 100); do curl -sf -m 2 $(kubectl get pod ${pod} -o jsonpath={.status.podIP}) 2>/dev/null && exit; ` +
  'sleep 1; done; exit 1'

runInSequence()

beforeAll(async () => {
  home = mkdtempSync(join(tmpdir(), 'orrery-e2e-'))
  registry = await TestRegistry.start()
  await registry.push('course/web:v1', [...nginxSteps, copy({ 'usr/share/nginx/html/index.html': 'Chapter 2' })])
})
afterAll(async () => {
  await registry?.stop()
  rmSync(home, { recursive: true, force: true })
})

test('Problems offers a download and a placeholder, and placeholders are marked', async ({ onTestFinished }) => {
  // A mirror would imply consent, so the host's network is replaced instead. The address is never contacted.
  const requested: string[] = []
  const transport: Transport = {
    resolve: async () => ['93.184.216.34'],
    proxyFor: async () => undefined,
    async send({ url, method, headers }) {
      requested.push(url.href)
      const response = await fetch(registry.url + url.pathname, { method, headers })
      const body = [new Uint8Array(await response.arrayBuffer())]
      return { status: response.status, headers: Object.fromEntries(response.headers), body }
    },
  }
  const flags = (await parseServeFlags(['--ephemeral'])) as ServeFlags
  const downloads = { temporaryCache: true, transport }
  const options = { ...labOptionsOf(flags, 'server', Date.now()), home, product: root, downloads }
  const open = openLab(options, { openExternal: async () => {} })
  onTestFinished(() => open.close())
  const [window, browser] = await Promise.all([
    startWindowServer({ product: root, services: open.services, port: 0 }),
    launchBrowser(),
    open.lab.start(),
  ])
  onTestFinished(() => browser.close().then(() => window.close()))
  const run = (script: string) => shell(open.lab.consolePath, script)
  await run('kubectl run web --image=course/web:v1; kubectl create deployment shop --image=myapp:v1 --port=8080')

  const page = await browser.newPage({ viewport: { width: 1280, height: 800 }, reducedMotion: 'reduce' })
  page.setDefaultTimeout(60_000)
  const errors: string[] = []
  page.on('pageerror', (error) => errors.push(error.message))
  const go = (view: string) => page.evaluate((hash) => (location.hash = hash), `#/${view}`)
  await page.goto(window.url)
  await go('problems')
  const problem = (image: string) => page.locator('.problem', { hasText: `Image ${image} cannot be pulled` })
  const click = async (image: string, name: string) => {
    const summary = problem(image).getByRole('button').first()
    if ((await summary.getAttribute('aria-expanded')) === 'false') await summary.click()
    await problem(image).getByRole('button', { name }).click()
  }
  for (const image of ['course/web:v1', 'myapp:v1'])
    await problem(image)
      .getByRole('heading', { name: /it is not in Orrery's offline catalogue/ })
      .waitFor()
  const notice = page.getByRole('region', { name: 'Missing image' })
  await go('map')
  await notice.getByRole('button', { name: 'Allow download' }).waitFor()
  await go('problems')
  // Problems makes the same offer, so the terminal's notice gives way.
  await notice.waitFor({ state: 'detached' })
  await expectAccessible(page, 'main')
  expect(requested).toEqual([])

  await click('course/web:v1', 'Allow download')
  expect(await run(pageOf('web'))).toBe('Chapter 2')
  await problem('myapp:v1')
    .getByRole('heading', { name: /the registry has no image with that name and tag/ })
    .waitFor()
  expect(await page.getByRole('button', { name: 'Allow download' }).count()).toBe(0)
  await click('myapp:v1', 'Run as a placeholder')
  await run('kubectl rollout status deployment/shop --timeout=60s')
  await go('map')
  await page.locator('.problem').first().waitFor({ state: 'detached' })
  await notice.waitFor({ state: 'detached' })
  await go('problems')
  const assumed = page.getByRole('region', { name: 'Assumed' })
  await assumed.getByRole('button', { name: /Deployment shop/ }).press('Enter')
  await assumed.getByText('spec.template.spec.containers[0].ports').waitFor()
  expect(await page.getByText('No problems found').count()).toBe(0)
  await expectAccessible(page, 'main')

  await go('map')
  const pod = page.getByRole('button', { name: /^Pod default\/shop.*It runs a placeholder/ })
  await pod.waitFor()
  expect(await page.locator('.pod.placeholder').count()).toBe(1)
  await pod.click()
  const mark = page.getByRole('region', { name: 'Placeholder' })
  await mark.getByText('runs a placeholder for myapp:v1: it was not downloaded').waitFor()
  await expectAccessible(page, 'main, aside')
  await mark.getByRole('button', { name: 'Stop using a placeholder' }).click()
  await mark.getByRole('button').waitFor({ state: 'detached' })

  // No pod fails when Docker lacks an image, so only the notice can make the offer.
  await run('kubectl delete deployment shop; ! docker pull registry.example/base:1')
  await notice.getByText('registry.example/base:1').waitFor()
  await notice.getByRole('button', { name: 'Run as a placeholder' }).click()
  await notice.waitFor({ state: 'detached' })
  await run('docker pull registry.example/base:1')
  expect(errors).toEqual([])
}, 240_000)

test('a pulled image survives a checkpoint and an export, without its registry', async () => {
  const folder = (name: string) => join(home, 'labs', name, 'console.json')
  const cli = async (...words: string[]) =>
    expect(await orrery(['lab', ...words], { ORRERY_HOME: home })).toMatchObject({ code: 0 })
  const during = async (name: string, flags: string[], work: () => Promise<void>) => {
    const lab = await startLab(['--headless', '--lab', name, ...flags], { home })
    await work().finally(() => lab.stop())
  }
  await during('a', ['--spec=single', `--mirror=docker.io=${registry.url}`], async () => {
    expect(await shell(folder('a'), `kubectl run web --image=course/web:v1 >/dev/null; ${pageOf('web')}`)).toBe(
      'Chapter 2',
    )
    await cli('save', 'a', 'pulled')
  })
  await cli('export', 'a', join(home, 'a.orrery'), '--checkpoint', 'pulled')
  await cli('import', 'b', join(home, 'a.orrery'))
  await during('b', ['--unknown-images=placeholder'], async () => {
    expect(await shell(folder('b'), pageOf('web'))).toBe('Chapter 2')
    await shell(
      folder('b'),
      'kubectl run app --image=myapp:v1; kubectl wait --for=condition=Ready pod/app --timeout=60s',
    )
  })
}, 240_000)

test('a host without downloads says so, asks for no consent, and runs placeholders', async ({ onTestFinished }) => {
  const used = vi.fn(() => Promise.reject(new Error('this network has no hosts')))
  const downloads = { temporaryCache: true, transport: { resolve: used, proxyFor: used, send: used } }
  const flags = (await parseServeFlags(['--ephemeral'])) as ServeFlags
  const options = { ...labOptionsOf(flags, 'site', Date.now()), home, product: root, downloads }
  const open = openLab(options, { openExternal: async () => {} })
  onTestFinished(() => open.close())
  await open.lab.start()
  const prompts: unknown[] = []
  open.lab.gate.consent.listen((state) => prompts.push(...state.prompts))
  const run = (script: string): Promise<string> => shell(open.lab.consolePath, script)

  const line = 'downloads need the desktop app'
  for (const command of ['curl', 'kubectl apply -f', 'helm repo add a', 'git clone'])
    expect(await run(`! ${command} https://example.com/a 2>&1`), command).toContain(line)
  await run('kubectl run shop --image=course/shop:v1')
  await expect.poll(() => run('kubectl describe pod shop'), { timeout: 30_000 }).toContain(line)
  await open.services.calls['images.setPlaceholder']({ image: 'course/shop:v1', placeholder: true })
  await run('kubectl wait --for=condition=Ready pod/shop')
  expect([prompts, used.mock.calls]).toEqual([[], []])
})
