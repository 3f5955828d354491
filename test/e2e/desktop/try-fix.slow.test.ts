import type { Locator } from 'playwright-core'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { runInSequence } from '../../support/sequence.ts'
import { until } from '../../support/until.ts'
import { expectAccessible } from '../support/accessibility.ts'
import { hasDesktop, launchApp, type DesktopApp } from '../support/desktop-app.ts'
import { orrery } from '../support/lab-process.ts'

describe.runIf(hasDesktop)('fixes in the desktop app', () => {
  const patiently = { timeout: 200_000 }
  let app: DesktopApp
  const button = (name: string | RegExp): Locator => app.page.locator('main').getByRole('button', { name })

  async function onNode(script: string): Promise<string> {
    const outcome = await orrery(['ssh', 'controlplane', `set -e; ${script}`], {
      ORRERY_HOME: app.home,
      ORRERY_LAB: 'mine',
    })
    expect(outcome, outcome.stderr).toMatchObject({ code: 0 })
    return outcome.stdout
  }
  async function click(target: Locator): Promise<void> {
    const { x, y, width, height } = (await target.boundingBox())!
    await app.display.click(await app.window(), x + width / 2, y + height / 2)
  }
  async function pressOn(target: Locator): Promise<void> {
    for (let presses = 0; presses < 8 && !(await target.evaluate((each) => each === document.activeElement)); presses++)
      await app.press('Tab')
    await app.press('Return')
  }

  runInSequence()

  beforeAll(async () => {
    app = await launchApp(['--lab', 'mine', '--spec', 'single', '--speed', '10'])
    await app.page.getByRole('button', { name: 'Explore freely' }).click()
    await until(
      'the lab',
      200_000,
      () => onNode('kubectl get serviceaccount default').then(Boolean, () => false),
      2_000,
    )
    await app.page.evaluate(() => (location.hash = '#/problems'))
  }, 240_000)
  afterAll(() => app?.stop())

  test('the mouse tries a fix, and the keyboard cancels it, tries it again and applies it', async () => {
    const selector = () => onNode('kubectl get service web -o jsonpath={.spec.selector.app}')
    await onNode(`kubectl create deployment web --image=nginx; kubectl expose deployment web --port=80
      kubectl rollout status deployment/web; sleep 70; kubectl set selector service web app=wbe`)
    await button('Try the fix').waitFor(patiently)
    await click(button('Try the fix'))
    await button('Cancel').waitFor()
    await app.press('Return')
    await button('Try the fix').waitFor()
    await app.press('Return')
    await app.page.getByRole('status').getByText('The problem ends').waitFor(patiently)
    await expectAccessible(app.page, 'main')
    expect(await selector()).toBe('wbe')
    await pressOn(button('Apply the fix'))
    await app.page.getByText('No problems found').waitFor(patiently)
    expect(await selector()).toBe('web')
  })

  test('the keyboard cancels a search, finds the change, opens its story and applies its undo', async () => {
    await onNode(
      'kubectl label service web team=a; kubectl set selector service web app=bwe; kubectl create configmap later',
    )
    await click(
      await button('Find the change')
        .waitFor(patiently)
        .then(() => button('Find the change')),
    )
    await button('Cancel the search').waitFor()
    await app.press('Return')
    await button('Find the change').waitFor()
    await app.press('Return')
    await button('Apply the undo').waitFor(patiently)
    await app.page.locator('main').getByText('kubectl set selector service web app=bwe').waitFor()
    await expectAccessible(app.page, 'main')
    await pressOn(button('Open its story'))
    await app.page.getByRole('list', { name: 'Chapters' }).getByText('bwe').first().waitFor()
    await app.page.evaluate(() => (location.hash = '#/problems'))
    await click(
      await button('Apply the undo')
        .waitFor()
        .then(() => button('Apply the undo')),
    )
    await app.page.getByText('No problems found').waitFor(patiently)
    expect(await onNode('kubectl get service web -o jsonpath={.spec.selector.app},{.metadata.labels.team}')).toBe(
      'web,a',
    )
  })

  test('a deleted manifest is restored in the editor', async () => {
    const path = '/etc/kubernetes/manifests/kube-scheduler.yaml'
    const before = await onNode(`cat ${path}; rm ${path}`)
    await button(/kube-scheduler\.yaml.* is missing/).waitFor(patiently)
    await button('Undo…').click()
    await button('Open in the editor').click()
    await app.page.getByText('On controlplane · unsaved changes').waitFor()
    await button(/^Save$/).click()
    await app.page.getByText('On controlplane · saved').waitFor()
    expect(await onNode(`cat ${path}`)).toBe(before)
  })

  test('a long patch opens as an edit of the object', async () => {
    const value = 'sleep 9999 # ' + 'a long comment '.repeat(20)
    const setCommand = (text: string) =>
      `kubectl patch deployment job --type=json -p '[{"op":"replace","path":"/spec/template/spec/containers/0/command/2","value":"${text}"}]'`
    await onNode(`kubectl create deployment job --image=busybox -- sh -c '${value}'; kubectl rollout status deployment/job
      sleep 70; ${setCommand('nope')}; sleep 60`)
    await app.page.evaluate(() => (location.hash = '#/problems'))
    await button('Undo…').click(patiently)
    await button('Open in the editor').click()
    await button('Review and apply').click()
    await button(/^Apply$/).click()
    await expect.poll(() => onNode('kubectl get deployment job -o jsonpath={..command[2]}'), patiently).toBe(value)
  })
})
