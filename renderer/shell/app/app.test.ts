import { flushPromises } from '@vue/test-utils'
import { afterEach, describe, expect, it } from 'vitest'
import { eventually, show, withLab } from '../../testing/mount.ts'
import { eventChords, keyText } from '../../shared/design/keys.ts'
import { hashOf, placeOf } from '../../shared/stores/navigation.ts'
import { bestFirst, SearchIndex } from '../../../main/explain/search/search.ts'
import { parseWish } from '../../../main/explain/search/wish.ts'
import { matchName, paletteMatches } from './palette-matches.ts'
import { useSettings } from '../../shared/stores/settings.ts'
import { useTerminals } from '../../shared/stores/terminals.ts'
import { speedText, useTime } from '../../shared/stores/time.ts'
import { useToasts } from '../../shared/stores/toasts.ts'
import TopBar from './TopBar.vue'
import { bridge } from '../../shared/bridge/bridge.ts'

afterEach(() => (document.body.innerHTML = ''))

describe('routes', () => {
  it('round-trip through the URL hash', () => {
    for (const place of [
      { view: 'objects', path: ['deployments.apps'] },
      { view: 'nodes', path: ['worker-1', 'runtime'] },
      { view: 'network', path: ['a b', 'c/d'] },
    ] as const)
      expect(placeOf(hashOf(place))).toEqual(place)
  })
  it('fall back to the map', () => {
    for (const hash of ['', '#/', '#/nothing/here', '#/%E0%A4%A'])
      expect(placeOf(hash)).toEqual({ view: 'map', path: [] })
  })
})

describe('the palette', () => {
  const entry = { title: 'nginx-deployment-1', hint: 'Pod in default', fact: true }
  it('matches all words of a query, and ranks title matches first', () => {
    expect(matchName('pod ngi', entry)).toBeDefined()
    expect(matchName('redis', entry)).toBeUndefined()
    expect(bestFirst(matchName('nginx', entry)!, matchName('pod', entry)!)).toBeLessThan(0)
    expect(bestFirst(matchName('', { title: 'Cluster map', hint: 'view' })!, matchName('', entry)!)).toBeLessThan(0)
  })
  it('puts a disabled command last, unless the query is its name', () => {
    const entries = [
      { id: 'off', title: 'Release all', hint: '', disabled: true, run() {} },
      { id: 'on', title: 'Why release all at once?', hint: '', run() {} },
    ]
    const index = new SearchIndex()
    const ids = (query: string) =>
      paletteMatches(query, index.search(parseWish(query, index.spelling)), entries, []).entries.map(({ id }) => id)
    expect([ids('release'), ids('release all')]).toEqual([
      ['on', 'off'],
      ['off', 'on'],
    ])
  })
})

it('converts key events to shortcut notation, and shortcuts to key labels', () => {
  expect(eventChords(new KeyboardEvent('keydown', { key: 'K', ctrlKey: true }))).toEqual(['mod+k'])
  expect(keyText('mod+k')).toBe('Ctrl+K')
  expect(keyText('+')).toBe('+')
  expect(keyText('mod++')).toBe('Ctrl++')
  expect(keyText('g then m')).toBe('G then M')
})

describe('the clock', () => {
  it('pauses before it steps, and shifts between the preset speeds', async () => {
    withLab()
    const time = useTime()
    await flushPromises()
    const before = time.now
    await time.step({ durationMs: 100 })
    await flushPromises()
    expect(time.paused).toBe(true)
    expect(time.now).toBe(before + 100)
    await time.shift(1)
    await flushPromises()
    expect(speedText(time.speed)).toBe('2×')
    await time.setSpeed(0)
    await flushPromises()
    expect(speedText(time.speed)).toBe('max')
    await time.shift(1)
    await flushPromises()
    expect(time.speed).toBe(0)
  })
})

it('types no command into the host shell, and none with control characters', async () => {
  const lab = withLab()
  const terminals = useTerminals()
  await terminals.open({ kind: 'shell' })
  await terminals.type('kubectl get pods\necho hi')
  await terminals.type('kubectl get nodes')
  expect(terminals.activeTab?.panes[0].target).toEqual({ kind: 'node', machine: '' })
  expect(lab.requestLog.filter((line) => line.startsWith('type'))).toEqual(['type kubectl get nodes'])
})

it('types a command without running it, and opens a terminal if there is none', async () => {
  const lab = withLab()
  const terminals = useTerminals()
  await terminals.type('kubectl get pods')
  expect(terminals.sessions).toHaveLength(1)
  expect(lab.requestLog).toContain('type kubectl get pods')
  await terminals.close(terminals.activeId)
  expect(terminals.activeId).toBe('')
})

it('applies a setting immediately, then saves it in the lab', async () => {
  withLab()
  const settings = useSettings()
  await flushPromises()
  settings.set({ theme: 'light' })
  expect(settings.theme).toBe('light')
  await flushPromises()
  expect(document.documentElement.dataset['theme']).toBe('light')
  settings.terminalHeight = 300
  let saved
  bridge().listen('settings.state', null, (state) => (saved = state))
  await eventually(() => expect(saved).toMatchObject({ theme: 'light', layout: { terminalHeight: 300 } }))
  expect(settings.all.layout).toEqual({ terminalHeight: 300 })
  expect(settings.theme).toBe('light')
})

it('shows one toast for repeated failures', () => {
  withLab()
  const toasts = useToasts()
  toasts.failure('No', new Error('reason'))
  toasts.failure('No', new Error('reason'))
  expect(toasts.toasts).toMatchObject([{ tone: 'failure', detail: 'reason' }])
})

it('shows node health and the lab name in the top bar', async () => {
  withLab('broken')
  const bar = show(TopBar)
  await eventually(() => {
    expect(bar.find('.health').text()).toContain('3/4')
    expect(bar.find('.health').attributes('aria-label')).toBe('3 of 4 nodes are Ready')
    expect(bar.find('.lab').text()).toContain('standard')
  })
  await bar.find('button[aria-label=Pause]').trigger('click')
  await eventually(() => expect(bar.find('button[aria-label=Resume]').exists()).toBe(true))
  bar.unmount()
})
