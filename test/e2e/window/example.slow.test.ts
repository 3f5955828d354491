import { onTestFinished, test } from 'vitest'
import { connectBridge } from '../support/bridge-client.ts'
import { chromiumPath, launchBrowser } from '../support/browser.ts'
import { startLab } from '../support/lab-process.ts'
import { walkExample } from './example-walk.ts'

test.runIf(chromiumPath)(
  'the example opens from the empty map, and can be put back',
  { timeout: 600_000 },
  async () => {
    const [lab, browser] = await Promise.all([startLab(['--no-open']), launchBrowser()])
    onTestFinished(async () => void (await Promise.all([browser.close(), lab.stop()])))
    const bridge = await connectBridge(lab.facts.window!)
    await bridge.call('settings.set', { welcomed: true })
    const page = await browser.newPage({ viewport: { width: 1366, height: 716 }, reducedMotion: 'reduce' })
    await page.goto(lab.facts.window!)
    await walkExample(page, bridge)
  },
)
