import { button, region } from '../../branches/branch-story.ts'
import { inspect } from '../../objects/inspector-page.ts'
import { showView } from '../../support/settled.ts'
import { goToChapter, goToOutcome, openSteps, storyPanel } from '../walk-story.ts'
import { closePanel, judgeDialog, play, runCommand, type Tour } from './tour.ts'

async function openLately({ page }: Tour): Promise<void> {
  await closePanel(page)
  await showView(page, 'map/cluster')
  await button(page, 'Lately').click()
  await region(page, 'Lately').locator('[data-entry]').first().waitFor()
}

export async function visitLately(tour: Tour): Promise<void> {
  await openLately(tour)
  await tour.judge('lately')
  await closePanel(tour.page)
}

export async function visitStory(tour: Tour): Promise<void> {
  const { page, bridge, lab, judge } = tour
  await play(bridge, [`kubectl rollout restart -n ${lab.workload.namespace} deployment/${lab.workload.name}`], 30_000)
  await openLately(tour)
  await region(page, 'Lately').locator('[data-entry] .open', { hasText: 'rollout restart' }).first().click()
  await goToChapter(page, /^2/)
  const pictures = page.getByRole('group', { name: 'Pictures' })
  await button(pictures, 'Story').waitFor()
  for (const title of await pictures.getByRole('button').allInnerTexts()) {
    await button(pictures, title).click()
    await judge(`story, beside ${title}`)
  }
  await openSteps(page)
  await judge('story, a chapter’s steps')
  await goToOutcome(page)
  await judge('story, its outcome')
  await closePanel(page)
  await storyPanel(page).waitFor({ state: 'hidden' })
}

/** Only the shop has suggestions. */
export async function visitSuggestions(tour: Tour): Promise<void> {
  const { page, bridge, lab, judge } = tour
  if (!lab.flags.includes('example')) return
  const panel = region(page, 'Things to try')
  await closePanel(page)
  await showView(page, 'map/application')
  await runCommand(page, 'lab.suggestions')
  await panel.waitFor()
  await judge('suggestions')
  // Laying out the application at each size takes most of the time, and the panel does not depend on it.
  await showView(page, 'problems')
  for (const title of await panel.locator('button.title').allInnerTexts())
    await button(panel, title)
      .click()
      .then(() => judge(`suggestions > ${title}`))

  const path = 'shop/services/storefront/page.js'
  const base = (await bridge.call('workspace.read', { path }))!
  await bridge.call('workspace.write', { path, base, text: `${base}\n` })
  await button(panel, 'Put the shop back…').click()
  await judgeDialog(tour, 'put the shop back', 'page.js')

  await button(panel, /: Take the cache away$/).click()
  await inspect(page, ...lab.objects[0]!)
  await page.getByRole('note', { name: 'What to watch' }).waitFor()
  await judge('suggestions, what to watch above the inspector')
  await closePanel(page)
}
