import { expect, test } from 'vitest'
import { Random } from '../../../kernel/random.ts'
import { RecordStore } from './record-store.ts'

test('keeps no more than 200 actions that never end', () => {
  const store = new RecordStore()
  for (let time = 1; time <= 300; time++)
    store.add({ kind: 'span', key: `${time}`, objects: [], bytes: 0, time }, 'pending')
  expect([...store.ofKind('span')].map(({ time }) => time)).toEqual(Array.from({ length: 200 }, (_, at) => 101 + at))
})

test('drops a pool’s oldest records from every index, says so, and leaves the other pools alone', () => {
  const store = new RecordStore()
  const [early, late] = [{ partial: false }, { partial: false }]
  const add = (time, command, pool) =>
    store.add({ kind: 'span', key: `${time}`, objects: [`Pod/default/${time}`], bytes: 100_000, time, command }, pool)
  add(0, early, 'requests')
  for (let time = 1; time <= 1_000; time++) add(time, time <= 10 ? early : late, 'effects')
  expect(store.bytes).toBeLessThan(14 * 1_048_576)
  expect([...store.ofCommand(early)].map(({ time }) => time)).toEqual([0])
  expect(early.partial).toBe(true)
  const oldest = store.droppedUntil + 1
  expect([store.ofObject(`Pod/default/${oldest - 1}`).size, store.ofObject(`Pod/default/${oldest}`).size]).toEqual([
    0, 1,
  ])
  expect(store.latest('span', `${oldest - 1}`)).toBeUndefined()
  expect([...store.ofKind('span')]).toHaveLength(1_002 - oldest)
})

test('finds what an object owns, through changes of owner and dropped records', () => {
  const store = new RecordStore()
  const write = (object, owner) => {
    const request = { writes: [{ object, owner }] }
    const record = { kind: 'request', key: object, objects: [object], bytes: 0, time: 0, request }
    store.add(record, 'effects')
    return record
  }
  write('Deployment//web')
  const set = write('ReplicaSet//web-1', 'Deployment//web')
  for (const pod of ['Pod//a', 'Pod//b']) write(pod, 'ReplicaSet//web-1')
  const owned = () => [...new Set([...store.ofObject('Deployment//web')].map(({ key }) => key))]
  expect(owned()).toEqual(['Deployment//web', 'ReplicaSet//web-1', 'Pod//a', 'Pod//b'])
  write('Pod//b', 'ReplicaSet//other')
  write('Deployment//web', 'Pod//a')
  expect(owned()).toEqual(['Deployment//web', 'ReplicaSet//web-1', 'Pod//a'])
  store.remove(set)
  expect(owned()).toEqual(['Deployment//web'])
})

test('has the same records, in the same order, however often it is read', () => {
  const contents = (readEvery) => {
    const store = new RecordStore()
    const random = new Random(1)
    const command = {}
    const records = []
    for (let time = 1; time <= 2_000; time++) {
      const [kind, objects] = [random.pick(['request', 'span']), [`Pod//${random.below(5)}`]]
      records.push({ kind, key: `${time}`, objects, bytes: 30_000, time, command })
      store.add(records.at(-1), random.pick(['requests', 'effects', 'reads', 'pending']))
      if (random.below(4) === 0) store.remove(random.pick(records.slice(-20)))
      if (time % readEvery === 0) store.ofKind(kind)
    }
    const latest = records.flatMap(({ kind, key }) => store.latest(kind, key) ?? [])
    const lists = [store.ofKind('request'), store.ofCommand(command), store.naming('Pod//0'), latest]
    return lists.map((list) => [...list].map(({ time }) => time))
  }
  const eager = contents(1)
  expect(eager[1]).toEqual(eager[3])
  expect(eager[2].length).toBeGreaterThan(50)
  for (const readEvery of [37, Infinity]) expect(contents(readEvery)).toEqual(eager)
})
