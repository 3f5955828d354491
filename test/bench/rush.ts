/**
 * The CPU of all the app's processes in the shop during a rush, with each dashboard open on Now. A baseline runs at the
 * same time on its own display, so that both builds meet the same machine.
 */
import { setTimeout as sleep } from 'node:timers/promises'
import { componentDeclarations, viewOfComponent, type ComponentName } from '../../preload/contract/components.ts'
import { printRatios, withLab, type DesktopLab } from './desktop-lab.ts'
import { cpuPercent } from './process-cost.ts'

const [seconds = '30', ...named] = process.argv.slice(2)
const all = Object.keys(componentDeclarations) as ComponentName[]
const components = named.length > 0 ? (named as ComponentName[]) : all
if (!(Number(seconds) > 0)) throw new Error(`the seconds must be a number above 0, not ${seconds}`)
for (const name of components)
  if (!all.includes(name)) throw new Error(`the component must be one of ${all.join(', ')}, not ${name}`)

/**
 * Replaces the scheduled rushes with one that never ends. It is untraced, because a dashboard shows Now in every release
 * as long as the user has run no command.
 */
const rushLine = [
  'export ORRERY_UNTRACED=1',
  `kubectl -n visitors patch cronjob rush -p '{"spec":{"suspend":true}}'`,
  'kubectl -n visitors delete jobs --all',
  `kubectl -n visitors create job endless --from=cronjob/rush --dry-run=client -o yaml | sed 's/"240"/endless/' | kubectl create -f -`,
].join(' && ')

async function startRush({ page }: DesktopLab): Promise<void> {
  // The button is enabled once the shop is open. Asking with kubectl could fail, and the dashboards would explain that.
  await page.getByRole('button', { name: 'Start a rush of visitors' }).last().click({ trial: true })
  await page.locator('.xterm').first().click()
  await page.keyboard.insertText(rushLine)
  await page.keyboard.press('Enter')
  await page.locator('.xterm', { hasText: 'job.batch/endless created' }).waitFor()
  // The autoscaler adds its pods, and the app compiles and collects after its start.
  await sleep(90_000)
}

async function measure({ app, page }: DesktopLab, name: ComponentName): Promise<Record<string, number>> {
  await page.evaluate((hash) => (location.hash = hash), `#/${viewOfComponent(name)}`)
  await page.getByRole('heading', { name: componentDeclarations[name].title, level: 1 }).waitFor()
  await page
    .locator('main p', { hasText: /^\s*Now\b/ })
    .first()
    .waitFor({ timeout: 30_000 })
  const percent = await cpuPercent(app.process.child.pid!, Number(seconds) * 1_000, 5_000)
  return { 'all processes, % of a core': percent.all, page: percent.page, main: percent.main }
}

async function compare(labs: readonly DesktopLab[]): Promise<void> {
  await Promise.all(labs.map(startRush))
  const means = labs.map((): Record<string, number> => ({}))
  for (const name of components) {
    const figures = await Promise.all(labs.map((lab) => measure(lab, name)))
    printRatios(name, figures[0]!, figures[1])
    for (const [index, mean] of means.entries())
      for (const [part, value] of Object.entries(figures[index]!))
        mean[part] = (mean[part] ?? 0) + value / components.length
  }
  printRatios('mean', means[0]!, means[1])
  // The figures count only if the rush has lasted.
  for (const { kubectl } of labs)
    await kubectl('-n visitors wait job/endless --for=jsonpath={.status.ready}=1 --timeout=0')
}

const withShop = (checkout: string, use: (lab: DesktopLab) => Promise<void>): Promise<void> =>
  withLab(checkout, '3', use, ['--spec', 'example'])
const baseline = process.env.BASELINE
await withShop('.', (ours) => (baseline ? withShop(baseline, (theirs) => compare([ours, theirs])) : compare([ours])))
process.exit(0)
