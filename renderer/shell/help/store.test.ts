import { beforeEach, expect, test, vi } from 'vitest'
import type { RemoteState } from '../../../preload/contract/remote.ts'
import { bridge } from '../../shared/bridge/bridge.ts'
import { useLab } from '../../shared/stores/lab.ts'
import { useLesson } from '../../shared/stores/lessons.ts'
import { useNavigation } from '../../shared/stores/navigation.ts'
import { usePanel } from '../../shared/stores/panel.ts'
import { defaultTarget, useTerminals } from '../../shared/stores/terminals.ts'
import { withLab } from '../../testing/mount.ts'
import { loadBookmark } from './bookmark.ts'
import { useManual } from './store.ts'

beforeEach(() => localStorage.clear())

/** New stores, as after a lab switch or a restart. */
async function start(arrange?: () => unknown): Promise<ReturnType<typeof useManual>> {
  withLab()
  const lab = useLab()
  const lesson = useLesson()
  await vi.waitUntil(() => lab.state && lesson.state === null)
  arrange?.()
  return useManual()
}

async function writesOfRun(commands: string): Promise<unknown[]> {
  const call = vi.spyOn(bridge(), 'call')
  await useManual().run(commands)
  return call.mock.calls.filter(([name]) => name === 'terminal.enter').map(([, argument]) => argument)
}

test('F1 opens the contents at first, and later the page that was read', async () => {
  const manual = await start()
  manual.resume()
  expect(useNavigation().place).toMatchObject({ view: 'manual', path: [] })
  manual.mark({ page: 'limits', position: 4.5 })
  const restarted = await start()
  restarted.resume()
  expect([useNavigation().place.path, restarted.bookmark.position]).toEqual([['limits'], 4.5])
})

test('F1 switches between the page and the inspector', async () => {
  const manual = await start()
  manual.openBeside()
  useNavigation().selectProcess('etcd@controlplane')
  for (const part of ['manual', 'inspector', 'manual']) {
    manual.resume()
    expect(usePanel().shown).toBe(part)
  }
})

test('the page stays in the panel across a lab switch, until it is closed', async () => {
  const first = await start()
  first.openBeside()
  const second = await start()
  expect(usePanel().shown).toBe('manual')
  second.close()
  await start()
  expect(usePanel().shown).toBeUndefined()
})

test("Run passes over the user's own shell, and a half-typed line on the node", async () => {
  await start()
  const terminals = useTerminals()
  const { id } = (await terminals.open(defaultTarget))!
  await terminals.write(id, 'kubectl delete ')
  await terminals.open({ kind: 'shell' })
  expect(await writesOfRun('a\nb')).toMatchObject([{ text: 'a\nb', runs: true, machine: '' }])
  expect([terminals.sessions.length, terminals.activeId]).toEqual([3, terminals.sessions[2]!.id])
})

test.each([
  ['a lesson', () => vi.spyOn(useLesson(), 'isPractising', 'get').mockReturnValue(true)],
  ['a real cluster', () => vi.spyOn(useLab(), 'remote', 'get').mockReturnValue({} as RemoteState)],
])('in %s, the page waits for F1, and Run sends nothing', async (_, arrange) => {
  const before = await start()
  before.openBeside()
  const manual = await start(arrange)
  expect(usePanel().shown).toBeUndefined()
  manual.resume()
  expect(usePanel().shown).toBe('manual')
  expect(await writesOfRun('ls')).toEqual([])
})

test.each(['{', 'null', '{"page":"a","position":-1,"shownIn":"view"}'])('the bookmark %s is ignored', (text) => {
  localStorage.setItem('orrery.manual', text)
  expect(loadBookmark()).toEqual({ page: 'index', position: 0, shownIn: 'view' })
})
