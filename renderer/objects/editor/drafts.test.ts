import { beforeEach, expect, onTestFinished, test, vi } from 'vitest'
import type { Bridge } from '../../../preload/contract/bridge.ts'
import { draftKey, type Draft, type DraftEvent } from '../../../preload/contract/drafts.ts'
import type { PortState } from '../../../preload/contract/frames.ts'

const draftOf = (name: string, text: string): Draft => ({ type: 'object', lab: 'one', name, base: 'a', text })

/** Opens a window on a lab that holds `stored`, and that answers each call a moment later. */
async function openWindow(stored: Map<string, Draft>) {
  vi.resetModules()
  const module = await import('./drafts.ts')
  const lab = { isFull: false, writes: 0, setState: (_: PortState): void => {} }
  let emit = (_: DraftEvent): void => {}
  module.syncDrafts({
    onState: (handler: (state: PortState) => void) => (lab.setState = handler)('open'),
    listen: (_name: string, _argument: null, onEvent: typeof emit) => {
      emit = onEvent
      emit({ type: 'all', drafts: [...stored.values()] })
      return () => {}
    },
    call: async (name: string, draft: Draft) => {
      await Promise.resolve()
      if (lab.isFull) throw new Error('the disk is full')
      lab.writes++
      if (name === 'drafts.write') stored.set(draftKey(draft), draft)
      else stored.delete(draftKey(draft))
      emit(name === 'drafts.write' ? { type: 'written', draft } : { type: 'removed', source: draft })
    },
  } as unknown as Bridge)
  return { ...module, lab }
}
const texts = (drafts: ReadonlyMap<string, Draft>): string[] => [...drafts.values()].map(({ text }) => text)

beforeEach(() => localStorage.clear())

test('fast typing sends the last text, and an echo never undoes it', async () => {
  const stored = new Map<string, Draft>()
  const { setDraft, drafts, lab } = await openWindow(stored)
  for (const text of ['b', 'bc', 'bcd']) setDraft(draftOf('web', ''), { base: 'a', text })
  await vi.waitFor(() => expect(texts(stored)).toEqual(['bcd']))
  expect([texts(drafts), lab.writes, localStorage.length]).toEqual([['bcd'], 2, 0])
  setDraft(draftOf('web', ''))
  await vi.waitFor(() => expect(stored.size).toBe(0))
})

test('steady typing in a large draft is not sent at every key, and loses nothing', async () => {
  const stored = new Map<string, Draft>()
  const { setDraft, lab } = await openWindow(stored)
  vi.useFakeTimers()
  onTestFinished(() => void vi.useRealTimers())
  let text = 'a'.repeat(50_000)
  for (let keys = 0; keys < 20; keys++) {
    setDraft(draftOf('web', ''), { base: 'a', text: (text += 'b') })
    await vi.advanceTimersByTimeAsync(90)
  }
  await vi.advanceTimersByTimeAsync(1_000)
  expect([texts(stored), lab.writes]).toEqual([[text], 5])
})

test('a page that closes sends its waiting change, and asks first', async () => {
  const stored = new Map<string, Draft>()
  const { setDraft } = await openWindow(stored)
  for (const text of ['b', 'bc']) setDraft(draftOf('web', ''), { base: 'a', text })
  expect(dispatchEvent(new Event('beforeunload', { cancelable: true }))).toBe(false)
  // Both calls arrive before the first one's answer.
  await Promise.resolve()
  expect(texts(stored)).toEqual(['bc'])
})

test('an edit without a connection is marked, and is stored once the lab is back', async () => {
  const stored = new Map<string, Draft>()
  const { setDraft, unstored, lab } = await openWindow(stored)
  lab.setState('closed')
  setDraft(draftOf('web', ''), { base: 'a', text: 'b' })
  await vi.waitFor(() => expect([...unstored.values()]).toEqual(['failed']))
  lab.setState('open')
  await vi.waitFor(() => expect([texts(stored), unstored.size]).toEqual([['b'], 0]))
})

test('the drafts of 0.11.0 move to the lab, and replace none that it has', async () => {
  for (const draft of [draftOf('web', 'old web'), draftOf('db', 'old db')])
    localStorage.setItem(`orrery.draft.${draftKey(draft)}`, JSON.stringify(draft))
  const newer = draftOf('web', 'new web')
  const stored = new Map([[draftKey(newer), newer]])
  await openWindow(stored)
  await vi.waitFor(() => expect(localStorage.length).toBe(0))
  expect(texts(stored).sort()).toEqual(['new web', 'old db', 'old web'])
  expect(stored.get(draftKey(newer))).toEqual(newer)
})

test('a draft of 0.11.0 stays in localStorage while the lab cannot store it', async () => {
  const { lab, unstored, reloadDrafts } = await openWindow(new Map())
  localStorage.setItem('orrery.draft.object:one:web', JSON.stringify(draftOf('web', 'old')))
  lab.isFull = true
  reloadDrafts()
  await vi.waitFor(() => expect(unstored.size).toBe(1))
  expect(localStorage.length).toBe(1)
})
