import { expect, test, vi } from 'vitest'
import { SimulatedDisk } from '../kernel/disk.ts'
import { nodeHost } from '../kernel/host.node.ts'
import { Kernel } from '../kernel/kernel.ts'
import { NoteLog } from '../kernel/not-simulated.ts'
import { StoredNotes } from './stored-notes.ts'

const note = { feature: 'a', instead: 'b' }
const newDisk = () => new SimulatedDisk(new Kernel({ host: nodeHost, seed: 1, epoch: 0 }), 'notes')

function open(disk: SimulatedDisk) {
  const notes = new NoteLog(() => 5)
  return { notes, stored: new StoredNotes(notes, disk) }
}

test('a new note is stored at once, and its count at the next save', () => {
  const disk = newDisk()
  const { notes, stored } = open(disk)
  notes.record(note, 'here')
  notes.record(note, 'there')
  expect(open(disk).notes.list().entries).toMatchObject([{ ...note, count: 1 }])
  stored.save()
  const reopened = open(disk).notes
  expect(reopened.list()).toEqual(notes.list())
  reopened.record(note, 'here')
  expect(reopened.list().entries).toMatchObject([{ count: 3, places: ['here', 'there'] }])
})

test.each(['{', 'null', '{"entries":[{"feature":1}],"dropped":0}'])('the damaged file %s is moved aside', (text) => {
  const disk = newDisk()
  disk.write('notes.json', new TextEncoder().encode(text))
  const quarantine = vi.spyOn(disk, 'quarantine')
  expect(open(disk).notes.list().entries).toEqual([])
  expect(quarantine).toHaveBeenCalledOnce()
})
