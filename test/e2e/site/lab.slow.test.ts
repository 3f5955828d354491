import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, test } from 'vitest'
import { examPool, planExam } from '../../../main/lab/lessons/exam/plan.ts'
import { until } from '../../support/until.ts'
import { chromiumPath, launchBrowser } from '../support/browser.ts'
import { shownSide } from '../support/frame.ts'
import { walkExample } from '../window/example-walk.ts'
import { newProfile } from './support/chromium.ts'
import { limitMs } from './support/driver.ts'
import { openWithBridge } from './support/site-bridge.ts'
import { serveSite } from './support/static-server.ts'

/** Runs in the page. Holds its messages to the lab back, until the function that it returns is called. */
function holdMessages() {
  const post = Reflect.get(Worker.prototype, 'postMessage')
  const held = []
  Worker.prototype.postMessage = function (...values) {
    held.push(() => post.apply(this, values))
  }
  return () => {
    Worker.prototype.postMessage = post
    for (const send of held) send()
  }
}

describe.runIf(chromiumPath)('the lab in a page', { timeout: 400_000 }, () => {
  let browser, server, page, bridge, errors
  let commands = 0
  const button = (name) => page.getByRole('button', { name })
  const screen = () => page.locator('.xterm-rows:visible').innerText()
  const stateOf = (name) =>
    new Promise((resolve) => {
      const stop = bridge.listen(name, null, (state) => (stop(), resolve(state)))
    })
  const phase = (name, wanted) =>
    until(`${name} ${wanted}`, limitMs, async () => (await stateOf(name))?.phase === wanted, 500)

  async function type(command) {
    await until('a prompt', limitMs, async () => /[#$]\s*$/.test(await screen()), 500)
    await page.locator('.xterm:visible').click()
    await page.keyboard.insertText(command)
    await page.keyboard.press('Enter')
  }
  async function run(command) {
    const end = `end-${++commands}`
    await type(`clear; ${command}; echo end-"${commands}"`)
    await until(command, limitMs, async () => (await screen()).includes(end), 500)
    return screen()
  }
  /** A loop inside one built-in function, where the interpreter cannot interrupt it. */
  async function hangAndStop() {
    await run(
      'kubectl run n --image=node:22 --command -- sleep 9999; kubectl wait --for=condition=Ready pod/n --timeout=5m',
    )
    await type(`kubectl exec n -- node -e '[].includes.call({ length: 2 ** 52 }, 1)'`)
    const { generation } = await stateOf('lab.state')
    await button('Stop the command and restart').click()
    await until('the restart', limitMs, async () => (await stateOf('lab.state')).generation > generation, 500)
  }

  beforeAll(async () => void ([browser, server] = await Promise.all([launchBrowser(), serveSite()])))
  afterAll(() => Promise.all([browser?.close(), server?.stop()]))
  beforeEach(async () => {
    page = await newProfile(browser)
    errors = []
    page.on('dialog', (dialog) => void dialog.accept())
    page.on('pageerror', ({ stack }) => errors.push(stack))
    page.on('console', (message) => message.type() === 'error' && errors.push(message.text()))
    bridge = await openWithBridge(page, server.url)
    // A test that opens something else need not wait for the guide's cluster.
    await until('the guide', limitMs, async () => (await stateOf('lesson.state')) !== null)
  }, 2 * limitMs)
  afterEach(async ({ task }) => {
    if (task.result.state === 'fail' || errors.length > 0)
      await page.screenshot({ path: `test-results/site/${task.name.replace(/\W+/g, '-')}.png` })
    await page.context().close()
    expect(errors).toEqual([])
  })

  test('a command that never yields is stopped, the lesson keeps its work, and Node runs again', async () => {
    await phase('lesson.state', 'ready')
    await run('kubectl scale deployment web --replicas=4; echo my-notes > kept')
    await bridge.call('lesson.goTo', { pageIndex: 1 })
    // A click that comes after the cluster has recovered restarts nothing.
    const { generation } = await stateOf('lab.state')
    expect(await bridge.call('lab.recover', null)).toMatchObject({ generation })
    await hangAndStop()
    await phase('lesson.state', 'ready')
    expect(await stateOf('lesson.state')).toMatchObject({ pageIndex: 1 })
    expect(await run('cat kept; kubectl get deployment web')).toMatch(/my-notes[^]*web\s+\d\/4/)

    // Node's library loads, and a script can catch its own stack overflow.
    await run('until kubectl exec n -- true; do sleep 1; done')
    const script = 'const f = () => [1].map(f); try { f() } catch { console.log({ caught: !!http.createServer() }) }'
    expect(await run(`kubectl exec n -- node -e '${script}'`)).toContain('{ caught: true }')
  })

  test.each([
    ['lesson.openDrill', { seed: 1 }, 'drills/1'],
    ['lesson.openSubject', { subject: 'configmap-from-files' }, 'tasks/configure-app'],
  ])('%s fetches the lessons that a start leaves out', async (call, argument, id) => {
    await bridge.call(call, argument)
    expect(await stateOf('lesson.state')).toMatchObject({ id })
  })

  test('the free lab gets what is typed while the guide closes, outlasts a reload, tries a fix and branches', async () => {
    await page.locator('.xterm-rows').getByText('root@controlplane').waitFor()
    // A busy lab takes a while to switch, and the guide's terminal is still on screen.
    const release = await page.evaluateHandle(holdMessages)
    await button('Explore freely').click()
    await page.keyboard.type('echo my-notes > ~/workspace/kept\n')
    await release.evaluate((sendHeld) => sendHeld())
    await until('the free lab', limitMs, async () => !(await stateOf('lab.state')).ephemeral)
    await phase('lab.state', 'ready')
    await run('kubectl create deployment web --image=nginx; kubectl expose deployment web --port=80')
    await page.reload()
    await page.waitForFunction(() => 'toLab' in globalThis)
    await phase('lab.state', 'ready')
    expect(await run('cat ~/workspace/kept')).toContain('my-notes')

    await bridge.call('time.setSpeed', { speed: 10 })
    await run('kubectl rollout status deployment/web; sleep 70')
    await run('kubectl set selector service web app=wbe')
    await page.evaluate(() => (location.hash = '#/problems'))
    await button('Try the fix').click()
    await page.getByRole('status').getByText('The problem ends').waitFor()

    expect(await bridge.call('branch.create', { point: { type: 'now' } })).toBeNull()
    await shownSide(page, 'Branch').waitFor()
    expect(await run('cat ~/workspace/kept; kubectl get service web -o jsonpath={.spec.selector}')).toMatch(
      /my-notes[^]*wbe/,
    )
  })

  test('the terminal has colours, links, Tab’s list and the card that explains a line, in both themes', async () => {
    const colourOf = (word) =>
      page
        .locator('.xterm-rows span', { hasText: word })
        .last()
        .evaluate((span) => getComputedStyle(span).color)
    await phase('lesson.state', 'ready')
    await run('kubectl rollout status deployment web; clear; kubectl get pods')
    for (const colorScheme of ['light', 'dark']) {
      const picture = (name) => page.screenshot({ path: `test-results/site/terminal-${name}-${colorScheme}.png` })
      await page.emulateMedia({ colorScheme })
      await page.locator(`html[data-theme=${colorScheme}]`).waitFor()
      expect(await colourOf('Running')).not.toBe(await colourOf('web-'))
      await page.keyboard.press('ControlOrMeta+Shift+ArrowUp')
      await page.locator('.link-card', { hasText: 'Pod on' }).waitFor()
      await page.locator('main [data-lit-object]').first().waitFor()
      await picture('link')
      await page.keyboard.type('kubectl scale deployment web --')
      await page.keyboard.press('Tab')
      await page.getByRole('option', { name: /--replicas/ }).waitFor()
      await picture('list')
      await page.keyboard.type('replicas=3')
      await page.keyboard.press('ControlOrMeta+Shift+E')
      await page.getByRole('region', { name: 'The line, explained' }).getByText('--replicas=3').waitFor()
      await picture('card')
      await page.keyboard.press('Escape')
      await page.keyboard.press('Control+u')
    }
  })

  test('a restarted lesson comes back, and so does a branch that was open when the page closed', async () => {
    const entries = async () => (await bridge.call('trash.list', null)).entries
    await phase('lesson.state', 'ready')
    await run('echo in-lesson > kept')
    await bridge.call('lesson.goTo', { pageIndex: 1 })
    await bridge.call('lesson.restart', null)
    await bridge.call('trash.bringBack', { id: (await entries())[0].id })
    await phase('lesson.state', 'ready')
    expect(await stateOf('lesson.state')).toMatchObject({ pageIndex: 1 })
    expect(await run('cat kept')).toContain('in-lesson')

    await bridge.call('lesson.close', null)
    await phase('lab.state', 'ready')
    await run('echo my-notes > ~/workspace/kept')
    expect(await bridge.call('branch.create', { point: { type: 'now' } })).toBeNull()
    await shownSide(page, 'Branch').waitFor()
    await run('echo in-branch > ~/workspace/kept; kubectl create configmap branched')
    await page.evaluate(() => dispatchEvent(new Event('beforeunload')))
    await until('the copy', limitMs, async () => (await entries())[0]?.title.startsWith('Branch of lab'))
    await page.reload()
    await page.waitForFunction(() => 'toLab' in globalThis)
    await phase('lab.state', 'ready')
    expect(await run('cat ~/workspace/kept')).toContain('my-notes')
    await bridge.call('trash.bringBack', { id: (await entries())[0].id })
    expect(await run('cat ~/workspace/kept; kubectl get configmaps')).toMatch(/in-branch[^]*branched/)
  })

  test('a card is answered, and a question of Check yourself is shown', async () => {
    await bridge.call('cards.start', { kind: 'timed', only: 'access/service-account', seed: 1 })
    await phase('cards.state', 'asking')
    const [, name, , namespace] = (await stateOf('cards.state')).card.goal.split('`')
    await type(`kubectl create sa ${name} -n ${namespace}`)
    await phase('cards.state', 'answered')
    expect((await stateOf('cards.state')).results).toMatchObject([{ passed: true }])
    await bridge.call('cards.close', null)

    const [question] = (await bridge.call('quiz.start', { only: 'guide', seed: 1 })).round.asked
    await bridge.call('quiz.answer', { choice: question.choices[0] })
    expect(await bridge.call('quiz.show', { id: question.id })).toMatchObject({ shown: { id: question.id } })
    await phase('lesson.state', 'ready')
  })

  test('an exam keeps a task’s work across a hang, and is graded', async () => {
    await phase('lesson.state', 'ready')
    await bridge.call('exam.start', { curriculum: 'ckad', length: 'short', seed: 1 })
    await phase('exam.state', 'ready')
    const { id, tasks } = await stateOf('exam.state')
    const login = async () => {
      await type(`ssh ${tasks[0].host}`)
      await until('the login', limitMs, async () => (await screen()).includes(`@${tasks[0].host}:`))
    }
    await login()
    await run('kubectl create configmap my-work')
    await hangAndStop()
    await phase('exam.state', 'ready')
    await login()
    expect(await run('kubectl get configmaps')).toContain('my-work')
    await bridge.call('exam.finish', null)
    await phase('exam.state', 'finished')
    expect((await bridge.call('exam.review', { id })).tasks).toHaveLength(5)
  })

  test('an exam’s review draws the request that cost a point', async () => {
    const [options, pool] = [{ curriculum: 'ckad', length: 'short', seed: 1 }, examPool()]
    const first = () => planExam(options, pool).tasks[0]
    while (first().id !== 'exam/broken-ingress' && options.seed < 5_000) options.seed++
    await bridge.call('exam.start', options)
    await phase('exam.state', 'ready')
    await type(`ssh ${first().host}`)
    await until('the login', limitMs, async () => (await screen()).includes(`@${first().host}:`))
    await bridge.call('exam.finish', null)
    await button(/^1\. /).click()
    await button('Show the request').first().click()
    await page.getByRole('dialog').locator('.decision.failed').waitFor()
  })

  test('the example opens beside the only lab, and can be put back', async () => {
    await bridge.call('lesson.close', null)
    await walkExample(page, bridge)
  })
})
