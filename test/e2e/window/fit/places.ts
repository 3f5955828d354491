import type { Page } from 'playwright-core'
import { appCommands, type CommandId } from '../../../../preload/contract/app-commands.ts'
import type { Bridge } from '../../../../preload/contract/bridge.ts'
import { viewDeclarations } from '../../../../preload/contract/views.ts'
import { button, runInPalette } from '../../branches/branch-story.ts'
import { ExamTerminal } from '../../lessons/exam-client.ts'
import { inspect, inspectorOf } from '../../objects/inspector-page.ts'
import { settled, showView } from '../../support/settled.ts'
import type { FitLab } from './labs.ts'

export interface Tour {
  readonly page: Page
  readonly bridge: Bridge
  readonly lab: FitLab
  /** Takes a view's name, `object`, `dialog` or `lesson`. */
  readonly wants: (view: string) => boolean
  /** Measures what the window shows now. */
  readonly judge: (place: string) => Promise<void>
}

/** Routes that no tab leads to. */
const furtherRoutes: Readonly<Record<string, readonly string[]>> = {
  map: ['cluster', 'application', 'node/worker-1', 'faults', 'versions', 'path/kubectl'].map((path) => `map/${path}`),
  objects: ['pods', 'deployments.apps', 'services', 'events'].map((resource) => `objects/${resource}`),
}
const dialogs: readonly CommandId[] = [
  'lab.manage',
  'lab.new',
  'lab.traffic',
  'lab.notes',
  'lab.connect',
  'lab.reset',
  'time.breakpoints',
  'help.keys',
]

/** Types the lines, lets the cluster work for a while, and pauses it, so that every size shows the same moment. */
export async function play(bridge: Bridge, lines: readonly string[], durationMs: number): Promise<void> {
  await bridge.call('time.resume', null)
  const terminal = await ExamTerminal.open(bridge)
  for (const line of lines) await terminal.run(line)
  await bridge.call('time.pause', null)
  await bridge.call('time.step', { durationMs })
}

async function closePanel(page: Page): Promise<void> {
  const close = page
    .locator('.window-panel')
    .getByRole('button', { name: /^Close/ })
    .first()
  while (await close.isVisible()) await close.click()
}

/** Judges what is open, and then each of its other tabs. */
async function judgeTabs({ page, judge }: Tour, within: string, place: string): Promise<void> {
  await judge(place)
  const tabs = page.locator(within).getByRole('tablist').first().getByRole('tab')
  for (const [index, tab] of [...(await tabs.allInnerTexts()).entries()].slice(1)) {
    await tabs.nth(index).dispatchEvent('click')
    await judge(`${place} > ${tab}`)
  }
}

async function visitViews(tour: Tour, note: string): Promise<void> {
  const { page, wants, judge } = tour
  // Compare exists only beside a branch.
  for (const { name, destination } of viewDeclarations.filter(({ name }) => name !== 'compare' && wants(name))) {
    const expertTabs = destination === 'components' ? [`${name}?tab=configuration`, `${name}?tab=identity`] : []
    for (const route of furtherRoutes[name] ?? [name]) {
      await showView(page, route)
      await judgeTabs(tour, 'main', `${route}${note}`)
    }
    for (const route of expertTabs) await showView(page, route).then(() => judge(`${route}${note}`))
  }
}

async function visitWork({ page, wants, judge }: Tour, note: string): Promise<void> {
  for (const { name, destination } of viewDeclarations)
    if ((destination === 'components' || name === 'map') && wants(name))
      await showView(page, name).then(() => judge(`${name}, a command's work${note}`))
}

async function withAndWithoutPanel(tour: Tour, visit: (tour: Tour, note: string) => Promise<void>): Promise<void> {
  await closePanel(tour.page)
  await visit(tour, '')
  await inspect(tour.page, ...tour.lab.objects[0]!)
  await visit(tour, ', with the panel')
}

async function visitObjects(tour: Tour): Promise<void> {
  const { page, lab, judge } = tour
  for (const [resource, name] of lab.objects) {
    const inspector = await inspect(page, resource, name)
    await judgeTabs(tour, 'aside[aria-label=Inspector]', `object ${resource} ${name}`)
    await inspector.getByRole('tab', { name: 'Overview' }).click()
    await settled(page)
    const picture = inspectorOf(page).locator('[data-entry=picture]')
    if (await picture.isVisible()) await picture.click().then(() => judge(`object ${resource} ${name}, picture`))
  }
}

async function visitDialogs({ page, judge }: Tour): Promise<void> {
  const dialog = page.locator('[role=dialog], [role=alertdialog]')
  async function judgeDialog(name: string): Promise<void> {
    await judge(`dialog ${name}`)
    await page.keyboard.press('Escape')
    await dialog.waitFor({ state: 'detached' })
  }
  await showView(page, 'problems')
  await button(page, 'Command palette').click()
  await dialog.waitFor()
  await judgeDialog('palette')
  for (const id of dialogs) {
    await runInPalette(page, appCommands[id].title)
    await dialog.and(page.locator(':not(.palette-sheet)')).waitFor()
    await judgeDialog(id)
  }
}

async function visitLesson({ page, bridge, judge }: Tour): Promise<void> {
  await bridge.call('lesson.open', { id: 'tasks/first-pod' })
  await page.locator('.guide').waitFor()
  await page.locator('.xterm-rows:visible', { hasText: 'root@' }).waitFor()
  await judge('lesson')
  await inspect(page, 'nodes', 'controlplane')
  await judge('lesson, with the panel')
  await showView(page, 'manual')
  await judge('lesson, with the panel and Help')
}

/** Opens each wanted place once. The lab's last command must be a read, so that the dashboards begin with Now. */
export async function visitPlaces(tour: Tour): Promise<void> {
  const { bridge, lab, wants } = tour
  if (viewDeclarations.some(({ name }) => wants(name))) await withAndWithoutPanel(tour, visitViews)
  if (wants('object')) await visitObjects(tour)
  if (wants('dialog')) await visitDialogs(tour)
  if (
    viewDeclarations.some(({ name, destination }) => (destination === 'components' || name === 'map') && wants(name))
  ) {
    await play(bridge, [lab.work], 20_000)
    await withAndWithoutPanel(tour, visitWork)
  }
  if (wants('lesson')) await visitLesson(tour)
}
