import { expect, onTestFinished, test } from 'vitest'
import { expectAccessible } from '../support/accessibility.ts'
import { openTab, switchSide } from '../support/frame.ts'
import { button, typeCommand } from '../branches/branch-story.ts'
import { launchBrowser } from '../support/browser.ts'
import { startLab } from '../support/lab-process.ts'

test('the cloud picture follows a load balancer through an outage, its creation and its deletion', async () => {
  const [lab, browser] = await Promise.all([
    startLab(['--ephemeral', '--no-open', '--cloud', '--nodes', '1', '--speed', '3']),
    launchBrowser(),
  ])
  onTestFinished(async () => void (await Promise.all([browser.close(), lab.stop()])))
  const page = await browser.newPage({ viewport: { width: 1280, height: 720 }, reducedMotion: 'reduce' })
  page.setDefaultTimeout(60_000)
  await page.goto(`${lab.facts.window}#/cloud`)
  const caption = (hasText: RegExp) => page.locator('figcaption', { hasText }).waitFor()
  const services = page.getByRole('region', { name: 'Service controller' })
  async function chooseInMenu(name: string): Promise<void> {
    await page.locator('main').getByRole('button', { name: 'More', exact: true }).click()
    await page.getByRole('menuitem', { name, exact: true }).click()
  }

  await button(page, /to worker-1$/).waitFor()
  await caption(/Now\s+No Service has the type LoadBalancer/)
  await services.getByText('no Service of type LoadBalancer').waitFor()
  await chooseInMenu('Outage')
  await page.getByText('every call fails').waitFor()
  await typeCommand(page, 'kubectl create service loadbalancer shop --tcp=80', 'created')
  await caption(/failed to set up a cloud load balancer for Service shop/)
  await services.getByText('PutLoadBalancer failed').waitFor()
  await services.getByText(/unavailable/).waitFor()
  await services.getByText('no load balancer', { exact: true }).waitFor()

  await chooseInMenu('End the fault')
  // Ending the fault is the last thing that the user did, and the retry belongs to the command before it.
  await caption(/Now\s+Service shop has the load balancer 203\.0\.113\.1/)
  await switchSide(page, 'Earlier work').click()
  await caption(/external IP 203\.0\.113\.1/)
  // That choice is the cloud's alone.
  await page.getByRole('navigation').getByText('kube-proxy', { exact: true }).click()
  await caption(/^\s*Now/)
  expect(page.url()).not.toContain('follow=')
  await page.getByRole('navigation').getByText('Cloud', { exact: true }).click()
  await switchSide(page, 'Earlier work').click()
  await caption(/external IP 203\.0\.113\.1/)
  await switchSide(page, 'Now').click()
  await button(services, 'shop IP 203.0.113.1').waitFor()
  await expectAccessible(page)
  await button(services, /^203\.0\.113\.1/).click()
  await page.getByRole('row', { name: /default\/shop 203\.0\.113\.1/ }).waitFor()
  await page.getByRole('row', { name: /worker-1 default\/shop passes/ }).waitFor()

  await typeCommand(page, 'kubectl delete service shop', 'deleted')
  await openTab(page, 'Picture')
  await caption(/shop was deleted, so it removed the load balancer/)
  await services.getByText('DeleteLoadBalancer').waitFor()
  await expect.poll(() => services.getByRole('button').count(), { timeout: 30_000 }).toBe(0)
}, 180_000)
