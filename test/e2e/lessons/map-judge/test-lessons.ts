/** Declares the tests of the map's judge. `-t` with a lesson's id runs only that lesson. */
import { mkdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Browser, Page } from 'playwright-core'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { builtInIds, builtInLesson } from '../../../../main/lab/lessons/format/catalogue.ts'
import type { Bridge } from '../../../../preload/contract/bridge.ts'
import { guideId } from '../../../../preload/contract/lessons.ts'
import { sampleLessons } from '../../../lessons/sample.ts'
import { connectBridge } from '../../support/bridge-client.ts'
import { launchBrowser } from '../../support/browser.ts'
import { root, startLab, type LabProcess } from '../../support/lab-process.ts'
import { seededEnv } from '../../transcripts/fixed-seed.ts'
import { watchPage } from '../../transcripts/views/quiet-page.ts'
import type { Claim } from './chapter-claims.ts'
import { emptyVerdict, judgeStory } from './compare.ts'
import { LessonPlayer, type Scene } from './play-lesson.ts'

const partCount = 3
/** Its cluster has only etcd, so its chapters name no object. Only their colours are judged. */
const withoutObjects = 'tour/build-1-etcd'
const results = join(root, 'test-results/map-judge')

/** Each lesson must have claims, and one of each type in `expected`, so that the judge cannot pass by finding none. */
export function testLessons(ids: readonly string[], expected: readonly Claim['type'][] = []): void {
  let lab: LabProcess
  let browser: Browser
  let bridge: Bridge
  let page: Page

  beforeAll(async () => {
    ;[lab, browser] = await Promise.all([
      startLab(['--no-open', '--spec', 'single'], { env: seededEnv }),
      launchBrowser(),
    ])
    bridge = await connectBridge(lab.facts.window!)
    await bridge.call('time.pause', null)
    // Large enough that every pod has a cell with its name.
    page = await browser.newPage({ viewport: { width: 1920, height: 1200 }, reducedMotion: 'reduce' })
    await watchPage(page)
    await page.goto(lab.facts.window!)
    // Painting without a GPU is slow.
    await page.evaluate(() => (document.documentElement.style.opacity = '0'))
  })
  afterAll(async () => {
    await browser?.close()
    await lab?.stop()
  })

  test.each(ids)('the map shows what each chapter of %s says', async (id) => {
    const verdict = emptyVerdict()
    const stories: Scene[][] = []
    for await (const scenes of new LessonPlayer(page, bridge, builtInLesson(id)).stories()) {
      judgeStory(scenes, verdict)
      stories.push(scenes)
    }
    mkdirSync(results, { recursive: true })
    writeFileSync(join(results, `${id.replace('/', '-')}.json`), JSON.stringify({ verdict, stories }))
    expect(verdict.misses).toEqual([])
    expect(verdict.chapters).toBeGreaterThan(0)
    expect(Object.keys(verdict.compared).length > 0).toBe(id !== withoutObjects)
    expect(Object.keys(verdict.compared)).toEqual(expect.arrayContaining([...expected]))
  })
}

/** Plays a part of the tours, so that the parts can run side by side. CI plays one tour of each part. */
export function testTours(part: number): void {
  const tours = builtInIds().filter((id) => id.startsWith('tour/') && id !== guideId)
  const ids = tours.filter((_, index) => index % partCount === part - 1)
  testLessons(sampleLessons(ids, 1))
}
