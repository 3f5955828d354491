import { expect } from 'vitest'
import { viewDeclarations } from '../../../../preload/contract/views.ts'
import { showAllNamespaces } from '../../objects/inspector-page.ts'
import { examples } from './examples.ts'
import { readStages } from './walks.ts'
import {
  click,
  dialog,
  dismiss,
  go,
  has,
  inspector,
  page,
  readMenu,
  runCommand,
  textsOf,
  transcript,
} from './window.ts'

/** A view's other routes. Its tabs are found in the window. */
const routes: Readonly<Record<string, readonly string[]>> = {
  map: [
    'node/worker-1',
    'node/worker-3',
    'pod/default/store-0',
    'pod/default/payments',
    'application',
    'application/of/default/web/Deployment.apps',
  ],
  network: ['reachability', 'routes'],
  lessons: ['plan', 'practise', 'exam', 'progress', 'foundations', 'cards', 'drill'],
}
/** Without a branch, Compare leads to the map. */
const views = viewDeclarations.filter(({ name }) => name !== 'compare')
/** These open on the node that is off. */
const nodeViews = ['nodes', 'kube-proxy', 'runtime']
/** Their rows are the window's own requests, or follow the phase of the components' timers. */
const unsteadyTabs = ['Log', 'Requests', 'Raft']
/** Every object has these questions, so they are asked of one. */
const commonQuestions = ':is([data-question=access], [data-question=managers], [data-question=deletion])'
/** These lists would be mostly Kubernetes' own objects, so they are searched for the example. */
const crowded = /^(events|clusterroles|serviceaccounts|roles|rolebindings|configmaps|certificatesigningrequests)\b/
const wishes = ['why is web not ready', 'kill a server', 'scale api', 'payments', 'undo', 'what is a service']

/** Every view, and the inspector for each kind. */
export function untidyViews(): void {
  transcript('traffic', async (reader) => {
    await go('problems')
    // Most views show the findings, which arrive in several batches.
    await page.locator('.problem').nth(5).waitFor()
    await page
      .getByRole('button', { name: /^Traffic/, expanded: false })
      .evaluateAll((closed: HTMLElement[]) => closed[0]?.click())
    await reader.read('Traffic', 'section.traffic')
    await click('[aria-label="Hide the traffic results"]')
  })

  for (const { name, destination } of views)
    transcript(`view-${name}`, async (reader) => {
      await go(name === 'map' ? 'map/cluster' : name)
      await reader.read(name, name === 'traces' ? 'main [aria-label=Traces]' : 'main')
      if (destination === 'components' && !nodeViews.includes(name)) await readStages(reader, name)
      await readMenu(reader, name, 'main')
      if (name === 'problems') {
        for (const part of ['.summary', '.toggle'])
          await page
            .locator(`.problem ${part}[aria-expanded=false]`)
            .evaluateAll((all: HTMLElement[]) => all.forEach((each) => each.click()))
        await reader.read('problems, opened', 'main')
        await click('.problem button', 'Diff')
        await reader.readChange('problems, Diff', 'main')
        await page.locator('[aria-label="Filter problems"]').fill('payments')
        await reader.read('problems, filtered', '.problem .summary')
        await page.locator('[aria-label="Filter problems"]').fill('')
      }
      const instance = nodeViews.includes(name) ? 'on=worker-1' : ''
      if (instance) {
        await go(`${name}?${instance}`)
        await reader.read(`${name} on worker-1`, 'main')
        await readStages(reader, name)
      }
      for (const tab of (await textsOf('main [role=tab]')).slice(1).filter((each) => !unsteadyTabs.includes(each))) {
        await click('main [role=tab]', tab)
        await reader.read(`${name}, ${tab}`, destination === 'components' ? 'main [role=tabpanel]' : 'main')
      }
      for (const tab of destination === 'components' ? ['Configuration', 'Identity'] : []) {
        await go(`${name}?tab=${tab.toLowerCase()}&${instance}`)
        await reader.read(`${name}, ${tab}`, 'main .dashboard > .content')
      }
      for (const route of routes[name] ?? []) {
        await go(`${name}/${route}`)
        await reader.read(`${name}/${route}`, 'main')
      }
    })

  transcript('map-untidy', async (reader) => {
    await go('map/cluster')
    await page.locator('.service .open[aria-label^="Service web"]').dispatchEvent('pointerenter')
    await reader.readMapShapes('Pointing at Service web')
    await go('map/faults/worker-3')
    await reader.read('Faults of worker-3', '.panel-part.side')
    await go('map/application')
    await click('g.call', /caller.*store/)
    await reader.read('The call from caller to store', '.panel-part.side')
  })

  transcript('frame', async (reader) => {
    await go('problems')
    await reader.read('The top bar and the sidebar', '.window > header, nav.sidebar')
    await reader.read('Around the terminal', '[aria-label=Terminal].terminal')
    await click('[aria-label="Show or hide the timeline"]')
    await reader.read('The timeline', '.captions')
    await click('[aria-label="Show or hide the timeline"]')
  })

  for (const [group, resources] of Object.entries(examples))
    transcript(`objects-${group}`, async (reader) => {
      const asked = new Set<string>()
      for (const [resource, names] of Object.entries(resources)) {
        await go(`objects/${resource}`)
        await page.locator('main').getByText(` get ${resource}`).waitFor()
        await showAllNamespaces(page)
        await page.locator('[aria-label="Search in this table"]').fill(crowded.test(resource) ? names[0]! : '')
        await reader.read(resource, 'main [role=grid]')
        for (const name of names) {
          const title = `${resource} ${name}`
          await click('main [role=rowgroup] [role=row]', new RegExp(name))
          await reader.read(title, inspector)
          if (name === names[0] && /^(workloads|pods|cluster)$/.test(group)) await readMenu(reader, title, inspector)
          for (const entry of ['facts', 'questions']) {
            if (!(await has(`[data-entry=${entry}]`))) continue
            await click(`[data-entry=${entry}]`)
            await reader.read(`${title}, ${entry}`, `${inspector} .overview .${entry}`)
          }
          const questions =
            title === 'deployments.apps web' ? '[data-question]' : `[data-question]:not(${commonQuestions})`
          const pressing = await textsOf('[data-question].pressing')
          for (const question of await textsOf(questions)) {
            if (asked.has(question) && !pressing.includes(question)) continue
            asked.add(question)
            const isChart = (await textsOf('[data-question=usage]')).includes(question)
            await click('[data-question]', question)
            // The chart covers the other questions, and its figures and ticks depend on the moment.
            await reader.read(`${title}: ${question}`, isChart ? '.usage figcaption .hint' : `${inspector} .answer`)
            if (isChart) await click('[aria-label="Return to the Overview"]')
          }
          if (/^(web|payments|worker-3)$/.test(name) && /^(deployments|pods|nodes)/.test(resource)) {
            const tabs = await textsOf(`${inspector} .inspector > .parts > .tabs [role=tab]`)
            expect(tabs).toContain('History')
            for (const tab of tabs.slice(2)) {
              // Several pods' logs are merged as they arrive.
              if (tab === 'Logs' && resource !== 'pods') continue
              await click(`${inspector} [role=tab]`, tab)
              await reader.read(`${title}, ${tab}`, `${inspector} .inspector > .parts > .body`)
            }
          }
          await click(`${inspector} [role=tab]`, 'Overview')
          if (await has('[data-entry=picture]')) {
            await click('[data-entry=picture]')
            await reader.read(`${title}, picture`, '.object-picture.full :is(figcaption, .room)')
          }
          await click('[aria-label="Close the inspector"]')
        }
      }
    })

  transcript('search', async (reader) => {
    await go('map/cluster')
    await click('[aria-label="Command palette"]')
    await reader.read('Nothing typed', dialog)
    for (const wish of wishes) {
      await page.locator(`${dialog} [role=combobox]`).fill(wish)
      await reader.read(wish, dialog)
    }
    await dismiss(dialog)
  })

  transcript('dialogs', async (reader) => {
    for (const title of ['Switch or manage labs', 'New lab', 'Send traffic', 'Breakpoints…', 'Keyboard shortcuts']) {
      await runCommand(title)
      await reader.read(title, `${dialog}:not(.palette-sheet)`)
      await dismiss(dialog)
    }
  })
}
