import { createPinia, setActivePinia } from 'pinia'
import { expect, it } from 'vitest'
import type { Bridge } from '../../../preload/contract/bridge.ts'
import { useBridge } from '../bridge/bridge.ts'
import { useDiscovery } from './discovery.ts'

it('knows a new kind after a refresh that a newer refresh overtook', async () => {
  const answers: (() => void)[] = []
  const widgets = { resource: 'widgets', responseKind: { kind: 'Widget' }, verbs: ['list', 'watch'] }
  const items = [{ metadata: { name: 'example.com' }, versions: [{ version: 'v1', resources: [widgets] }] }]
  const response = { status: 200, headers: {}, body: JSON.stringify({ items }) }
  useBridge({
    call: () => new Promise((resolve) => answers.push(() => resolve(response))),
    onState: () => () => {},
  } as unknown as Bridge)
  setActivePinia(createPinia())
  const discovery = useDiscovery()

  const found = discovery.refresh().then(() => discovery.forKind({ group: 'example.com', kind: 'Widget' }))
  void discovery.refresh()
  for (const answer of answers) {
    answer()
    await new Promise((resolve) => setTimeout(resolve))
  }

  expect((await found)?.plural).toBe('widgets')
})
