import type { Locator, Page } from 'playwright-core'
import { expect } from 'vitest'
import type { Bridge } from '../../../preload/contract/bridge.ts'
import { until } from '../../support/until.ts'

const limitMs = 120_000

/** From the empty map of a stored lab: opens the example, orders, puts the shop back, and returns to both labs. */
export async function walkExample(page: Page, bridge: Bridge): Promise<void> {
  page.setDefaultTimeout(limitMs)
  const button = (name: string): Locator => page.getByRole('button', { name, exact: true })
  const order = async (): Promise<void> => {
    await button('Order: Follow one order').click()
    await page.getByRole('heading', { name: /201 Created/ }).waitFor()
    await page.getByRole('note', { name: 'What to watch' }).getByText('Follow one order').waitFor()
    await button('Back to Things to try').click()
  }
  const path = 'shop/services/storefront/page.js'
  const source = (): Promise<string | null> => bridge.call('workspace.read', { path })

  await button('Open the example shop').click()
  await order()

  // A button follows the cluster, whoever ends its fault.
  await button('Stop: Take the cache away').click()
  await button('Bring it back: Take the cache away').click()
  await button('Stop: Take the cache away').waitFor()
  await button('Power off: Power off a zone').click()
  await button('Power on: Power off a zone').waitFor()
  await bridge.call('faults.powerOn', { machine: 'worker-3' })
  await button('Power off: Power off a zone').waitFor()

  const base = (await source())!
  await bridge.call('workspace.write', { path, base, text: '// mine' })
  await button('Put the shop back…').click()
  await page.getByRole('alertdialog').getByText('services/storefront/page.js').waitFor()
  await button('Cancel').click()
  expect(await source()).toBe('// mine')
  await button('Put the shop back…').click()
  await button('Put it back').click()
  await page.getByText('The shop is starting').waitFor()
  await until('the original file', limitMs, async () => (await source()) === base, 200)
  await order()

  await bridge.call('lab.switch', { name: 'standard' })
  await button('Open the example shop').waitFor()
  expect(await source()).toBeNull()
  await button('Open the example shop').click()
  await page.getByRole('region', { name: 'Things to try' }).waitFor()
  expect((await bridge.call('lab.list', null)).map(({ name }) => name).sort()).toEqual(['example', 'standard'])
}
