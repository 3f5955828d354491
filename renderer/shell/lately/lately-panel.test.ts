import { flushPromises } from '@vue/test-utils'
import { expect, test, vi } from 'vitest'
import { bridge } from '../../shared/bridge/bridge.ts'
import { useDiagnosisVisibility } from '../../shared/stores/diagnosis-visibility.ts'
import { useNavigation } from '../../shared/stores/navigation.ts'
import { eventually, show, withLab } from '../../testing/mount.ts'
import LatelyPanel from './LatelyPanel.vue'

const story = (id: string, startedAt: number, fields = {}) => ({
  id,
  title: id,
  origin: 'command',
  startedAt,
  notable: true,
  components: [],
  rootIds: [],
  ...fields,
})
const killed = { type: 'crashed', title: 'web OOMKilled', object: 'Pod/default/web', workload: 'Pod/default/web' }
const stories = [
  story('fault', 3, { origin: 'fault' }),
  story('run', 1, { happenings: [{ ...killed, time: 2, firstAt: 2, count: 1 }] }),
]

async function showList() {
  withLab()
  let send
  const { listen } = bridge()
  vi.spyOn(bridge(), 'listen').mockImplementation((name, argument, emit, end) => {
    if (name !== 'observe.commands') return listen(name, argument, emit, end)
    ;(send = emit)(stories)
    return () => {}
  })
  const list = show(LatelyPanel)
  const texts = () => list.findAll('[data-entry] .text').map((each) => each.text())
  await eventually(() => expect(texts()).toEqual(['fault', 'web OOMKilled', 'run']))
  return { list, texts, send }
}

test('a happening opens the story that it is part of', async () => {
  const { list } = await showList()
  await list.get('.cluster .open').trigger('click')
  expect(useNavigation().following.follow).toBe('run')
})

test('a new entry waits until the pointer has left', async () => {
  const { list, texts, send } = await showList()
  await list.get('.rows').trigger('pointermove')
  send([story('new', 4), ...stories])
  await eventually(() => expect(list.get('header').text()).toContain('1'))
  expect(texts()).not.toContain('new')
  await list.get('.rows').trigger('pointerleave')
  expect(texts()[0]).toBe('new')
})

test.each(['on-request', 'after-prediction'] as const)('a lesson in mode %s leaves only the commands', async (mode) => {
  const { list, texts } = await showList()
  await list.get('.rows').trigger('pointermove')
  useDiagnosisVisibility().setMode(mode)
  await flushPromises()
  expect(texts()).toEqual(['run'])
})
