import { expect, test } from 'vitest'
import { SentLog } from './sent-log.ts'

const listed = (log: SentLog, from = 0, until = Infinity) =>
  log.between(from, until).map(({ from, count, result }) => `${count} ${result} from ${from}`)

test('a request stands where it was sent, however late it ends', () => {
  const log = new SentLog()
  const [first, slow, ...rest] = [0, 500, 1_000, 1_500].map((time) => log.add(time, 500))
  for (const end of [first, ...rest]) end('ok')
  expect(listed(log, 0, 1_000)).toEqual(['1 ok from 0', '1 open from 500'])
  slow('failed')
  expect(listed(log)).toEqual(['1 ok from 0', '1 failed from 500', '2 ok from 1000'])
})

test('a period cuts a stretch, and an unseen request or a new rate ends it', () => {
  const log = new SentLog()
  for (let time = 0; time < 1_000; time += 100) log.add(time, 100)(time === 600 ? 'unseen' : 'ok')
  log.add(1_000, 50)('ok')
  expect(listed(log, 150, 500)).toEqual(['3 ok from 200'])
  expect(listed(log)).toEqual(['6 ok from 0', '3 ok from 700', '1 ok from 1000'])
})

test('a period that is partly dropped has no counts', () => {
  const log = new SentLog()
  for (let time = 0; time < 21_000; time++) log.add(time, 1)(time % 2 ? 'ok' : 'failed')
  expect(listed(log)).toEqual([])
  expect(listed(log, 20_000)).toHaveLength(1_000)
})
