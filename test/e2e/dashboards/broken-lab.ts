import type { Browser, Locator, Page } from 'playwright-core'
import { expect } from 'vitest'
import type { ComponentsView } from '../../../preload/contract/component-health.ts'
import { componentDeclarations, viewOfComponent, type ComponentName } from '../../../preload/contract/components.ts'
import { connectBridge } from '../support/bridge-client.ts'
import type { Action, ComponentFaultCase } from './component-faults.ts'
import { orrery, startLab, type CommandOutcome } from '../support/lab-process.ts'

export const patiently = { timeout: 120_000, interval: 250 }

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
  const lab = await startLab(['--no-open', '--lab', 'faults', '--speed', '30', ...spec], options)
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
  const run = (script: string): Promise<CommandOutcome> =>
    orrery(['ssh', 'controlplane', `set -e; ${script}`], { ORRERY_HOME: lab.home, ORRERY_LAB: 'faults' })
  async function open(component: ComponentName, query = ''): Promise<void> {
    await page.evaluate((hash) => (location.hash = hash), `#/${viewOfComponent(component)}${query}`)
    await page.getByRole('heading', { name: componentDeclarations[component].title, exact: true, level: 1 }).waitFor()
  }
  async function perform(actions: readonly Action[]): Promise<void> {
    await setSpeed(30)
    for (const action of actions) {
      if (typeof action === 'string') {
        const { code, stderr } = await run(action)
        expect(code, stderr).toBe(0)
      } else {
        // Kubernetes evicts a lost node's pods after five minutes.
        await setSpeed(2)
        if (action.type === 'cloudTrouble') await bridge.call('faults.cloudTrouble', action.trouble)
        else await bridge.call(`faults.${action.type}`, action)
      }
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
        await expect.poll(explanation, patiently).toMatch(cause)
        await setSpeed(2)
        commands.add((await panel.locator('.command code').getAttribute('title'))!)
      }
      for (const command of commands)
        await expect.poll(() => run(command).then(({ stdout, stderr }) => stdout + stderr), patiently).toMatch(evidence)
    },
    async expectRepair({ repair }) {
      await perform(repair)
      await setSpeed(30)
      const unhealthy = (): unknown[] =>
        Object.values(view!.instances)
          .flat()
          .filter(({ summary }) => summary !== 'running')
      await expect.poll(unhealthy, patiently).toEqual([])
      await panel.waitFor({ state: 'detached' })
      await setSpeed(1)
      expect(errors.splice(0)).toEqual([])
    },
    async stop() {
      await page.close()
      await lab.stop()
    },
  }
}
