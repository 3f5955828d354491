import { join } from 'node:path'
import type { Browser, Page } from 'playwright-core'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { builtInIds, builtInLesson } from '../../../main/lab/lessons/format/catalogue.ts'
import type { Bridge } from '../../../preload/contract/bridge.ts'
import type { LessonState } from '../../../preload/contract/lessons.ts'
import { parseInspected } from '../../../renderer/learning/lessons/inspected-name.ts'
import { sampleLessons } from '../../lessons/sample.ts'
import { connectBridge } from '../support/bridge-client.ts'
import { launchBrowser } from '../support/browser.ts'
import { startLab, type LabProcess } from '../support/lab-process.ts'
import { runScript, solveStep } from './solve-step.ts'

/** What a lesson's picture says that answers its first prediction. Model-labelled. */
const spoilers: Readonly<Record<string, RegExp>> = {
  'questions/command-and-args': /would replace both/,
  'questions/configmap-change': /until it starts again|read once/,
  'questions/deleted-pod-returns': /so ReplicaSet \S+ created/,
  'questions/deployment-or-statefulset': /outlives the pod|same claims/,
  'questions/endpoints': /1 other gets no traffic/,
  'questions/external-ip-pending': /MetalLB|add-on must make it/,
  'questions/headless-service': /DNS returns 2 endpoint addresses/,
  'questions/image-pull-back-off': /tries again/,
  'questions/ingress-or-load-balancer': /can share this proxy/,
  'questions/keep-container-running': /ends when it does|ready while it runs/,
  'questions/liveness-or-readiness': /no restart/,
  'questions/local-image': /load it onto the node/,
  'questions/pod-or-deployment': /nothing replaces it|creates another/,
  'questions/port-forward': /tunnel to one pod/,
  'questions/pull-image-again': /Next start|Every start/,
  'questions/requests-or-limits': /kills for memory/,
  'questions/secret-or-configmap': /not encryption/,
  'questions/service-in-other-namespace': /web\.shop|NAME\.shop/,
  'questions/service-ports': /only names a port|the target port is 8000/,
  'questions/service-types': /would add an external IP/,
  'questions/share-secret': /needs one in shop/,
  'questions/stuck-terminating': /until that finalizer is removed/,
  'questions/volume-or-claim': /bound to one claim/,
}

const partCount = 3
const explanations = ':is([data-part=explanation], [data-part=reason]):visible, [data-part=following]'
const waiting = { timeout: 30_000 }

/** Opens each built-in page that has a prediction, in parts that can run side by side. CI opens a few lessons. */
export function testPredictionPages(part: number): void {
  const all = builtInIds()
    .filter((id) => builtInLesson(id).steps.some(({ prediction }) => prediction))
    .filter((_, index) => index % partCount === part - 1)
  const ids = sampleLessons(all, 3)

  let lab: LabProcess
  let browser: Browser
  let page: Page
  let bridge: Bridge
  let state: LessonState | null = null

  beforeAll(async () => {
    ;[lab, browser] = await Promise.all([startLab(['--ephemeral', '--no-open']), launchBrowser()])
    bridge = await connectBridge(lab.facts.window!)
    bridge.listen('lesson.state', null, (next) => (state = next))
    page = await browser.newPage({ viewport: { width: 1366, height: 716 }, reducedMotion: 'reduce' })
    await page.goto(lab.facts.window!)
  })
  afterAll(async () => {
    await browser?.close()
    await lab?.stop()
  })

  const panel = () => page.getByRole('complementary', { name: 'Lesson' })
  const picture = () => page.locator('figure.picture:visible').last()
  const besidePanel = async () => (await page.locator('body').innerText()).replace(await panel().innerText(), '')
  async function review(name: string): Promise<void> {
    const folder = process.env.ORRERY_SCREENSHOTS
    if (folder) await page.screenshot({ path: join(folder, `${name.replace('/', '-')}.png`) })
  }

  /** Whether the cluster has the object that a page inspects. One that a setup is still making gets ten seconds. */
  async function exists(inspect: string): Promise<boolean> {
    const { kind, group, namespace, name } = parseInspected(inspect)
    const list = `kubectl get ${group ? `${kind}.${group}` : kind} -n ${namespace || 'default'} -o name`
    const matches = `${list} | grep -q '/${name.replace('*', '.*')}$'`
    return (await runScript(bridge, `${matches} || { sleep 10; ${matches}; }`)) === 0
  }

  test.each(ids)('%s explains nothing before a prediction', async (id) => {
    const { intro, steps, kind } = builtInLesson(id)
    await bridge.call('lesson.open', { id })
    await expect.poll(() => state?.id === id && state.phase, { timeout: 90_000 }).toBe('ready')
    const last = steps.findLastIndex(({ prediction }) => prediction)
    let hasRun = false
    for (const [index, step] of steps.slice(0, last + 1).entries()) {
      const { prediction, view, parts, ask, inspect } = step
      // A task's page shows what the steps before it have made.
      const previous = steps[index - 1]
      if (previous && kind === 'task')
        await solveStep(bridge, hasRun ? { ...previous, solution: '' } : previous, () => state)
      hasRun = false
      const pageIndex = index + (intro ? 1 : 0)
      if (pageIndex > 0) await bridge.call('lesson.goTo', { pageIndex })
      await expect.poll(() => state?.pageIndex === pageIndex && state.phase, { timeout: 90_000 }).toBe('ready')
      if (!prediction) continue
      const choice = panel().getByRole('button', { name: prediction.answer, exact: true })
      await choice.waitFor()
      // The map stays until the step's command has made the object that the step inspects.
      const inspectsLater = kind === 'task' && inspect !== undefined && !(await exists(inspect))
      if (inspectsLater) {
        expect(await page.locator(explanations).count()).toBe(0)
        // A learner can run that command before predicting.
        await runScript(bridge, step.solution ?? '')
        hasRun = true
        await picture().getByText(parseInspected(inspect).name.replace('*', '')).first().waitFor()
      }
      const hasPicture = inspectsLater || !view?.startsWith('map')
      if (ask && ask !== 'files') {
        await page.locator('.answer-frame').getByText('hidden until you have made your prediction').waitFor()
      } else if (hasPicture) {
        await picture().locator('figcaption').getByText('The explanation follows your prediction.').waitFor()
        await page.locator('figure.picture[aria-busy=true]').waitFor({ state: 'detached' })
      }
      if (parts && hasPicture) await picture().locator('[data-shown] [data-part]:visible').first().waitFor()
      await review(`${id}-${index + 1}-open`)
      expect(await page.locator(explanations).count()).toBe(0)
      const spoiler = spoilers[id]
      if (spoiler) expect(await besidePanel()).not.toMatch(spoiler)

      await choice.click()
      await page.getByText('The explanation follows your prediction.').waitFor({ state: 'detached' })
      if (spoiler) await expect.poll(besidePanel, waiting).toMatch(spoiler)
    }
  })
}
