import { afterAll, beforeAll, expect, onTestFinished, test, vi } from 'vitest'
import { runInSequence } from '../../support/sequence.ts'
import { fitsPanel, panelHeight, panelRoom } from '../../transcripts/support/panel-fit.ts'
import { skip, typeCommand } from '../branches/branch-story.ts'
import { connectBridge, firstEvent } from '../support/bridge-client.ts'
import { launchBrowser } from '../support/browser.ts'
import { startLab } from '../support/lab-process.ts'
import { unmarked } from '../../../main/text/marked-text.ts'
import { closeStory, openStory, storyPanel } from './walk-story.ts'

vi.setConfig({ testTimeout: 300_000, hookTimeout: 180_000 })
/** One line. A word at a line's end can fall either way. */
const tolerance = 20
let lab, bridge, browser, page

runInSequence()
beforeAll(async () => {
  ;[lab, browser] = await Promise.all([startLab(['--ephemeral', '--no-open', '--seed', '90']), launchBrowser()])
  bridge = await connectBridge(lab.facts.window)
  await bridge.call('settings.set', { welcomed: true })
  page = await browser.newPage({ viewport: { width: 1366, height: 716 }, reducedMotion: 'reduce' })
  page.setDefaultTimeout(120_000)
  await page.goto(lab.facts.window)
  await skip(bridge, 70_000)
})
afterAll(async () => void (await Promise.all([browser?.close(), lab?.stop()])))

/** Without a scroll bar, which narrows only a story that does not fit. */
const measure = () =>
  storyPanel(page).evaluate((panel) => {
    const [header, whole] = ['header', '.whole'].map((each) => panel.querySelector(each))
    whole.style.scrollbarWidth = 'none'
    const { top } = header.getBoundingClientRect()
    return {
      room: whole.getBoundingClientRect().bottom - top,
      height: whole.lastElementChild.getBoundingClientRect().bottom - top + whole.scrollTop,
      scrolls: whole.scrollHeight > whole.clientHeight,
      // As marked text, because a name is wider than prose.
      upcoming: [...panel.querySelectorAll('.next .sentence > *')]
        .map(({ tagName, textContent }) => (tagName === 'BDI' ? `\`${textContent}\`` : textContent))
        .join(''),
    }
  })

async function expectEstimated(subject) {
  await bridge.call('time.pause', null)
  onTestFinished(() => bridge.call('time.resume', null))
  await openStory(page, subject)
  await page.locator('svg.storyboard').waitFor()
  const { id } = (await firstEvent(bridge, 'observe.commands', null)).find(({ title }) => title.startsWith(subject))
  const story = await firstEvent(bridge, 'observe.story', { subject: { type: 'command', id }, deltas: false })
  await storyPanel(page)
    .getByText(unmarked(story.chapters.at(-1).sentence))
    .first()
    .waitFor()
  const { room, height, scrolls, upcoming } = await measure()
  expect(room).toBe(panelRoom)
  expect(Math.abs(panelHeight(story, upcoming) - height)).toBeLessThanOrEqual(tolerance)
  if (Math.abs(height - room) > tolerance) expect(fitsPanel(story, upcoming)).toBe(!scrolls)
  await closeStory(page)
}

test.each([
  ['kubectl create deploy', 'web --image=nginx:1.26 --replicas=3', 'created'],
  ['kubectl set image', 'deploy web nginx=nginx:1.27', 'updated'],
  ['kubectl run', 'typo --image=nginx:1.277', 'created'],
  ['kubectl drain', 'worker-1 --ignore-daemonsets --delete-emptydir-data --force', 'drained'],
])('the estimate of the panel’s height holds for %s', async (subject, rest, answer) => {
  await typeCommand(page, `clear; ${subject} ${rest}`, answer)
  await skip(bridge, 60_000)
  await expectEstimated(subject)
})

test('and for a story with a countdown', async () => {
  await bridge.call('faults.powerOff', { machine: 'worker-2' })
  await skip(bridge, 100_000)
  await expectEstimated('Power off worker-2')
})
