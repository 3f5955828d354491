import { existsSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Locator } from 'playwright-core'
import { beforeAll, describe, expect, test } from 'vitest'
import { ExamStore } from '../../../main/lab/lessons/exam/store.ts'
import { fixturePlan } from '../../../main/lab/lessons/exam/testing/fixtures.ts'
import { runInPalette } from '../branches/branch-story.ts'
import { expectAccessible } from '../support/accessibility.ts'
import { hasDesktop } from '../support/desktop-app.ts'
import { fileList } from '../support/frame.ts'
import {
  app,
  bringBackNewest,
  button,
  closeLabs,
  confirm,
  deleted,
  destroy,
  expectWork,
  go,
  hasObject,
  home,
  inLabs,
  inPalette,
  labs,
  launch,
  patient,
  question,
  relaunch,
  run,
  succeeds,
  survivesAccidents,
  toast,
  trashed,
  tryWholly,
  undoFromToast,
  useHome,
  type Destroyer,
} from './destroyers.ts'
import { doubleClick } from './double-clicks.ts'

describe.runIf(hasDesktop)(
  'a double click destroys no work, and a confirmed action can be undone',
  { timeout: 600_000 },
  () => {
    const inLab = (...parts: string[]): string => join(home, 'labs', ...parts)

    useHome()
    beforeAll(async () => {
      new ExamStore(home).create(fixturePlan([{}]))
      await launch(['--lab', 'mine', '--cloud', '--nodes', '2'])
      await button('Explore freely').click()
      await run('kubectl create configmap work')
    }, 240_000)

    test('Power off starts one fault, and a stepper takes every click', async () => {
      await go('map/node/worker-1')
      await doubleClick(app, button('Power off', app.page.getByRole('main')))
      await app.page.getByText('worker-1 is powered off').first().waitFor()
      expect(await succeeds('ssh worker-1 true')).toBe(false)
      await go('map/node/worker-1')
      await doubleClick(app, button('Power on', app.page.getByRole('main')).first())
      await run('ssh worker-1 true')

      const tabs = app.page.getByRole('tablist', { name: 'Terminals' }).getByRole('tab')
      await button('New terminal').dblclick()
      await expect.poll(() => tabs.count(), patient).toBe(3)
    })

    const reset = { title: 'Reset the lab?', action: 'Reset', hasWork: hasObject('configmap work') }

    test('Reset in Settings', () => tryWholly({ ...reset, reach: () => go('settings').then(() => button('Reset…')) }))

    test('Reset in Labs, and in the palette', async () => {
      await survivesAccidents({ ...reset, reach: () => inLabs('Reset…', 'listitem', 'mine') })
      await survivesAccidents({ ...reset, reach: inPalette('Reset the lab') })
    })

    test('Remove worker', async () => {
      await run('ssh worker-2 touch /srv/work')
      await tryWholly({
        reach: () => inLabs('Remove worker…', 'listitem', 'mine'),
        title: 'Remove a worker?',
        action: 'Remove worker',
        hasWork: async () => (await hasObject('node worker-2')()) && succeeds('ssh worker-2 test -f /srv/work'),
      })
    })

    test('Restore a checkpoint', async () => {
      await (await inLabs('Save checkpoint', 'listitem', 'mine')).click()
      await labs().getByText('Saved “checkpoint”').waitFor()
      await run('kubectl create configmap later')
      await tryWholly({
        reach: () => inLabs('Restore…', 'group', 'checkpoint'),
        title: 'Restore the checkpoint?',
        action: 'Restore',
        hasWork: hasObject('configmap later'),
      })
    })

    test('Delete a checkpoint', () =>
      tryWholly({
        reach: () => inLabs('Delete…', 'group', 'checkpoint'),
        title: 'Delete the checkpoint?',
        action: 'Delete',
        hasWork: () => existsSync(inLab('mine', 'checkpoints', 'checkpoint')),
      }))

    test('Delete a lab', async () => {
      await (await inLabs('Duplicate…', 'listitem', 'mine')).click()
      await button('Duplicate').click()
      await (await inLabs('Delete…', 'listitem', 'mine-copy')).click({ trial: true })
      const notes = inLab('mine-copy', 'workspace', 'notes')
      writeFileSync(notes, 'mine')
      await tryWholly({
        reach: () => inLabs('Delete…', 'listitem', 'mine-copy'),
        title: 'Delete the lab?',
        action: 'Delete',
        hasWork: () => existsSync(notes) && readFileSync(notes, 'utf8') === 'mine',
      })
    })

    test('Erase an entry, in a list that scrolls', async () => {
      const before = trashed()
      const erase: Destroyer = {
        async reach() {
          await closeLabs()
          await runInPalette(app.page, 'Recently deleted')
          return button('Erase…', deleted()).last()
        },
        title: 'Erase it permanently?',
        action: 'Erase',
        hasWork: () => trashed() === before,
      }
      await survivesAccidents(erase)
      const bottomOf = async (target: Locator): Promise<number> => {
        const { y, height } = (await target.boundingBox())!
        return y + height
      }
      expect(
        await labs()
          .locator('.scroller')
          .evaluate((list) => list.scrollTop),
      ).toBeGreaterThan(0)
      expect(await bottomOf(button('Open the example shop', labs()))).toBeLessThan(await bottomOf(labs()))
      await expectAccessible(app.page, '.labs-dialog')
      await confirm(erase)
      await expect.poll(trashed, patient).toBe(before - 1)
    })

    test('Discard a draft', async () => {
      const drafts = (): Locator => app.page.getByRole('navigation', { name: 'Files and drafts' })
      await go('editor')
      await button('New manifest', drafts()).click()
      await app.page.locator('.cm-content').fill('# my draft')
      const name = await (await fileList(app.page)).locator('[aria-current=true]').getAttribute('title')
      const draft = (): Locator => drafts().getByTitle(name!)
      await tryWholly({
        async reach() {
          await fileList(app.page)
          await draft().click()
          return button('Discard…', app.page.getByRole('main'))
        },
        title: 'Discard the draft?',
        action: 'Discard',
        hasWork: () => go('editor').then(() => draft().isVisible()),
      })
      await draft().click()
      await app.page.locator('.cm-content').getByText('# my draft').waitFor()
    })

    test('Delete objects, and terminate an instance', async () => {
      const row = (): Locator => app.page.getByRole('row', { name: /\bwork\b/ })
      const deletion = { action: 'Delete', hasWork: hasObject('configmap work') }
      await survivesAccidents({
        ...deletion,
        async reach() {
          await go('objects/configmaps')
          await row().click()
          await button('Actions').click()
          return app.page.getByRole('menuitem', { name: 'Delete' })
        },
        title: 'Delete this ConfigMap?',
      })
      await go('objects/configmaps')
      await row().getByRole('checkbox').click()
      const selection = { ...deletion, reach: () => Promise.resolve(button('Delete…')), title: 'Delete 1 configmap?' }
      await survivesAccidents(selection)

      await go('cloud?tab=instances')
      await app.page.getByRole('row', { name: /worker-1/ }).click()
      await survivesAccidents({
        reach: () => Promise.resolve(button('Terminate worker-1…')),
        title: 'Terminate the instance?',
        action: 'Terminate',
        hasWork: () => succeeds('ssh worker-1 true'),
      })
    })

    test('Discard an exercise, and mark its start again', async () => {
      const panel = (): Locator => app.page.getByRole('region', { name: 'Make an exercise' })
      await runInPalette(app.page, 'Make an exercise from this lab')
      await panel().waitFor()
      await run('kubectl create configmap repair')
      const hasWork = (): Promise<boolean> => panel().getByText('create configmap repair').isVisible()
      const reaching = (name: string) => () => Promise.resolve(button(name, panel()))
      const discard = {
        reach: reaching('Close the exercise'),
        title: 'Discard the exercise?',
        action: 'Discard',
        hasWork,
      }
      await expectWork(discard, true)
      const markAgain = {
        reach: reaching('Mark the start again'),
        title: 'Mark the start again?',
        action: 'Mark it again',
        hasWork,
      }
      await survivesAccidents(markAgain)
      await undoFromToast(markAgain)
      await expectWork(markAgain, true)
      await tryWholly(discard)
      await closeLabs()
      await confirm(discard)
      await panel().waitFor({ state: 'detached' })
    })

    test('Discard a branch, and replace one', async () => {
      await runInPalette(app.page, 'Branch from here')
      await app.page.getByRole('region', { name: 'Branch', exact: true }).waitFor()
      await run('kubectl create configmap branched')
      const hasWork = hasObject('configmap branched')
      await survivesAccidents({
        reach: inPalette('Branch from here'),
        title: 'Replace the branch?',
        action: 'Replace',
        hasWork,
      })
      const discard = {
        reach: inPalette('Discard the branch'),
        title: 'Discard the branch?',
        action: 'Discard',
        hasWork,
      }
      await survivesAccidents(discard)
      await destroy(discard)
      await expectWork(discard, false)
      await relaunch()
      await bringBackNewest()
      await (await inLabs('Open', 'listitem', 'mine-branch')).click()
      await button('Lab mine-branch').waitFor()
      await expectWork(discard, true)
    })

    describe('in a lesson', () => {
      const panel = (): Locator => app.page.getByRole('complementary', { name: 'Lesson' })
      const hasWork = async (): Promise<boolean> => {
        await panel()
          .getByText(/^Step \d/)
          .waitFor()
        return hasObject('configmap learned')()
      }

      test('Go back', async () => {
        await closeLabs()
        await runInPalette(app.page, 'Be the scheduler')
        await button('Continue', question()).click()
        await panel()
          .getByText(/^Step 1/)
          .waitFor()
        await run('kubectl create configmap learned')
        const goBack = {
          reach: () => Promise.resolve(button('Go back…')),
          title: /^Go back/,
          action: 'Go back',
          hasWork,
        }
        await survivesAccidents(goBack)
        await undoFromToast(goBack)
        await expectWork(goBack, true)
      })

      test('Restart', () =>
        tryWholly({
          reach: () => Promise.resolve(button('Restart the lesson')),
          title: 'Restart the lesson?',
          action: 'Restart',
          hasWork,
        }))

      test('Discard', async () => {
        const saved = (): Locator => app.page.getByRole('region', { name: 'Unfinished lessons' })
        await button('Leave the lesson').click()
        await panel().waitFor({ state: 'detached' })
        await tryWholly({
          reach: () => go('lessons/unfinished').then(() => button('Discard…', saved())),
          title: 'Discard the lesson?',
          action: 'Discard',
          hasWork: () => go('lessons/unfinished').then(() => button(/^Continue /, saved()).isVisible()),
        })
        await button(/^Continue /, saved()).click()
        expect(await hasWork()).toBe(true)
        await button('Leave the lesson').click()
        await panel().waitFor({ state: 'detached' })
      })
    })

    test('Reset progress', () =>
      tryWholly({
        reach: () => go('lessons/progress').then(() => button('Reset progress…')),
        title: 'Reset your progress?',
        action: 'Reset',
        hasWork() {
          const file = join(home, 'lesson-progress.json')
          return existsSync(file) && readFileSync(file, 'utf8').includes('internals/03-scheduler')
        },
      }))

    test('Reset a task of an exam, and delete the exam', async () => {
      const resume = async (): Promise<void> => {
        await go('lessons/exam')
        await button('Resume Fixture exam').click()
      }
      const leave = async (): Promise<void> => {
        await button('Leave for now').click()
        await button('Leave', question()).click()
        await button('Command palette').waitFor()
      }
      const onHost = async (line: string): Promise<boolean> => {
        await app.page.getByText('Task 1 is ready').waitFor({ state: 'attached' })
        return succeeds(`ssh controlplane ${line}`)
      }
      const task: Destroyer = {
        reach: () => Promise.resolve(button('Reset the task')),
        title: 'Reset task 1?',
        action: 'Reset',
        hasWork: () => onHost('test -f /opt/answer'),
      }
      await resume()
      expect(await onHost('touch /opt/answer')).toBe(true)
      await survivesAccidents({ ...task, reach: () => Promise.resolve(button('End exam')), title: 'End the exam?' })
      await survivesAccidents(task)
      await undoFromToast(task)
      await expectWork(task, true)
      await destroy(task)
      await expectWork(task, false)
      await leave()
      await relaunch()
      await bringBackNewest()

      await tryWholly({
        reach: () => go('lessons/exam').then(() => button('Delete Fixture exam')),
        title: 'Delete this exam?',
        action: 'Delete',
        hasWork: () => go('lessons/exam').then(() => button('Resume Fixture exam').isVisible()),
      })
      await resume()
      await expectWork(task, true)
      await leave()
    })

    test('Put the shop back', async () => {
      await closeLabs()
      await runInPalette(app.page, 'Open the example shop')
      const putBack = (): Locator => button('Put the shop back…')
      await putBack().click({ trial: true, timeout: 300_000 })
      await run('kubectl create configmap ordered && echo "// mine" >> ~/workspace/shop/services/storefront/page.js')
      const shop: Destroyer = {
        reach: () => Promise.resolve(putBack()),
        title: 'Put the shop back?',
        action: 'Put it back',
        hasWork: async () =>
          (await hasObject('configmap ordered')()) &&
          succeeds('grep -q "// mine" ~/workspace/shop/services/storefront/page.js'),
      }
      await survivesAccidents(shop)
      await confirm(shop)
      await button('Undo', toast('before its reset')).click({ timeout: 300_000 })
      await toast(/(is|are) back/).waitFor({ timeout: 300_000 })
      await expectWork(shop, true)
    })
  },
)
