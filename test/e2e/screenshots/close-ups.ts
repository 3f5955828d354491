/** The reference's pictures of one part of the window. They share a lab, so their order matters. */
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Page } from 'playwright-core'
import { button, region } from '../branches/branch-story.ts'
import { inspect, inspectorOf } from '../objects/inspector-page.ts'
import { chooseFromMenu } from '../support/frame.ts'
import type { LabProcess } from '../support/lab-process.ts'
import { connectMcp, mcpServer } from '../support/mcp-client.ts'
import { closeStory, expectOffered, storyLine, storyPanel } from '../window/walk-story.ts'
import { picture } from './camera.ts'
import { openWindow } from './scene.ts'

type Stage = Awaited<ReturnType<typeof openWindow>> & { readonly lab: LabProcess; readonly page: Page }

/** Runs a command, and waits for its answer and the next prompt. */
async function enter(page: Page, command: string, answer: string): Promise<void> {
  const rows = page.locator('.xterm-rows:visible')
  const prompt = /root@[\w-]+:\S*#\s*$/
  await rows.filter({ hasText: prompt }).waitFor()
  await page.locator('.xterm:visible textarea').focus()
  await page.keyboard.insertText(command)
  await rows.filter({ hasText: /[^#\s]\s*$/ }).waitFor()
  await page.keyboard.press('Enter')
  await rows.filter({ hasText: answer }).filter({ hasText: prompt }).waitFor()
}

async function apply({ lab, kubectl }: Stage, ...items: object[]): Promise<void> {
  const file = join(lab.home, 'objects.json')
  writeFileSync(file, JSON.stringify({ apiVersion: 'v1', kind: 'List', items }))
  await kubectl('apply', '-f', file)
}

async function deployWeb({ kubectl, skip }: Stage): Promise<void> {
  await kubectl('create', 'deployment', 'web', '--image=nginx:1.27', '--replicas=3', '--port=80')
  await kubectl('expose', 'deployment', 'web')
  await skip(60_000)
}

async function terminal({ page }: Stage): Promise<void> {
  await page.setViewportSize({ width: 800, height: 600 })
  await chooseFromMenu(page, 'Terminal menu', 'Maximise the terminal')
  await page.setViewportSize({ width: 840, height: 330 })
  await enter(page, 'clear', '#')
  await enter(page, 'kubectl get pods', 'Running')
  await enter(page, 'kubectl get service wbe', 'NotFound')
  await page.getByRole('status', { name: 'Hint' }).getByText('web').first().waitFor()
  await picture(page, 'terminal', region(page, 'Terminal'))

  await enter(page, 'clear', '#')
  await enter(page, 'ssh worker-1', 'root@worker-1')
  await enter(page, 'systemctl status kubelet | grep Active', 'running')
  await enter(page, 'ls /etc/kubernetes /var/lib/kubelet', 'config.yaml')
  await picture(page, 'node-shell', region(page, 'Terminal'))
  await enter(page, 'exit', 'root@controlplane')
  await page.setViewportSize({ width: 800, height: 600 })
  await button(region(page, 'Terminal'), /^Restore/).click()
}

async function consent({ page, click }: Stage): Promise<void> {
  await page.setViewportSize({ width: 800, height: 600 })
  await page.locator('.xterm:visible textarea').focus()
  await page.keyboard.insertText('clear; kubectl apply -f https://k8s.io/examples/pods/simple-pod.yaml')
  await page.keyboard.press('Enter')
  await button(page, 'Deny').click({ trial: true })
  await picture(page, 'consent', region(page, 'Download request'))
  await click('Deny')
}

async function notSimulated(stage: Stage): Promise<void> {
  const { page, click, kubectl, skip } = stage
  await page.setViewportSize({ width: 800, height: 600 })
  await enter(page, 'clear; strace ls', 'orrery:')
  const spec = {
    containers: [{ name: 'nginx', image: 'nginx:1.27', volumeMounts: [{ name: 'shared', mountPath: '/shared' }] }],
    volumes: [{ name: 'shared', nfs: { server: 'files.test', path: '/' } }],
  }
  await apply(stage, { apiVersion: 'v1', kind: 'Pod', metadata: { name: 'archive' }, spec })
  await skip(10_000)
  await kubectl('delete', 'pod', 'archive', '--now')
  await click(/^\d+ not simulated$/)
  await picture(page, 'not-simulated', page.getByRole('dialog'))
  await page.keyboard.press('Escape')
}

async function call(stage: Stage): Promise<void> {
  const { page, go, kubectl, skip } = stage
  const metadata = { name: 'proxy', labels: { app: 'proxy' } }
  const configuration = 'server {\n  listen 80;\n  location / {\n    proxy_pass http://web;\n  }\n}\n'
  const volumeMounts = [{ name: 'configuration', mountPath: '/etc/nginx/conf.d' }]
  const spec = {
    containers: [{ name: 'nginx', image: 'nginx:1.27', volumeMounts }],
    volumes: [{ name: 'configuration', configMap: { name: 'proxy' } }],
  }
  await apply(
    stage,
    { apiVersion: 'v1', kind: 'ConfigMap', metadata, data: { 'default.conf': configuration } },
    { apiVersion: 'v1', kind: 'Pod', metadata, spec },
    { apiVersion: 'v1', kind: 'Service', metadata, spec: { selector: metadata.labels, ports: [{ port: 80 }] } },
  )
  await kubectl('run', 'client', '--image=busybox', '--', 'sleep', 'infinity')
  await skip(30_000)
  await page.setViewportSize({ width: 1280, height: 640 })
  await go('map')
  await enter(page, 'clear', '#')
  await enter(page, 'kubectl exec client -- wget -qO- proxy', '</html>')
  await expectOffered(page, 'kubectl exec')
  await storyLine(page).getByRole('button', { name: 'Look closer at the story' }).click()
  await chooseFromMenu(page, 'Terminal menu', 'Hide the terminal')
  await page.getByRole('group', { name: 'The call’s picture' }).waitFor()
  await picture(page, 'call', page.getByRole('main'), storyPanel(page))
  await closeStory(page)
}

async function inspector({ page, click }: Stage): Promise<void> {
  await page.setViewportSize({ width: 1100, height: 600 })
  await inspect(page, 'deployments.apps', 'web')
  await page.getByLabel('Search in this table').clear()
  await picture(page, 'inspector', page.getByRole('main'), inspectorOf(page))
  await click('Close the inspector')
}

async function usage(stage: Stage): Promise<void> {
  const { page, click, kubectl, skip } = stage
  const leak = 'while true; do stress --vm 1 --vm-bytes 4M --vm-hang 0 & sleep 15; done'
  const resources = { requests: { cpu: '50m', memory: '48Mi' }, limits: { memory: '96Mi' } }
  const containers = [{ name: 'cache', image: 'polinux/stress', command: ['sh', '-c', leak], resources }]
  await apply(stage, { apiVersion: 'v1', kind: 'Pod', metadata: { name: 'cache' }, spec: { containers } })
  await skip(480_000)
  await page.setViewportSize({ width: 860, height: 560 })
  await inspect(page, 'pods', 'cache')
  await click(/^Usage over time/)
  await page.getByText('Last sample').waitFor()
  await picture(page, 'usage', inspectorOf(page))
  await click('Close the inspector')
  await kubectl('delete', 'pod', 'cache', '--now')
}

async function missingImage({ page, go, kubectl, skip }: Stage): Promise<void> {
  await kubectl('create', 'deployment', 'shop', '--image=myapp:v1', '--port=8080')
  await skip(30_000)
  await page.setViewportSize({ width: 860, height: 760 })
  await go('problems')
  const problem = page.locator('.problem', { hasText: 'myapp:v1' })
  const summary = problem.getByRole('button').first()
  if ((await summary.getAttribute('aria-expanded')) === 'false') await summary.click()
  await problem.getByRole('button', { name: 'placeholder' }).waitFor()
  await picture(page, 'missing-image', problem)
  await kubectl('delete', 'deployment', 'shop')
}

async function addons({ page, go, click, skip }: Stage): Promise<void> {
  await page.setViewportSize({ width: 860, height: 900 })
  await go('settings')
  await click('Enable Ingress')
  await button(page, 'Disable Ingress').waitFor()
  await skip(60_000)
  const panel = page.locator('section', { has: button(page, 'Disable Ingress') }).last()
  await panel.scrollIntoViewIfNeeded()
  await page.getByText('Add-on enabled').waitFor({ state: 'detached' })
  await picture(page, 'addons', panel)
}

/** Needs the Ingress add-on. */
async function routeTest({ page, click, kubectl, skip }: Stage): Promise<void> {
  await kubectl('create', 'ingress', 'shop', '--rule=shop.test/api*=proxy:80', '--rule=shop.test/*=web:80')
  await skip(60_000)
  await page.setViewportSize({ width: 900, height: 640 })
  await inspect(page, 'ingresses.networking.k8s.io', 'shop')
  await chooseFromMenu(page, 'Actions', 'Test reachability')
  await click('Close the inspector')
  await page.getByRole('textbox', { name: 'Path' }).fill('/api/orders')
  await page.getByText('The request goes to Service proxy.').waitFor()
  await picture(page, 'route-test', page.getByRole('main'))
}

async function diagnostics({ page, go }: Stage): Promise<void> {
  await page.setViewportSize({ width: 760, height: 380 })
  await go('problems')
  // By key, because the pointer closes a submenu when it leaves.
  await button(page, 'Menu').press('Enter')
  await page.getByRole('menuitem', { name: 'Help' }).press('ArrowRight')
  await page.getByRole('menuitem', { name: 'Copy diagnostics' }).focus()
  await picture(page, 'diagnostics')
  await page.keyboard.press('Escape')
}

async function assistant({ lab, page, go, click }: Stage): Promise<void> {
  await page.setViewportSize({ width: 1000, height: 700 })
  await go('settings')
  await page.getByRole('radio', { name: 'Read, and try commands on a copy' }).check()
  const mcp = await connectMcp(mcpServer(lab.home), 'My assistant')
  try {
    await mcp.call('problems')
    await mcp.kubectl('get pods -o wide')
    await mcp.kubectl('logs proxy')
    await mcp.call('story', { id: 'Deployment/default/web' })
    await click('Assistant')
    await picture(page, 'assistant', page.getByRole('dialog'))
    await page.getByRole('dialog').getByRole('radio', { name: 'Off' }).check()
    await page.keyboard.press('Escape')
  } finally {
    await mcp.client.close()
  }
}

async function checkpoints({ page, click, skip }: Stage): Promise<void> {
  await page.setViewportSize({ width: 1000, height: 700 })
  await click('Lab standard')
  for (const name of ['working', 'before-upgrade']) {
    await skip(60_000)
    await page.getByLabel('Checkpoint name').fill(name)
    await click('Save checkpoint')
    await page.getByRole('group', { name }).waitFor()
  }
  await picture(page, 'checkpoints', page.getByRole('dialog'))
  await page.keyboard.press('Escape')
}

async function exercise({ page, go, click, kubectl, skip }: Stage): Promise<void> {
  await page.setViewportSize({ width: 1100, height: 640 })
  await go('map')
  await click('Terminal')
  await kubectl('set', 'selector', 'service', 'web', 'app=wbe')
  await skip(10_000)
  await click('Lab standard')
  await click('Make an exercise from this lab')
  const panel = region(page, 'Make an exercise')
  await panel.waitFor()
  await enter(page, 'kubectl set selector service web app=web', 'selector updated')
  await region(page, 'Your commands').waitFor()
  await click('It is repaired')
  await panel.getByLabel('Task').fill('Nobody can reach the Service web. Repair it.', { timeout: 400_000 })
  await picture(page, 'exercise', panel)
}

export async function closeUps(lab: LabProcess, page: Page): Promise<void> {
  const stage = { ...(await openWindow(lab, page)), lab, page }
  const withTerminal = [deployWeb, terminal, consent, notSimulated, call]
  const rest = [inspector, usage, missingImage, addons, routeTest, diagnostics, assistant, checkpoints, exercise]
  for (const play of [...withTerminal, ...rest]) await play(stage)
}
