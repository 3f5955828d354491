import type { CommandId } from '../../../../preload/contract/app-commands.ts'
import { viewDeclarations } from '../../../../preload/contract/views.ts'
import { button } from '../../branches/branch-story.ts'
import { inspect, inspectorOf } from '../../objects/inspector-page.ts'
import { settled, showView } from '../../support/settled.ts'
import { visitBranch, visitGoBack } from './branch-places.ts'
import { visitExam } from './exam-places.ts'
import { visitFileReviews } from './file-places.ts'
import { visitLately, visitStory, visitSuggestions } from './panel-places.ts'
import { visitRemote } from './remote-places.ts'
import { visitCheckpoints, visitExercise } from './stored-lab-places.ts'
import { visitTools } from './tool-places.ts'
import { judgeDialog, play, runCommand, withAndWithoutPanel, type Tour } from './tour.ts'

/** Compare exists only beside a branch. */
const plainViews = viewDeclarations.filter(({ name }) => name !== 'compare')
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
  for (const { name, destination } of plainViews.filter(({ name }) => wants(name))) {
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

async function visitDialogs(tour: Tour): Promise<void> {
  const { page, judge } = tour
  const palette = page.locator('.palette-sheet')
  await showView(page, 'problems')
  await button(page, 'Command palette').click()
  await palette.waitFor()
  await judge('dialog palette')
  await page.keyboard.press('Escape')
  await palette.waitFor({ state: 'detached' })
  for (const id of dialogs) await runCommand(page, id).then(() => judgeDialog(tour, id))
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

/** These change the cluster, and from `checkpoints` on they leave it, so they come last and in this order. */
const laterPlaces: Readonly<Record<string, (tour: Tour) => Promise<void>>> = {
  compare: visitBranch,
  story: visitStory,
  lately: visitLately,
  suggestions: visitSuggestions,
  tools: visitTools,
  files: visitFileReviews,
  remote: visitRemote,
  checkpoints: visitCheckpoints,
  exercise: visitExercise,
  'go-back': visitGoBack,
  exam: visitExam,
  lesson: visitLesson,
}

/** Opens each wanted place once. The lab's last command must be a read, so that the dashboards begin with Now. */
export async function visitPlaces(tour: Tour): Promise<void> {
  const { bridge, lab, wants } = tour
  if (plainViews.some(({ name }) => wants(name))) await withAndWithoutPanel(tour, visitViews)
  if (wants('object')) await visitObjects(tour)
  if (wants('dialog')) await visitDialogs(tour)
  if (
    viewDeclarations.some(({ name, destination }) => (destination === 'components' || name === 'map') && wants(name))
  ) {
    await play(bridge, [lab.work], 20_000)
    await withAndWithoutPanel(tour, visitWork)
  }
  for (const [name, visit] of Object.entries(laterPlaces)) if (wants(name)) await visit(tour)
}
