/** A rollout that loses requests, and a branch in which it loses none. Shared by the test and the screenshots. */
import { join } from 'node:path'
import type { Locator, Page } from 'playwright-core'
import type { Bridge } from '../../../preload/contract/bridge.ts'
import { until } from '../../support/until.ts'
import { connectBridge } from '../support/bridge-client.ts'
import { orrery, root, type LabProcess } from '../support/lab-process.ts'
import { chooseForBranch, chooseInLately, shownSide } from '../support/frame.ts'

export type Scene = 'traffic' | 'rollout' | 'loss' | 'branch' | 'fix' | 'no-loss' | 'compare'

const deployments = '/apis/apps/v1/namespaces/default/deployments'

const rollout = 'kubectl set image deployment/web nginx=nginx:1.28'
const probed = { name: 'nginx', image: 'nginx:1.28', readinessProbe: { httpGet: { port: 80 }, periodSeconds: 1 } }
const patch = JSON.stringify({ spec: { template: { spec: { containers: [probed] } } } })
const rolloutWithProbe = `kubectl patch deployment web -p '${patch}'`

export const button = (scope: Page | Locator, name: string | RegExp): Locator =>
  scope.getByRole('button', { name, exact: true })
export const region = (page: Page, name: string): Locator => page.getByRole('region', { name, exact: true })

export async function runInPalette(page: Page, title: string): Promise<void> {
  await button(page, 'Command palette').click()
  await page.getByRole('combobox', { name: 'Search' }).fill(title)
  await page.getByRole('option', { name: title }).first().click()
}

export async function typeCommand(page: Page, command: string, answer: string): Promise<void> {
  // The middle may show an earlier command, and a click on that opens its story.
  const terminal = page.locator('.xterm', { hasText: 'root@' })
  await terminal.click({ position: { x: (await terminal.boundingBox())!.width - 30, y: 8 } })
  await page.keyboard.insertText(command)
  await page.keyboard.press('Enter')
  await page.locator('.xterm', { hasText: answer }).waitFor()
}

/** Fast-forwards the clock of the lab that the window shows. */
export async function skip(bridge: Bridge, durationMs: number): Promise<void> {
  await bridge.call('time.pause', null)
  await bridge.call('time.step', { durationMs })
  await bridge.call('time.resume', null)
}

async function finishRollout(bridge: Bridge): Promise<void> {
  await until('the rollout ends', 90_000, async () => {
    await skip(bridge, 5_000)
    const { body } = await bridge.call('api.request', { method: 'GET', path: `${deployments}/web` })
    const { status } = JSON.parse(body) as { status: Record<string, number | undefined> }
    const counts = [status.replicas, status.updatedReplicas, status.availableReplicas]
    return counts.every((count) => count === 3) && !status.terminatingReplicas
  })
  await skip(bridge, 3_000)
}

export async function playBranchStory(lab: LabProcess, page: Page, at: (scene: Scene) => Promise<void>): Promise<void> {
  const bridge = await connectBridge(lab.facts.window!)
  const manifest = join(root, 'resources', 'manifests', 'traffic-demo.yaml')
  const { code, stderr } = await orrery(['kubectl', 'apply', '-f', manifest], { KUBECONFIG: lab.facts.kubeconfig })
  if (code !== 0) throw new Error(stderr)
  await finishRollout(bridge)
  await bridge.call('settings.set', { welcomed: true })
  await page.goto(lab.facts.window!)

  await runInPalette(page, 'Send traffic to Service web')
  // New pods refuse requests only briefly, so a low rate could lose none by chance.
  await page.getByRole('spinbutton', { name: 'Requests per second' }).fill('100')
  await button(page.getByRole('dialog'), 'Start').click()
  const strip = region(page, 'Traffic')
  await strip.waitFor()
  await skip(bridge, 10_000)
  await strip.getByText('No failed requests').waitFor()
  await at('traffic')

  await typeCommand(page, rollout, 'image updated')
  await at('rollout')
  await finishRollout(bridge)
  await strip.getByRole('list', { name: 'Causes of failures' }).waitFor()
  await at('loss')

  await chooseInLately(page, 'set image', 'Go to this moment')
  await button(page, 'Branch before this command').click()
  await shownSide(page, 'Branch').waitFor({ timeout: 90_000 })
  await strip.getByText('No failed requests').waitFor()
  await at('branch')

  await typeCommand(page, rolloutWithProbe, 'patched')
  await at('fix')
  await finishRollout(bridge)
  await at('no-loss')

  // The comparison covers only the time that both labs have reached.
  const { now } = await bridge.call('branch.compare', {})
  if (now.original < now.branch) {
    await bridge.call('branch.show', { side: 'original' })
    await skip(bridge, now.branch - now.original)
    await shownSide(page, 'Original').waitFor()
    await button(region(page, 'Branch'), 'Branch').click()
    await shownSide(page, 'Branch').waitFor()
  }

  await chooseForBranch(page, 'Compare')
  await region(page, 'Objects').getByText('readinessProbe:').waitFor()
  await at('compare')
}
