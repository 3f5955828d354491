import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Browser } from 'playwright-core'
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest'
import { button, typeCommand } from '../branches/branch-story.ts'
import { launchBrowser } from '../support/browser.ts'
import { orrery, startLab } from '../support/lab-process.ts'
import { illegibleTexts, pictureRoom } from '../support/legibility.ts'
import { settled } from '../support/settled.ts'

let browser: Browser
beforeAll(async () => void (browser = await launchBrowser()))
afterAll(() => browser?.close())

const deploy = (name: string, replicas: number, image = 'nginx') =>
  `kubectl create deploy ${name} --image=${image} --replicas=${replicas}; kubectl expose deploy ${name} --port 80`
const claim = `echo '${JSON.stringify({
  apiVersion: 'v1',
  kind: 'PersistentVolumeClaim',
  metadata: { name: 'payments-ledger-archive' },
  spec: { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } },
})}' | kubectl apply -f -`
const components = ['api-server', 'etcd', 'scheduler', 'controllers', 'cloud', 'nodes', 'kube-proxy', 'runtime', 'dns']
const views = ['map/cluster', ...components, 'network']
const clusters = {
  empty: { flags: '--nodes 0', script: 'true', routes: views },
  'busy, broken and with long names': {
    flags: '--nodes 3',
    script: `${claim}; ${deploy('web', 30)}; ${deploy('job', 2, 'busybox')}; ${deploy('payments-gateway-eu-west-internal', 5)}; kubectl run shop --image=nginx`,
    routes: [...views, 'map/application', 'storage', 'map/node/worker-1', 'map/pod/default/shop'],
  },
  'with three control planes and a cloud': { flags: '--spec ha --cloud', script: deploy('web', 3), routes: views },
  'of 50 nodes': {
    flags: '--nodes 50',
    script: deploy('web', 20),
    routes: ['map/cluster', 'map/nodes/worker-11/10', 'scheduler', 'nodes'],
  },
}
const sizes = [
  { width: 1366, height: 716 },
  { width: 1920, height: 1080 },
]

test.each(Object.entries(clusters))(
  'the pictures are large and legible for a cluster that is %s',
  { timeout: 300_000 },
  async (name, { flags, script, routes }) => {
    const lab = await startLab(['--ephemeral', '--no-open', '--seed', '76', ...flags.split(' ')])
    const page = await browser.newPage({ reducedMotion: 'reduce', colorScheme: 'dark' })
    onTestFinished(async () => void (await Promise.all([page.close(), lab.stop()])))
    await page.goto(lab.facts.window!)
    await button(page, 'Explore freely').click()
    await typeCommand(page, `${script}; sleep 5; echo ended $((6*7))`, 'ended 42')

    async function check(route: string, hasPanel: boolean) {
      await page.evaluate((hash) => (location.hash = hash), `#/${route}`)
      await page.locator('main figure').first().waitFor()
      for (const size of hasPanel ? sizes.slice(0, 1) : sizes) {
        await page.setViewportSize(size)
        await settled(page)
        const file = `${name} ${route} ${size.width}${hasPanel ? ' panel' : ''}`.replace(/\W+/g, '-')
        const folder = process.env.ORRERY_SCREENSHOTS
        if (folder) await page.screenshot({ path: join(folder, `${file}.png`) })
        const texts = await illegibleTexts(page)
        const { share, controls } = await pictureRoom(page)
        expect.soft(texts, file).toEqual([])
        expect.soft(share, file).toBeGreaterThanOrEqual(hasPanel ? 0.45 : 0.55)
        if (!hasPanel) expect.soft(controls, file).toBeLessThanOrEqual(30)
      }
    }

    for (const route of routes) await check(route, false)
    await page.evaluate(() => (location.hash = '#/map/cluster'))
    await button(page, /^controlplane\S*: /)
      .first()
      .click()
    await page.getByRole('complementary', { name: 'Inspector' }).waitFor()
    for (const route of routes) await check(route, true)
  },
)

const names = ['web', 'checkout', 'db', 'recommendation-service', 'cart']
/** A workload with a Service. Its pods ask for nothing, so 300 of them fit on the nodes. */
function workload(index: number): object[] {
  const labels = { app: `${names[index % names.length]}${index}` }
  const metadata = { name: labels.app }
  const template = { metadata: { labels }, spec: { containers: [{ name: 'main', image: 'nginx' }] } }
  const spec = { replicas: index < 15 ? 1 + (index % 3) : 1, selector: { matchLabels: labels }, template }
  return [
    { apiVersion: 'apps/v1', kind: 'Deployment', metadata, spec },
    { apiVersion: 'v1', kind: 'Service', metadata, spec: { selector: labels, ports: [{ port: 80 }] } },
  ]
}

test(
  "the cluster's picture names or counts all pods and Services of 1 to 300 workloads",
  { timeout: 600_000 },
  async () => {
    const lab = await startLab(['--ephemeral', '--no-open', '--seed', '91', '--nodes', '4'])
    const page = await browser.newPage({ reducedMotion: 'reduce', colorScheme: 'dark', viewport: sizes[0] })
    onTestFinished(async () => void (await Promise.all([page.close(), lab.stop()])))
    await page.goto(lab.facts.window!)
    await button(page, 'Explore freely').click()
    /** A cell stands for the number that it shows, or else for one. */
    const total = async (selector: string): Promise<number> =>
      (await page.locator(selector).allInnerTexts()).reduce(
        (sum, text) => sum + Number(/×(\d+)|^(\d+) more/.exec(text.trim())?.slice(1).join('') ?? 1),
        0,
      )
    const soon = { timeout: 180_000, interval: 1_000 }

    let applied = 0
    for (const count of [1, 5, 15, 60, 300]) {
      const items = Array.from({ length: count - applied }, (_, index) => workload(applied + index)).flat()
      const file = join(lab.home, 'application.json')
      writeFileSync(file, JSON.stringify({ apiVersion: 'v1', kind: 'List', items }))
      expect(await orrery(['kubectl', 'apply', '-f', file], { KUBECONFIG: lab.facts.kubeconfig })).toMatchObject({
        code: 0,
      })
      applied = count
      const pods = count + Array.from({ length: Math.min(count, 15) }, (_, index) => index % 3).reduce((a, b) => a + b)
      const drawn = async (): Promise<number[]> => {
        // A crowded map opens its Application picture by itself.
        await page.evaluate(() => (location.hash = '#/map/cluster'))
        return [await total('.map .map-cell'), await total('.map :is(.service, .other-services)')]
      }
      await expect.poll(drawn, soon).toEqual([pods, count])
      const folder = process.env.ORRERY_SCREENSHOTS
      if (folder) await page.screenshot({ path: join(folder, `cluster-of-${count}-workloads.png`) })
      await expect.poll(() => illegibleTexts(page), { timeout: 5_000 }).toEqual([])
      expect(await page.locator('.map .scroller').evaluate((each) => each.scrollHeight - each.clientHeight)).toBe(0)
    }
  },
)
