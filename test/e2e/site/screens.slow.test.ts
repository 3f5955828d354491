/** The first half hour against the desktop's transcripts. Nothing in it needs the desktop, so no word may differ. */
import { testFirstHalfHour } from '../transcripts/first-half-hour.ts'
import { openWithBridge } from './support/site-bridge.ts'
import { serveSite, siteFolder, type StaticServer } from './support/static-server.ts'
import { seededFiles } from '../transcripts/fixed-seed.ts'

let site: StaticServer | undefined

testFirstHalfHour({
  isReadOnly: true,
  async open(page) {
    site = await serveSite(seededFiles(siteFolder))
    // A browser that does not promise this gets a notice, which progress.slow.test.ts checks.
    await page.addInitScript('navigator.storage.persist = async () => true')
    const bridge = await openWithBridge(page, site.url)
    await page.getByRole('button', { name: 'Explore freely' }).click()
    await page.getByRole('button', { name: 'Lab standard' }).waitFor()
    await page.locator('.xterm-rows').getByText('root@controlplane').waitFor()
    await bridge.call('time.pause', null)
    return bridge
  },
  stop: () => site?.stop(),
})
