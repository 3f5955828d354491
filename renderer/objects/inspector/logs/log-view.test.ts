import { expect, test, vi } from 'vitest'
import { bridge } from '../../../shared/bridge/bridge.ts'
import { eventually, show, withLab } from '../../../testing/mount.ts'
import LogView from './LogView.vue'

const pod = {
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: { name: 'web', namespace: 'default', uid: '1' },
  spec: { containers: [{ name: 'main' }] },
  status: { containerStatuses: [{ name: 'main', restartCount: 0, state: { running: {} } }] },
}
const numbered = (count: number) => Array.from({ length: count }, (_, index) => `line-${index}.`)

/** Serves a log as the kubelet does. `msApart` is the time between two lines. */
function openLog(texts: string[], msApart = 10) {
  withLab()
  const stamped = (text: string, index: number) =>
    `${new Date(Date.UTC(2027, 0, 1) + index * msApart).toISOString().replace('Z', '000000Z')} ${text}\n`
  const log = texts.map(stamped)
  const followers = new Set<(chunk: string) => void>()
  const queries: URLSearchParams[] = []
  const { listen } = bridge()
  vi.spyOn(bridge(), 'listen').mockImplementation((name, argument, emit, end) => {
    if (name !== 'api.stream') return listen(name, argument, emit, end)
    const query = new URLSearchParams(argument.path.split('?')[1])
    queries.push(query)
    const since = query.get('sinceTime')?.slice(0, 19) ?? ''
    const timer = setTimeout(() => {
      const lines = log.filter((line) => line >= since)
      emit(lines.slice(-Number(query.get('tailLines'))).join(''))
      if (query.has('follow')) followers.add(emit)
      else end()
    })
    return () => (clearTimeout(timer), followers.delete(emit))
  })
  const view = show(LogView, { props: { object: pod } })
  return {
    queries,
    followers,
    lines: () => view.findAll('bdi').map((line) => line.text()),
    summary: () => view.get('.summary').text(),
    search: (words: string) => view.get('[type=search]').setValue(words),
    rotate: () => log.fill(''),
    print: (text: string) => {
      log.push(stamped(text, log.length))
      for (const emit of followers) emit(log.at(-1)!)
    },
  }
}

test.each([
  ['over time', 10],
  ['in one instant', 0],
])('says that it has only the end of a log written %s, and searches all of it', async (_, msApart) => {
  const log = openLog(numbered(7_000), msApart)
  await eventually(() => expect(log.followers.size).toBe(1))
  await eventually(() => expect(log.summary()).toMatch(/^Last 1\s000 /))
  await log.search('LINE-3.')
  expect(log.summary()).not.toMatch(/\d/)
  await eventually(() => expect(log.lines()).toEqual(['line-3.']))
  await log.search('line-6999.')
  await eventually(() => expect(log.summary()).toMatch(/^1 /))
  expect(log.lines()).toEqual(['line-6999.'])
  await log.search('line')
  await eventually(() => expect(log.summary()).toMatch(/^Last 5\s000 /))
})

test('goes on searching the lines that arrive', async () => {
  const log = openLog(numbered(2_000))
  await log.search('line-3.')
  await eventually(() => expect(log.followers.size).toBe(2))
  log.print('line-3. again')
  await eventually(() => expect(log.lines()).toEqual(['line-3.', 'line-3. again']))
})

test('finds a loaded line that the node no longer has', async () => {
  const log = openLog(numbered(2_000))
  await eventually(() => expect(log.followers.size).toBe(1))
  log.rotate()
  log.print('line-1500. again')
  await log.search('line-1500.')
  await eventually(() => expect(log.summary()).toMatch(/^2 /))
  expect(log.lines()).toEqual(['line-1500.', 'line-1500. again'])
})

test('finds words at the end of a long line', async () => {
  const log = openLog([`${'x'.repeat(50_000)} needle`])
  await log.search('needle')
  await eventually(() => expect(log.lines()).toEqual([expect.stringContaining('x needle')]))
})

test('searches a short log without another request', async () => {
  const log = openLog(numbered(20))
  await eventually(() => expect(log.summary()).toMatch(/^20 /))
  await log.search('line-3.')
  expect([log.lines(), log.summary()]).toEqual([['line-3.'], expect.stringMatching(/^1 /)])
  expect(log.queries.filter((query) => !query.has('follow'))).toHaveLength(1)
})
