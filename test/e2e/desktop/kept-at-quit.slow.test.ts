import { expect, onTestFinished, test } from 'vitest'
import { button, runInPalette, typeCommand } from '../branches/branch-story.ts'
import { hasDesktop, launchApp } from '../support/desktop-app.ts'
import { fileList, shownSide } from '../support/frame.ts'

const flags = ['--lab', 'own', '--nodes', '0']

test.runIf(hasDesktop)('closing the window keeps the drafts and the branch', { timeout: 300_000 }, async () => {
  const app = await launchApp(flags, { screen: '1000x700' })
  onTestFinished(async () => void (await app.stop()))
  const openEditor = () => app.page.evaluate(() => (location.hash = '#/editor'))
  const drafts = async () => (await fileList(app.page)).getByRole('region', { name: 'Drafts' })
  const old = { type: 'new', lab: '', name: 'From 0.11.0', base: '', text: '# old draft' }
  await app.page.evaluate(
    (draft) => localStorage.setItem(`orrery.draft.new::${draft.name}`, JSON.stringify(draft)),
    old,
  )
  await app.page.reload()
  await typeCommand(app.page, 'kubectl wait --for=condition=Ready node --all', 'condition met')
  await runInPalette(app.page, 'Branch from here')
  await shownSide(app.page, 'Branch').waitFor()
  await typeCommand(app.page, 'kubectl create configmap branched', 'configmap/branched created')

  await openEditor()
  await button(app.page, 'New manifest').click()
  await app.page.locator('.cm-content').fill('# my draft')
  await button(app.page, 'Discard…').dblclick()
  await button(app.page, 'Discard').click()
  await button(app.page, 'Undo').click()
  await button(await drafts(), 'New manifest').click()
  await app.page.locator('.cm-content').fill('# my last words')
  await app.closeWindow()
  expect(await app.exited).toBe(0)

  await app.relaunch(flags)
  await app.page.getByText('The branch was saved as the lab “own-branch”').waitFor()
  await openEditor()
  for (const [name, text] of [
    [old.name, old.text],
    ['New manifest', '# my last words'],
  ]) {
    await button(await drafts(), name!).click()
    await app.page.locator('.cm-content', { hasText: text! }).waitFor()
  }
  expect(await app.page.evaluate(() => Object.keys(localStorage).join())).not.toContain('draft')
  await button(app.page, 'Show labs').click()
  await app.page.getByText('Recently deleted').first().waitFor()
  await app.page.getByRole('listitem').filter({ hasText: 'own-branch' }).getByRole('button', { name: /^Open/ }).click()
  await app.page.getByRole('dialog').waitFor({ state: 'detached' })
  await app.page.getByRole('banner').getByText('own-branch').waitFor()
  // The terminal takes no keys until it has connected to the opened lab.
  await app.page
    .locator('.xterm-rows')
    .filter({ hasText: /root@\w+\S*# \s*$/ })
    .waitFor()
  const waitForApi = 'until kubectl get configmaps -o name; do sleep 1; done'
  await typeCommand(app.page, waitForApi, 'configmap/branched')
})
