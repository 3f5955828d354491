/** The scenes of the README and the reference. */
import { join } from 'node:path'
import type { Page } from 'playwright-core'
import { button, region, runInPalette, typeCommand } from '../branches/branch-story.ts'
import { connectBridge } from '../support/bridge-client.ts'
import { chooseFromMenu, switchSide } from '../support/frame.ts'
import { root, type LabProcess } from '../support/lab-process.ts'
import { closeStory } from '../window/walk-story.ts'
import { application } from './application-scene.ts'
import { animation, isReview, manualSize, picture, reviewPicture, settleMs } from './camera.ts'
import { closeUps } from './close-ups.ts'
import { realCluster, site } from './other-hosts.ts'
import { openWindow, type Scene } from './scene.ts'

/** The README's animation: the example shop, an order's way through it, and a zone's death. */
async function shop(lab: LabProcess, page: Page): Promise<void> {
  const { go, click, skip } = await openWindow(lab, page)
  await go('map/application')
  await skip(70_000)
  await page.getByRole('main').getByText('storefront', { exact: true }).first().waitFor()
  await animation(page, 'overview', async (frame) => {
    await frame()
    await click('Order: Follow one order')
    await page.getByRole('list', { name: 'Chapters' }).waitFor()
    await frame()
    await closeStory(page)
    await click('Power off: Power off a zone')
    await skip(60_000)
    await frame()
  })
}

/** The README's dashboards, during a rush in the shop. */
async function rush(lab: LabProcess, page: Page): Promise<void> {
  const { go, click, skip } = await openWindow(lab, page)
  await skip(600_000)
  await click('Start: Start a rush of visitors')
  await page.locator('.xterm-rows', { hasText: /job\.batch\/rush-\d+ created/ }).waitFor()
  await skip(70_000)
  await typeCommand(page, 'kubectl get secrets -n shop --as=jane', 'Forbidden')
  await skip(5_000)
  await page.setViewportSize({ width: 1500, height: 860 })
  await go('api-server')
  await switchSide(page, 'Now').click()
  for (const view of ['api-server', 'kube-proxy']) {
    await go(view)
    await page.waitForTimeout(3 * settleMs)
    await picture(page, `${view}-now`)
  }
}

/** One picture of each component's dashboard, after a command that gives it work. The manual shows two of them. */
async function components(lab: LabProcess, page: Page): Promise<void> {
  const { go, skip } = await openWindow(lab, page)
  await skip(60_000)
  const show = async (name: string, view: string, command: string, answer: string): Promise<void> => {
    await go(view)
    await typeCommand(page, `clear; ${command}`, answer)
    await skip(10_000)
    await page.waitForTimeout(3 * settleMs)
    await (['api-server', 'kube-proxy'].includes(name) ? picture : reviewPicture)(page, name)
  }
  const visit = 'kubectl exec visitor -- wget -qO- shop | grep title'
  await show('api-server', 'api-server', 'kubectl run hello --image=nginx', 'pod/hello created')
  await show('etcd', 'etcd', 'kubectl create configmap greeting', 'configmap/greeting created')
  await typeCommand(page, 'kubectl create deployment shop --image=nginx --replicas=3', 'shop created')
  await skip(10_000)
  await show('kubelet', 'nodes', 'kubectl run visitor --image=busybox -- sleep 3600', 'pod/visitor created')
  await show('runtime', 'runtime', 'kubectl run cache --image=redis', 'pod/cache created')
  await show('cloud', 'cloud', 'kubectl create service loadbalancer shop --tcp=80', 'service/shop created')
  await show('kube-proxy', 'kube-proxy', visit, 'Welcome')
  await show('dns', 'dns', 'kubectl exec hello -- getent hosts kube-dns.kube-system', 'cluster.local')
}

async function diagnosis(lab: LabProcess, page: Page): Promise<void> {
  const { go, skip, kubectl } = await openWindow(lab, page)
  await chooseFromMenu(page, 'Terminal menu', 'Hide the terminal')
  await kubectl('apply', '-f', join(root, 'test/simulation/diagnosis/healthy.yaml'))
  await skip(30_000)
  await kubectl('set', 'image', 'deployment/catalog', 'main=nginx:1.161')
  await skip(30_000)
  await go('map/application/of/default/catalog/Deployment.apps')
  await button(page, /^ReplicaSet catalog.*rev 2/).waitFor()
  await reviewPicture(page, 'graph')

  await kubectl('create', 'deployment', 'checkout', '--image=busybox', '--', 'sh', '-c', 'exit 3')
  await kubectl('rollout', 'undo', 'deployment/catalog')
  await kubectl('apply', '-f', join(root, 'test/simulation/diagnosis/calls.yaml'))
  await skip(60_000)
  const wrongPort = [{ op: 'replace', path: '/spec/ingress/0/ports/0/port', value: 8001 }]
  await kubectl('patch', 'networkpolicy', 'admit-web', '--type=json', '-p', JSON.stringify(wrongPort))
  await skip(60_000)
  await go('problems')
  await button(page, /allows port 8001/).click()
  await button(page, 'Diff').click()
  await page.getByText('Evidence').first().waitFor()
  await picture(page, 'problems')
}

async function raft(lab: LabProcess, page: Page): Promise<void> {
  const { go } = await openWindow(lab, page)
  await chooseFromMenu(page, 'Terminal menu', 'Hide the terminal')
  await go('etcd?tab=raft')
  // Ends the picture between two panels.
  await page.setViewportSize({ ...manualSize, height: 714 })
  const member = region(page, 'Member controlplane-3')
  await button(member, 'Isolate').click()
  await member.getByText('1 of 3 votes').waitFor()
  await page.getByText(/controlplane(-2)? is the leader/).waitFor()
  await page.getByText('not received').first().waitFor()
  await picture(page, 'raft')
}

async function rehearse(lab: LabProcess, page: Page): Promise<void> {
  const { click, kubectl } = await openWindow(lab, page)
  await chooseFromMenu(page, 'Terminal menu', 'Hide the terminal')
  await kubectl('create', 'namespace', 'shop')
  for (const name of ['checkout', 'web']) {
    const replicas = name === 'checkout' ? 2 : 3
    await kubectl('-n', 'shop', 'create', 'deployment', name, '--image=nginx', '--port=80', `--replicas=${replicas}`)
    await kubectl('-n', 'shop', 'expose', 'deployment', name, '--port=80')
  }
  const probed = {
    name: 'nginx',
    readinessProbe: { httpGet: { port: 80 } },
    lifecycle: { preStop: { sleep: { seconds: 5 } } },
  }
  const patch = JSON.stringify({ spec: { template: { spec: { containers: [probed] } } } })
  await kubectl('-n', 'shop', 'patch', 'deployment', 'web', '-p', patch)
  await runInPalette(page, 'Rehearse namespace shop')
  await page.getByLabel('Seeds').fill('1')
  await page.getByText(/^Copies/).waitFor()
  await reviewPicture(page, 'rehearse-dialog')
  await click('Start')
  await page.getByRole('grid', { name: 'Results' }).waitFor({ timeout: 600_000 })
  await picture(page, 'rehearse')
  if (!isReview) return
  await click('Open replay')
  await region(page, 'Traffic').waitFor()
  await picture(page, 'replay')
}

async function objectPictures(lab: LabProcess, page: Page): Promise<void> {
  const bridge = await connectBridge(lab.facts.window!)
  await page.goto(lab.facts.window!)
  async function openWhole(id: string, choice: string): Promise<void> {
    await bridge.call('lesson.open', { id })
    await page.getByRole('button', { name: choice, exact: true }).click()
    await page.getByRole('button', { name: 'Whole picture', pressed: false }).click()
  }
  await openWhole('questions/service-ports', 'Yes')
  await page.locator('.object-picture[aria-busy=false] [data-part=target-port]').first().waitFor()
  await picture(page, 'service-picture')
  await openWhole('questions/configmap-change', 'Both')
  await page.locator('.object-picture figcaption', { hasText: 'stale' }).waitFor()
  await reviewPicture(page, 'pod-picture')
}

export const referenceScenes: Readonly<Record<string, Scene>> = {
  overview: { play: shop, flags: ['--ephemeral', '--spec', 'example'] },
  rush: { play: rush, flags: ['--ephemeral', '--spec', 'example'] },
  components: { play: components, flags: ['--ephemeral', '--cloud'] },
  application: { play: application },
  diagnosis: { play: diagnosis },
  raft: { play: raft, flags: ['--ephemeral', '--spec', 'ha'] },
  rehearse: { play: rehearse },
  objects: { play: objectPictures },
  'close-ups': { play: closeUps, flags: ['--lab', 'standard'] },
  'real-cluster': { play: realCluster, flags: ['--ephemeral', '--spec', 'example'] },
  site: { play: site, flags: ['--ephemeral', '--spec', 'single'] },
}
