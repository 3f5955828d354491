import type { Browser, Locator, Page } from 'playwright-core'
import { expect } from 'vitest'
import type { ComponentsView } from '../../../preload/contract/component-health.ts'
import { componentDeclarations, viewOfComponent, type ComponentName } from '../../../preload/contract/components.ts'
import { connectBridge, firstEvent } from '../support/bridge-client.ts'
import type { Action, ComponentFaultCase } from './component-faults.ts'
import { orrery, startLab, type CommandOutcome } from '../support/lab-process.ts'

export const patiently = { timeout: 120_000, interval: 250 }

/**
 * The lab is fast only while a test waits for the cluster. The window lags by seconds, and Kubernetes evicts a lost
 * node's pods after five minutes.
 */
const speeds = { fast: 30, slow: 2 }

const unhealthyIn = ({ instances }: ComponentsView): unknown[] =>
  Object.values(instances)
    .flat()
    .filter(({ summary }) => summary !== 'running')

export interface BrokenLab {
  readonly page: Page
  readonly panel: Locator
  open(component: ComponentName, query?: string): Promise<unknown>
  perform(actions: readonly Action[]): Promise<void>
  /** Checks that each dashboard names the cause, and that its command prints the evidence. */
  expectDiagnosis(row: ComponentFaultCase): Promise<void>
  /** Repairs the fault, and checks that every component recovers. */
  expectRepair(row: ComponentFaultCase): Promise<void>
  stop(): Promise<void>
}

/** A lab for the rows of `componentFaults`, and its window. */
export async function openLab(browser: Browser, options: { ha?: boolean; home?: string } = {}): Promise<BrokenLab> {
  const spec = ['--spec', options.ha ? 'ha' : 'standard', '--nodes', '1', '--cloud']
  const lab = await startLab(['--no-open', '--lab', 'faults', '--speed', `${speeds.slow}`, ...spec], options)
  const bridge = await connectBridge(lab.facts.window!)
  let view: ComponentsView | undefined
  bridge.listen('observe.components', null, (latest) => (view = latest))
  const page = await browser.newPage({ viewport: { width: 1280, height: 720 }, reducedMotion: 'reduce' })
  const errors: string[] = []
  page.on('pageerror', (error) => errors.push(error.message))
  await page.addLocatorHandler(page.getByRole('button', { name: 'Explore freely' }), (button) => button.click())
  await page.goto(lab.facts.window!)

  const panel = page.getByRole('region', { name: 'Failure', exact: true })
  const setSpeed = (speed: number): Promise<unknown> => bridge.call('time.setSpeed', { speed })
  async function hurryUntil(what: string, condition: () => Promise<boolean>): Promise<void> {
    if (await condition()) return
    await setSpeed(speeds.fast)
    await expect.poll(condition, { ...patiently, message: what }).toBe(true)
    await setSpeed(speeds.slow)
  }
  const health = (): Promise<ComponentsView> => firstEvent(bridge, 'observe.components', null)
  async function hasFault(component: ComponentName, cause: RegExp): Promise<boolean> {
    const names = (await health()).instances[component].flatMap(({ name, machines }) => name ?? machines)
    const reports = names.map((name) => firstEvent(bridge, 'observe.instance', { component, name, tail: 1 }))
    return (await Promise.all(reports)).some(
      ({ fault }) => fault && cause.test(`${fault.cause} ${fault.consequence} ${fault.error}`.replaceAll('`', '')),
    )
  }
  const run = (script: string): Promise<CommandOutcome> =>
    orrery(['ssh', 'controlplane', `set -e; ${script}`], { ORRERY_HOME: lab.home, ORRERY_LAB: 'faults' })
  async function open(component: ComponentName, query = ''): Promise<void> {
    await page.evaluate((hash) => (location.hash = hash), `#/${viewOfComponent(component)}${query}`)
    await page.getByRole('heading', { name: componentDeclarations[component].title, exact: true, level: 1 }).waitFor()
  }
  async function perform(actions: readonly Action[]): Promise<void> {
    for (const action of actions) {
      if (typeof action === 'string') {
        await setSpeed(speeds.fast)
        const { code, stderr } = await run(action)
        await setSpeed(speeds.slow)
        expect(code, stderr).toBe(0)
      } else if (action.type === 'cloudTrouble') await bridge.call('faults.cloudTrouble', action.trouble)
      else await bridge.call(`faults.${action.type}`, action)
    }
  }
  return {
    page,
    panel,
    open,
    perform,
    async expectDiagnosis({ components, instance, cause, evidence }) {
      const commands = new Set<string>()
      for (const component of components) {
        await open(component, instance && `?on=${instance}`)
        const explanation = async (): Promise<string> => {
          const closed = panel.getByRole('button', { name: 'Look closer', expanded: false })
          await closed.evaluateAll((all) => all.forEach((button) => (button as HTMLElement).click()))
          return (await panel.locator('.cause, .consequence').allTextContents()).join(' ')
        }
        await hurryUntil(`${component} has ${cause}`, () => hasFault(component, cause))
        await expect.poll(explanation, patiently).toMatch(cause)
        commands.add((await panel.locator('.command code').getAttribute('title'))!)
      }
      for (const command of commands)
        await expect.poll(() => run(command).then(({ stdout, stderr }) => stdout + stderr), patiently).toMatch(evidence)
    },
    async expectRepair({ repair }) {
      await perform(repair)
      const unhealthy = async (): Promise<unknown[]> => {
        const now = unhealthyIn(await health())
        await setSpeed(now.length > 0 ? speeds.fast : speeds.slow)
        return [...now, ...unhealthyIn(view!)]
      }
      await expect.poll(unhealthy, patiently).toEqual([])
      await panel.waitFor({ state: 'detached' })
      expect(errors.splice(0)).toEqual([])
    },
    async stop() {
      await page.close()
      await lab.stop()
    },
  }
}
