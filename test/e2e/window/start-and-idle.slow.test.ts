import type { Browser, Page, WebSocketRoute } from 'playwright-core'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { runInSequence } from '../../support/sequence.ts'
import { chromiumPath, launchBrowser } from '../support/browser.ts'
import { orrery, startLab, type LabProcess } from '../support/lab-process.ts'

const soon = { timeout: 60_000 }

describe.skipIf(!chromiumPath)('what a window loads and receives', () => {
  let lab: LabProcess
  let browser: Browser
  let page: Page
  const files: string[] = []
  /** The lab's events, each with the name of its stream. */
  const events: { readonly name: string; readonly text: string }[] = []
  /** Keeps the lab's state from the window, or reports it as starting, so that no step depends on a start's speed. */
  let shownPhase: 'none' | 'starting' | 'real' = 'none'
  let sendState = (): void => {}

  function relay(socket: WebSocketRoute): void {
    const server = socket.connectToServer()
    const names = new Map<number, string>()
    socket.onMessage((text) => {
      const { id, name } = JSON.parse(String(text)) as { id: number; name?: string }
      if (name) names.set(id, name)
      server.send(text)
    })
    server.onMessage((message) => {
      const text = String(message)
      const name = names.get(Number(/"id":(\d+)/.exec(text)?.[1])) ?? ''
      events.push({ name, text })
      if (name !== 'lab.state') return socket.send(text)
      sendState = () => socket.send(shownPhase === 'real' ? text : text.replace('"ready"', '"starting"'))
      if (shownPhase !== 'none') sendState()
    })
  }

  runInSequence()

  beforeAll(async () => {
    ;[lab, browser] = await Promise.all([startLab(['--ephemeral', '--no-open']), launchBrowser()])
    page = await browser.newPage({ viewport: { width: 1280, height: 720 } })
    page.on('request', (request) => files.push(request.url()))
    await page.routeWebSocket(/bridge/, relay)
    await page.goto(lab.facts.window!)
  })
  afterAll(async () => {
    await browser?.close()
    await lab?.stop()
  })

  const backgroundFiles = (): string[] => files.filter((file) => /\/(registry|problems|GlossaryTip)-.*js$/.test(file))

  test('a starting lab gets a terminal first, with the keys that were typed before it', async () => {
    await expect.poll(() => events.map(({ name }) => name), soon).toContain('lab.state')
    await page.keyboard.type('echo $((6 * 7))\n')
    shownPhase = 'starting'
    sendState()
    await expect.poll(() => page.locator('.xterm-rows').innerText(), soon).toMatch(/^42\s*$/m)
    await page.getByRole('region', { name: 'Terminal' }).getByText('The cluster is starting').waitFor()
    expect(backgroundFiles()).toEqual([])
    shownPhase = 'real'
    sendState()
    await expect.poll(() => backgroundFiles().length, soon).toBe(3)
  })

  const isIdle = (): boolean => events.findLast(({ name }) => name === 'time.state')!.text.includes('"isIdle":true')
  async function eventsWhileIdle(ms: number): Promise<typeof events> {
    for (;;) {
      await expect.poll(isIdle, soon).toBe(true)
      const from = events.length
      await page.waitForTimeout(ms)
      const seen = events.slice(from)
      if (!seen.some(({ text }) => text.includes('"isIdle":false'))) return seen
    }
  }

  test('an idle map that nobody touches changes nothing, and gets almost nothing', async () => {
    await expect.poll(() => page.locator('.clock .digits').innerText(), soon).toMatch(/^\d\d:\d\d$/)
    const text = (): Promise<string> => page.locator('main').innerText()
    await expect.poll(text, soon).toMatch(/all \d+ idle/)
    // Problems lists its kinds once, in the background, and these last. A busy computer gets there late.
    const hasListed = (): boolean => events.some((event) => event.text.includes('ClusterRoleList'))
    await expect.poll(hasListed, soon).toBe(true)
    const [before, idle] = [await text(), await eventsWhileIdle(10_000)]
    expect(await text()).toBe(before)
    // The API server sends each watch a bookmark once a minute.
    const names = idle.filter((event) => !event.text.includes('"BOOKMARK"')).map(({ name }) => name)
    expect(names.length, names.join()).toBeLessThan(10)
    await page.mouse.move(300, 20)
    await expect.poll(() => page.locator('.clock .digits').innerText(), soon).toMatch(/^\d\d:\d\d:\d\d$/)
  })

  test('an idle dashboard gets each topic at most once a second, and nothing that has not changed', async () => {
    await page.evaluate(() => (location.hash = '#/etcd'))
    await page.getByRole('table', { name: 'Keys by kind' }).waitFor()
    await eventsWhileIdle(2_000)
    const from = Date.now()
    const idle = await eventsWhileIdle(5_000)
    expect(idle.map(({ name }) => name).filter((name) => /machinery|messages/.test(name))).toEqual([])
    const topics = idle.filter(({ name }) => name === 'observe.topic').map(({ text }) => /"id":\d+/.exec(text)?.[0])
    expect(topics.length).toBeGreaterThan(0)
    expect(topics.length).toBeLessThanOrEqual(Math.ceil((Date.now() - from) / 1_000) * new Set(topics).size)
  })

  test('a command ends the idleness before its records arrive', async () => {
    const from = events.length
    await orrery(['kubectl', 'create', 'configmap', 'greeting'], { KUBECONFIG: lab.facts.kubeconfig })
    await page.getByRole('group', { name: 'Changed keys' }).getByText('greeting').first().waitFor()
    const indexOf = (part: string): number => events.slice(from).findIndex(({ text }) => text.includes(part))
    expect(indexOf('"isIdle":false')).toBeGreaterThanOrEqual(0)
    expect(indexOf('"isIdle":false')).toBeLessThan(indexOf('greeting'))
  })

  async function framesIn(ms: number): Promise<number> {
    await browser.startTracing(page, { categories: ['disabled-by-default-devtools.timeline'] })
    await page.waitForTimeout(ms)
    const { traceEvents } = JSON.parse(String(await browser.stopTracing())) as { traceEvents: { name: string }[] }
    return traceEvents.filter(({ name }) => name === 'Commit').length
  }

  test('a paused dashboard draws no frames while the terminal has the focus', async () => {
    await page.getByRole('button', { name: /^Pause/ }).click()
    await page.locator('.xterm').click()
    const [typed] = await Promise.all([framesIn(2_000), page.keyboard.type('# a comment', { delay: 100 })])
    expect(typed).toBeGreaterThan(0)
    await expect.poll(() => framesIn(3_000), soon).toBe(0)
  })
})
