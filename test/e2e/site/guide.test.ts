import { expect, onTestFinished, test } from 'vitest'
import { builtInLesson } from '../../../main/lab/lessons/format/catalogue.ts'
import { guideId } from '../../../preload/contract/lessons.ts'
import { launchChromium } from './support/chromium.ts'
import { takeLesson } from './support/learner.ts'
import { serveSite } from './support/static-server.ts'

test('a first visit opens the guide, which passes in Chromium', { timeout: 600_000 }, async () => {
  const site = await serveSite()
  onTestFinished(() => site.stop())
  const driver = await launchChromium()
  onTestFinished(() => driver.close())
  await takeLesson(driver, site.url, builtInLesson(guideId))
  expect(site.requests.filter(({ status }) => status !== 200)).toEqual([])
})
