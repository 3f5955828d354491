import { isDeepStrictEqual } from 'node:util'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { componentDeclarations, viewOfComponent, type ComponentName } from '../../../../preload/contract/components.ts'
import { until } from '../../../support/until.ts'
import { firstEvent } from '../../support/bridge-client.ts'
import { workList } from '../../support/frame.ts'
import { settled } from '../../support/settled.ts'
import { openDashboardWindow, type DashboardWindow } from './dashboard-window.ts'
import { frameFacts } from './frame-facts.ts'
import type { Judge } from './judge.ts'
import { cleanUp, sequenceOf } from './sequences.ts'

const { PRESENT_SEED = '1', PRESENT_SEQUENCES = '2', PRESENT_DASHBOARDS, PRESENT_PICKS = '2' } = process.env
const seeds = Array.from({ length: Number(PRESENT_SEQUENCES) }, (_, index) => Number(PRESENT_SEED) + index)
const components = (PRESENT_DASHBOARDS?.split(',') ?? Object.keys(componentDeclarations)) as ComponentName[]
const onEachNode: readonly ComponentName[] = ['kubelet', 'runtime', 'kube-proxy']
const counts = { screens: 0, picks: 0, claims: Object.fromEntries(components.map((name) => [name, 0])) }

let app: DashboardWindow
beforeAll(async () => void (app = await openDashboardWindow()), 120_000)
afterAll(async () => {
  await app?.stop()
  if (process.env.PRESENT_SEQUENCES) console.log(counts)
})

const figure = () => app.page.locator('main figure.picture')

async function lastLine() {
  const typed = (await firstEvent(app.bridge, 'observe.commands', null)).filter(({ argv }) => argv)
  return typed.filter(({ lineId }) => lineId === typed[0].lineId)
}

async function instanceName(): Promise<string> {
  const select = app.page.locator('main select[aria-label=Instance]')
  return (await select.count()) > 0 ? select.inputValue() : app.page.locator('main .states .fact').innerText()
}

async function differences(component: ComponentName): Promise<string[]> {
  const { judge } = (await import(`./judges/${component}.ts`)) as { judge: Judge }
  const state = await figure().getAttribute('data-state')
  if (state !== 'now' && state !== 'work') return [`${component} is in the state ${state}`]
  const claims = await judge({ figure: figure(), state, instance: await instanceName(), cluster: app.cluster })
  const found = claims
    .filter(({ drawn, actual }) => !isDeepStrictEqual(drawn, actual))
    .map((claim) => `${component} (${state}) differs: ${JSON.stringify(claim)}`)
  if (found.length === 0) counts.claims[component] += claims.length
  return state === 'now' && claims.length === 0 ? [`${component} draws nothing of the present`] : found
}

/** A stream sends at most a few times a second, so the picture gets that time to catch up with the paused lab. */
async function judged(component: ComponentName): Promise<string[]> {
  const isAll = (await instanceName()) === 'all'
  let found: string[] = []
  const agrees = async () => (found = await differences(component)).length === 0
  await until(`${component} agrees`, 15_000, agrees).catch((error) => found.length > 0 || Promise.reject(error))
  counts.screens++
  if (!isAll) return found
  await app.page.getByLabel('Instance').selectOption('worker-1')
  await settled(app.page)
  const onOneNode = await judged(component)
  // The node dashboards share a chosen node, which would keep the next one from opening on its work.
  await app.page.getByLabel('Instance').selectOption('all')
  await settled(app.page)
  return [...found, ...onOneNode]
}

async function frameFaults(component: ComponentName, line): Promise<string[]> {
  const titles = line.map(({ title }) => title.split(' ').slice(0, 2).join(' '))
  const { lines, buttons, mentions, overflow, goldParts } = await frameFacts(app.page, titles)
  const isNow = (await figure().getAttribute('data-state')) === 'now'
  const sentence = await figure().locator('figcaption p').innerText()
  return [
    lines > 2 && `${lines} lines`,
    buttons > 4 && `${buttons} buttons`,
    mentions > 1 && `the command ${mentions} times`,
    overflow > 0 && `overflows by ${overflow} px`,
    isNow && goldParts > 0 && 'gold in the present',
  ].flatMap((fault) => (fault ? `${component} frame: ${fault}: ${sentence}` : []))
}

/** Picks some items of each sort from the list of work, which takes two clicks. */
async function unreachedItems(component: ComponentName, line): Promise<string[]> {
  const subject = { type: 'command', id: line[0].id, withLine: true }
  const { groups } = await firstEvent(app.bridge, 'observe.work', { component, subject })
  const state = await figure().getAttribute('data-state')
  const faults =
    groups.length > 0 === (state === 'work') ? [] : [`${component}: ${groups.length} sorts of work, but ${state}`]
  const all = groups.flatMap(({ items, title }) => items.map((item, place) => ({ ...item, title, place })))
  for (const [index, { label, pick, title, place }] of all.entries()) {
    if (place >= Number(PRESENT_PICKS)) continue
    // A single item is drawn unasked, and has no list.
    if (all.length > 1) {
      await workList(app.page).click()
      await app.page.locator('[role=menuitem]:not([data-disabled])').nth(index).click()
    }
    const isDrawn = async () => (await figure().getAttribute('data-record')) === `${pick.kind} ${pick.key}`
    await app.page.getByRole('menu').waitFor({ state: 'detached' })
    await until('it is drawn', 15_000, isDrawn).catch(() =>
      faults.push(`${component} does not draw ${title}: ${label}`),
    )
    counts.picks++
  }
  return faults
}

test.each(seeds)(
  'after sequence %i, each dashboard shows its work or the present, and what it calls present is true',
  async (seed) => {
    const sequence = sequenceOf(seed)
    const faults: string[] = []
    await app.run(cleanUp)
    for (const { text, isHurried } of sequence) await app.run(text, isHurried ? 0 : 60_000)

    const line = await lastLine()
    for (const component of components) {
      await app.show(viewOfComponent(component))
      faults.push(...(await judged(component)), ...(await frameFaults(component, line)))
      faults.push(...(await unreachedItems(component, line)))
    }

    // This command gives no component any work.
    await app.run('kubectl config current-context', 0)
    for (const component of components) {
      await app.show(viewOfComponent(component))
      faults.push(...(await judged(component)), ...(await frameFaults(component, await lastLine())))
      if ((await figure().getAttribute('data-state')) !== 'now') faults.push(`${component} does not show the present`)
      if (!onEachNode.includes(component)) continue
      await app.page.getByLabel('Instance').selectOption(`worker-${1 + (seed % 3)}`)
      await settled(app.page)
      faults.push(...(await judged(component)))
    }
    expect([...faults, ...app.errors.splice(0)], sequence.map(({ text }) => text).join('\n')).toEqual([])
  },
  600_000,
)
