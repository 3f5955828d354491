import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { builtInLesson } from '../../../main/lab/lessons/format/catalogue.ts'
import { readPathsFile } from '../../../main/lab/lessons/progress/study-paths.ts'
import { guideId } from '../../../preload/contract/lessons.ts'
import { foundationsPath } from '../../../preload/contract/study.ts'
import { sampleLessons } from '../../lessons/sample.ts'
import { browserNames, lacks, launchDriver } from './support/browsers.ts'
import type { Driver } from './support/driver.ts'
import { takeLesson } from './support/learner.ts'
import { serveSite, type StaticServer } from './support/static-server.ts'

/** With the optional ones. */
const all = readPathsFile()
  .find(({ id }) => id === foundationsPath)!
  .sections.flatMap(({ lessons }) => lessons)
const lessonIds = sampleLessons(all, 1)

for (const name of browserNames)
  describe.skipIf(lacks(name))(name, { timeout: 900_000 }, () => {
    let site: StaticServer
    let driver: Driver

    beforeAll(async () => {
      site = await serveSite()
      driver = await launchDriver(name)
    })
    afterAll(async () => {
      await driver?.close()
      await site?.stop()
    })

    test.each(name === 'webkit' ? [guideId] : lessonIds)('%s', async (id) => {
      const earlier = site.requests.length
      await takeLesson(driver, `${site.url}?lesson=${id}`, builtInLesson(id))
      expect(site.requests.slice(earlier).filter(({ status }) => status !== 200)).toEqual([])
    })
  })
