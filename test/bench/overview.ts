/**
 * Time to open an Overview among many pods and bindings of the same namespace, against a standard lab. Arguments: the
 * numbers of pods and bindings, and the folder of another build to compare with.
 */
import type { Page } from 'playwright-core'
import { inspect } from '../e2e/objects/inspector-page.ts'
import { withLab } from './desktop-lab.ts'
import { createIdlePods, createMany, nodesFor } from './fill-lab.ts'
import { median } from './median.ts'

const [pods = 10_000, bindings = 1_000] = process.argv.slice(2, 4).map(Number)
const baseline = process.argv[4]
const rbac = 'rbac.authorization.k8s.io'
const targets = {
  pods: 'shop-',
  'deployments.apps': 'shop',
  services: 'shop',
  namespaces: 'default',
  configmaps: 'settings',
  serviceaccounts: 'shop',
}

/** Ms from the click to the frame with the facts, and to the frame with all links. */
function open(page: Page): Promise<[number, number]> {
  return page.evaluate(`(async () => {
    const start = performance.now()
    const painted = (selector) => new Promise((resolve) => {
      const check = () => document.querySelector(selector)
        ? setTimeout(() => resolve(performance.now() - start))
        : requestAnimationFrame(check)
      requestAnimationFrame(check)
    })
    document.querySelector('main [role=rowgroup] [role=row]').click()
    return Promise.all([painted('.overview'), painted('.overview:not([aria-busy=true], :has([aria-busy=true]))')])
  })()`)
}

function measure(folder: string, podCount: number, bindingCount: number): Promise<Map<string, number>> {
  return withLab(folder, nodesFor(podCount), async (lab) => {
    const { page, kubectl } = lab
    await kubectl('apply -f test/e2e/fixtures/inspector.yaml')
    await createIdlePods(lab, podCount)
    await createMany(lab, `/apis/${rbac}/v1/namespaces/default/rolebindings`, bindingCount, (index) => ({
      metadata: { name: `team-${index}` },
      roleRef: { apiGroup: rbac, kind: 'Role', name: 'shop' },
      subjects: [{ kind: 'ServiceAccount', name: `team-${index}` }],
    }))
    const figures = new Map<string, number>()
    for (const [resource, name] of Object.entries(targets)) {
      await inspect(page, resource, name)
      const runs: [number, number][] = []
      for (let run = 0; run < 3; run++) {
        await page.getByLabel('Close the inspector').click()
        // Longer than an unused list stays cached.
        await page.waitForTimeout(4_500)
        runs.push(await open(page))
      }
      figures.set(`${resource}, facts`, median(runs.map(([facts]) => facts)))
      figures.set(`${resource}, with all links`, median(runs.map(([, links]) => links)))
    }
    return figures
  })
}

function report(label: string, figures: Map<string, number>, baseLabel: string, base: Map<string, number>): void {
  for (const [name, ms] of figures) {
    const baseMs = base.get(name) ?? NaN
    console.log(
      `${label}, ${name} (ms): ${ms.toFixed(0)}; ${baseLabel} ${baseMs.toFixed(0)}, ratio ${(ms / baseMs).toFixed(2)}`,
    )
  }
}

const standard = await measure('.', 0, 0)
if (baseline) report('standard', standard, 'baseline', await measure(baseline, 0, 0))
if (pods > 0) {
  const label = `${pods} pods, ${bindings} bindings`
  const large = await measure('.', pods, bindings)
  report(label, large, 'standard', standard)
  if (baseline) report(label, large, 'baseline', await measure(baseline, pods, bindings))
}
process.exit(0)
