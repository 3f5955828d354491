/**
 * The words that a new user sees in the first half hour, in `test/transcripts/screens`. `--update` rewrites them, and
 * ORRERY_CONTACT_SHEET=1 also saves the screens as `test-results/screens/index.html`.
 */
import { join } from 'node:path'
import { connectBridge } from '../support/bridge-client.ts'
import { root, startLab, type LabProcess } from '../support/lab-process.ts'
import { ContactSheet } from './contact-sheet.ts'
import { testFirstHalfHour } from './first-half-hour.ts'
import { seededEnv } from './fixed-seed.ts'

let lab: LabProcess | undefined

testFirstHalfHour({
  sheet: process.env.ORRERY_CONTACT_SHEET ? new ContactSheet(join(root, 'test-results/screens')) : undefined,
  async open(page) {
    lab = await startLab(['--no-open', '--spec', 'single'], { env: seededEnv })
    const bridge = await connectBridge(lab.facts.window!)
    await bridge.call('time.pause', null)
    await page.goto(lab.facts.window!)
    return bridge
  },
  stop: () => lab?.stop(),
})
