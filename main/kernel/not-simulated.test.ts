import { expect, test } from 'vitest'
import { entriesMax, NoteLog, noteText, placesMax } from './not-simulated.ts'

const note = { feature: 'tar --zstd', instead: 'the command fails' }

test('counts the uses of a note, and keeps its first places', () => {
  let now = 0
  const log = new NoteLog(() => ++now)
  for (const node of [0, 0, 1, 2, 3, 4]) log.record(note, `node ${node}`)
  expect(log.list().entries).toMatchObject([{ ...note, count: 6, firstAt: 1, lastAt: 6, morePlaces: false }])
  log.record(note, 'node 5')
  expect(log.list().entries[0]!.places).toHaveLength(placesMax)
  expect(log.list().entries[0]!.morePlaces).toBe(true)
})

test('a full list counts what it drops, and still counts known notes', () => {
  const log = new NoteLog(() => 0)
  for (let at = 0; at < entriesMax + 3; at++) log.record({ ...note, feature: `--${at}` }, 'node')
  log.record({ ...note, feature: '--0' }, 'node')
  const { entries, dropped } = log.list()
  expect([entries.length, dropped, entries[0]!.count]).toEqual([entriesMax, 3, 2])
})

test('a note is one short line without control characters', () => {
  expect(noteText({ ...note, feature: 'a\r\n\x1b[2Jb' })).toBe('orrery: a [2Jb is not simulated: the command fails')
  expect(noteText({ ...note, feature: 'x'.repeat(1e6) }).length).toBeLessThan(400)
})
