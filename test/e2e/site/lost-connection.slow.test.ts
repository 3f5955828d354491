import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Page } from 'playwright-core'
import { describe, expect, test } from 'vitest'
import { chromiumPath } from '../support/browser.ts'
import { openWithBridge } from './support/site-bridge.ts'
import { siteFolder, type StaticServer } from './support/static-server.ts'
import { drop, lessonFile, run, sees, useVisitor } from './support/visitor.ts'

const notice = 'Orrery is waiting for its site'

async function whileAway(page: Page, site: StaticServer, act: () => Promise<unknown>, awayMs = 0): Promise<void> {
  await site.stop()
  await act()
  await sees(page, notice)
  await page.waitForTimeout(awayMs)
  expect(await page.locator('body').innerText()).not.toMatch(/Segmentation|code 139|not be loaded|not respond/)
  await site.resume()
  await page.getByText(notice).waitFor({ state: 'detached' })
}

describe.runIf(chromiumPath)('when the site’s host is away', { timeout: 300_000 }, () => {
  const visit = useVisitor()

  async function openLesson() {
    const { page, site } = await visit()
    const lab = await openWithBridge(page, `${site.url}?lesson=tasks/first-pod`)
    await run(page, 'kubectl get nodes', 'Ready')
    return { page, site, lab }
  }

  test('commands and views wait, and carry on', async () => {
    const { page, site } = await openLesson()
    for (const [index, line] of ['helm version --short', 'kubectl explain pod.kind', 'jq -n 1'].entries()) {
      // The first outlasts the watchdog's warning.
      const awayMs = index === 0 ? 12_000 : 0
      await whileAway(page, site, () => run(page, `${line}; echo status-${index}-$?`, 'controlplane'), awayMs)
      await sees(page, `status-${index}-0`)
    }
    await whileAway(page, site, () => page.getByText('Problems', { exact: true }).first().click())
    await sees(page, 'grouped by root cause')
  })

  test('pods wait for their engines, and never restart', async () => {
    const { page, site, lab } = await openLesson()
    // Images are pulled and databases start on the lab's clock.
    await lab.call('time.setSpeed', { speed: 10 })
    const pods = [
      ['postgres:17 --env POSTGRES_PASSWORD=x', 'psql -h 127.0.0.1 -U postgres -c "select 1"'],
      ['mysql:8 --env MYSQL_ROOT_PASSWORD=x', 'mysql -px -e "select 1"'],
    ]
    for (const [index, [image, query]] of pods.entries()) {
      const name = `db${index}`
      site.cutOff(/\.wasm$/)
      const restarts = `kubectl get pod ${name} -o jsonpath='${name}-restarts-{..restartCount}'`
      const wait = `until kubectl exec ${name} -- ${query} &>/dev/null; do sleep 1; done`
      await run(page, `kubectl run ${name} --image ${image}; ${wait}; ${restarts}; echo`, `${name} created`)
      await sees(page, notice)
      site.cutOff(undefined)
      await sees(page, `${name}-restarts-0`)
    }
  })

  test('a start and a new thread wait too', async () => {
    // Served beside the site, it is not cached, so each new thread asks for it.
    const entry = `lab/${readdirSync(join(siteFolder, 'lab')).find((name) => name.startsWith('worker-'))}`
    const { page, site } = await visit({ [entry]: readFileSync(join(siteFolder, entry)) })
    async function withoutFiles(files: RegExp, act: () => Promise<unknown>): Promise<void> {
      site.cutOff(files)
      await act()
      // A click proves that nothing covers it.
      await page.getByText(notice).click({ trial: true })
      site.cutOff(undefined)
    }
    await withoutFiles(/^lab/, () => page.goto(`${site.url}?lesson=tasks/first-pod`))
    await run(page, 'kubectl get nodes', 'Ready')
    await withoutFiles(/^lab\/worker-/, () => drop(page, 'a.orrery-lesson', lessonFile('Week 1')))
    await sees(page, 'Week 1')
  })
})
