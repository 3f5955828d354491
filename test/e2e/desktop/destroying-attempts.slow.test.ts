import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Locator } from 'playwright-core'
import { beforeAll, describe, expect, test } from 'vitest'
import { attemptsFolder } from '../../../main/lab/lessons/attempts/saved-folders.ts'
import { runInPalette } from '../branches/branch-story.ts'
import { hasDesktop } from '../support/desktop-app.ts'
import { root } from '../support/lab-process.ts'
import {
  app,
  bringBackNewest,
  button,
  closeLabs,
  confirm,
  destroy,
  expectWork,
  labs,
  hasObject,
  home,
  inLabs,
  inPalette,
  launch,
  patient,
  question,
  relaunch,
  run,
  succeeds,
  survivesAccidents,
  toast,
  tryWholly,
  undoFromToast,
  useHome,
  type Destroyer,
} from './destroyers.ts'
import { dropFiles } from './drop-files.ts'
import { terminalOf } from './window-controls.ts'

const here = (name: string) => (): Promise<Locator> => Promise.resolve(button(name))
const lessonPanel = (): Locator => app.page.getByRole('complementary', { name: 'Lesson' })
const branchBar = (): Locator => app.page.getByRole('region', { name: 'Branch', exact: true })
const firstStep = (): Promise<void> =>
  lessonPanel()
    .getByText(/^Step 1/)
    .waitFor()
const inLesson = (name: string) => (): Promise<boolean> => firstStep().then(hasObject(name))

async function openFromPalette(title: string): Promise<void> {
  await closeLabs()
  await runInPalette(app.page, title)
  await button('Continue', question()).click()
}

async function branch(): Promise<void> {
  await closeLabs()
  await runInPalette(app.page, 'Branch from here')
  await branchBar().waitFor()
}

async function leaveLesson(): Promise<void> {
  await closeLabs()
  await button('Leave the lesson').click()
  await lessonPanel().waitFor({ state: 'detached' })
}

const limit = { timeout: 600_000 }

describe.runIf(hasDesktop)('attempts and branches survive a double click, and come back after a restart', limit, () => {
  useHome()
  beforeAll(() => launch(['--lab', 'mine', '--spec', 'single']), 240_000)

  test('Restart the guide', async () => {
    await button('How Kubernetes works').click()
    await button('Next', lessonPanel()).click()
    await button('Restart the guide').waitFor()
    await run('kubectl create configmap guided')
    await tryWholly({
      reach: here('Restart the guide'),
      title: 'Restart the lesson?',
      action: 'Restart',
      hasWork: () => button('Next', lessonPanel()).click({ trial: true }).then(hasObject('configmap guided')),
    })
    await closeLabs()
    await button('Explore freely').click()
    await lessonPanel().waitFor({ state: 'detached' })
  })

  describe('in a lesson', () => {
    beforeAll(() => openFromPalette('Watches and resourceVersion').then(firstStep), 240_000)

    test('Start over', async () => {
      await button('1', lessonPanel()).click()
      await run('kubectl label configmap light tried=yes')
      await tryWholly({
        reach: () => closeLabs().then(here('Start over')),
        title: 'Start the step over?',
        action: 'Start over',
        async hasWork() {
          await firstStep()
          await run('kubectl get configmap light')
          return succeeds('kubectl get configmap light --show-labels | grep tried=yes')
        },
      })
    })

    test('Go back', async () => {
      const goBack: Destroyer = {
        async reach() {
          // A lesson that was brought back has no earlier command to go back to.
          await firstStep()
          await run('kubectl delete configmap learned --ignore-not-found')
          await run('kubectl create configmap learned')
          return button('Go back…')
        },
        title: /^Go back/,
        action: 'Go back',
        hasWork: inLesson('configmap learned'),
      }
      await destroy(goBack)
      await expectWork(goBack, false)
      await relaunch()
      await bringBackNewest()
      await expectWork(goBack, true)
    })

    test('Keep a branch, which deletes the original', async () => {
      async function diverge(): Promise<void> {
        await branch()
        await run('kubectl delete configmap original')
      }
      const keep: Destroyer = {
        reach: inPalette('Keep the branch'),
        title: 'Keep the branch?',
        action: 'Keep',
        hasWork: inLesson('configmap original'),
      }
      await run('kubectl create configmap original')
      await diverge()
      await survivesAccidents({ ...keep, hasWork: () => branchBar().isVisible() })
      await undoFromToast(keep)
      await expectWork(keep, true)
      await diverge()
      await destroy(keep)
      await expectWork(keep, false)
      await relaunch()
      await bringBackNewest()
      await expectWork(keep, true)
    })

    test('Discard a branch', async () => {
      const discard: Destroyer = {
        reach: inPalette('Discard the branch'),
        title: 'Discard the branch?',
        action: 'Discard',
        hasWork: inLesson('configmap branched'),
      }
      await branch()
      await run('kubectl create configmap branched')
      await survivesAccidents(discard)
      await destroy(discard)
      await expectWork(discard, false)
      await relaunch()
      await bringBackNewest()
      await expectWork(discard, true)
      await leaveLesson()
    })
  })

  test('Replace a branch', async () => {
    await branch()
    await run('kubectl create configmap replaced')
    const hasWork = hasObject('configmap replaced')
    const replace = { reach: inPalette('Branch from here'), title: 'Replace the branch?', action: 'Replace', hasWork }
    await button('Original', branchBar()).click()
    await expectWork(replace, false)
    await destroy(replace)
    await expectWork(replace, false)
    // Quitting saves the new branch as the lab mine-branch.
    await relaunch()
    await bringBackNewest()
    await (await inLabs('Open', 'listitem', 'mine-branch-2')).click()
    await button('Lab mine-branch-2').waitFor()
    await expectWork(replace, true)
  })

  test('Put the shop back', async () => {
    const page = '~/workspace/shop/services/storefront/page.js'
    const hasEdit = (): Promise<boolean> => succeeds(`grep -q "// mine" ${page}`)
    const shop: Destroyer = {
      reach: here('Put the shop back…'),
      title: 'Put the shop back?',
      action: 'Put it back',
      hasWork: hasObject('configmap ordered'),
    }
    await closeLabs()
    await runInPalette(app.page, 'Open the example shop')
    await (await shop.reach()).click({ trial: true, timeout: 300_000 })
    await run(`kubectl create configmap ordered && echo "// mine" >> ${page}`)
    await confirm(shop)
    await toast('before its reset').waitFor({ timeout: 300_000 })
    await expectWork(shop, false)
    expect(await hasEdit()).toBe(false)
    await relaunch()
    await bringBackNewest(/shop.s files/i)
    await bringBackNewest(/before its reset/)
    await expectWork(shop, true)
    expect(await hasEdit()).toBe(true)
  })
})

describe.runIf(hasDesktop)('what cannot be undone survives a double click, and its question says so', limit, () => {
  async function tryFinal(destroyer: Destroyer): Promise<void> {
    await survivesAccidents(destroyer)
    await (await destroyer.reach()).click()
    await question().getByText('This cannot be undone.').waitFor()
    await button('Cancel', question()).click()
    await confirm(destroyer)
    await expectWork(destroyer, false)
  }

  useHome()
  beforeAll(async () => {
    // A file in the place of the attempts' folder keeps every lesson from being stored.
    writeFileSync(attemptsFolder(home), '')
    await launch(['--ephemeral', '--spec', 'single'])
    await button('Explore freely').click()
    await run('kubectl create configmap passing')
  }, 240_000)

  test('Close a terminal in which a program runs on this computer', async () => {
    const tab = (): Locator => app.page.getByRole('tab', { name: 'This computer', includeHidden: true })
    const terminal = terminalOf(app)
    await button('New shell on this computer').click()
    await terminal.shows('this computer')
    await terminal.focus()
    await app.type(`sh -c 'echo started$((6*7)); exec tail -f /dev/null'\n`)
    await terminal.shows('started42')
    await tryFinal({
      reach: () => Promise.resolve(tab().getByTitle('Close', { exact: true })),
      title: 'Close the terminal?',
      action: 'Close',
      hasWork: async () => (await tab().count()) === 1,
    })
  })

  test('Quit during a lesson that is not stored, and leave it', async () => {
    await openFromPalette('Be the scheduler')
    await lessonPanel().getByText('This attempt cannot be saved').waitFor()
    await run('kubectl create configmap learned')
    await app.closeWindow()
    expect(await app.answerMessageBox('Cancel')).toMatchObject({
      message: 'Quit Orrery?',
      detail: expect.stringContaining('The open lesson is not saved'),
    })
    await app.display.focus(await app.window())
    await tryFinal({
      reach: here('Leave the lesson'),
      title: 'Leave the lesson?',
      action: 'Leave',
      hasWork: hasObject('configmap learned'),
    })
  })

  test('Discard the branch of a replay, and close a replay with its branch', async () => {
    const bar = (): Locator => app.page.getByRole('region', { name: 'Rehearsal replay' })
    async function workInBranch(): Promise<void> {
      await branch()
      await run('kubectl create configmap replayed')
    }
    await dropFiles(app.page, [join(root, 'main/lab/rehearsal/testing/format-1.orrery-replay')])
    await bar().getByText('Lost 20 of 200 requests').waitFor(patient)
    await button('Play', bar()).click()
    const hasWork = hasObject('configmap replayed')
    await workInBranch()
    await tryFinal({ reach: inPalette('Discard the branch'), title: 'Discard the branch?', action: 'Discard', hasWork })
    await workInBranch()
    await tryFinal({
      async reach() {
        await button('Original', branchBar()).click()
        return button('Close', bar())
      },
      title: 'Close the replay with its branch?',
      action: 'Close',
      async hasWork() {
        if (!(await branchBar().isVisible())) return false
        await button('Branch', branchBar()).click()
        await button('Lab replay-branch').waitFor()
        return hasWork()
      },
    })
    await button('Lab replay').waitFor({ state: 'detached' })
    expect(await bar().count()).toBe(0)
  })

  test('Leave an ephemeral lab', async () => {
    await tryFinal({
      async reach() {
        await closeLabs()
        await app.page.getByTitle('Switch or manage labs').click()
        return button('Open the example shop', labs())
      },
      title: 'Discard the current lab?',
      action: 'Discard and open',
      hasWork: hasObject('configmap passing'),
    })
  })
})
