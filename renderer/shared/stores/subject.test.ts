import { flushPromises } from '@vue/test-utils'
import { expect, test, vi } from 'vitest'
import type { ComponentName } from '../../../preload/contract/components.ts'
import { withLab } from '../../testing/mount.ts'
import { bridge } from '../bridge/bridge.ts'
import { placeOf, useNavigation } from './navigation.ts'
import { useSubject } from './subject.ts'
import { useWork } from './work.ts'

/** Opens a dashboard, beside a lesson whose pages have `pageView` if that is given. */
async function open(route: string, pageView?: string) {
  withLab()
  const emitters = new Map<string, (value: never) => void>()
  const { listen } = bridge()
  vi.spyOn(bridge(), 'listen').mockImplementation((name, argument, emit, end) => {
    if (name !== 'lesson.state' && !name.startsWith('observe.')) return listen(name, argument, emit, end)
    emitters.set(name, emit)
    return () => {}
  })
  const [subject, work] = [useSubject(), useWork()]
  useNavigation().open(placeOf(`#/${route}`))
  await flushPromises()
  function send(name: string, value: unknown): Promise<unknown> {
    emitters.get(name)!(value as never)
    return flushPromises()
  }
  const turnTo = (pageIndex: number) => send('lesson.state', { kind: 'tour', pageIndex, page: { view: pageView } })
  let commands: object[] = []
  /** Ids that differ only after a space are commands of one line. */
  function run(id: string, ...components: ComponentName[]): Promise<unknown> {
    const [startedAt, [lineId]] = [commands.length, id.split(' ')]
    commands = [{ id, lineId, origin: 'command', argv: [id], notable: true, startedAt, components }, ...commands]
    return send('observe.commands', commands)
  }
  await (pageView ? turnTo(0) : send('lesson.state', null))
  const shown = (): string => `${subject.showsNow ? 'now' : subject.command?.id}${work.isEarlier ? ', earlier' : ''}`
  return { run, turnTo, shown, send, subject, work }
}

test.each([
  ['dns', 'dns', 'wget, earlier'],
  ['dns', 'map', 'label'],
  ['dns', undefined, 'label'],
])('after a command that gives it nothing, %s beside a page with the view %s shows %s', async (route, view, last) => {
  const { run, shown } = await open(route, view)
  await run('wget', 'dns')
  expect(shown()).toBe('wget')
  await run('label', 'api-server')
  expect(shown()).toBe(last)
})

test('a page keeps its work until there is new work, the learner chooses Now, or the page ends', async () => {
  const { run, turnTo, shown, subject } = await open('dns', 'dns')
  await run('wget', 'dns')
  await run('label', 'api-server')
  subject.showNow()
  expect(shown()).toBe('now')
  await run('dig', 'dns')
  expect(shown()).toBe('dig')
  await run('scale', 'api-server')
  expect(shown()).toBe('dig, earlier')
  subject.showNow()
  await turnTo(1)
  expect(shown()).toBe('scale')
})

test('Now holds in other dashboards, through a running line and after a followed subject, until the next line', async () => {
  const { run, shown, subject } = await open('dns')
  await run('wget', 'dns')
  await run('loop 1', 'api-server')
  subject.showNow()
  useNavigation().go('api-server')
  await run('loop 2', 'api-server')
  expect(shown()).toBe('now')
  subject.followCommand('wget')
  expect(shown()).toBe('wget, earlier')
  subject.release()
  expect(shown()).toBe('now')
  await run('scale', 'api-server')
  expect(shown()).toBe('scale')
})

test('Now leaves a picture no work to draw, and the work can be shown again', async () => {
  const { run, send, shown, subject, work } = await open('dns')
  await run('wget', 'dns')
  const item = { pick: { kind: 'lookup', key: 'web' } }
  await send('observe.work', { groups: [{ items: [item] }], steps: [item], partial: false })
  work.pick(work.steps[0])
  subject.showNow()
  expect(work).toMatchObject({ isIdle: true, steps: [], picked: undefined })
  work.show()
  expect(shown()).toBe('wget')
  expect(work).toMatchObject({ isIdle: false, steps: [item] })
})
