import { expect, test, vi } from 'vitest'
import { bridge } from '../bridge/bridge.ts'
import { withLab } from '../../testing/mount.ts'
import { useLab } from './lab.ts'
import { useNotes } from './notes.ts'

test("a lab's notes are dropped when the window connects to a real cluster", async () => {
  withLab()
  const lab = useLab()
  await vi.waitFor(() => expect(lab.state).toBeDefined())
  vi.spyOn(bridge(), 'listen').mockImplementationOnce((_name, _argument, emit) => {
    emit({ entries: [{ feature: 'tar --zstd' }], dropped: 0 })
    return () => {}
  })
  const notes = useNotes()
  expect(notes.entries).toHaveLength(1)
  lab.state = { ...lab.state, remote: { context: 'production' } }
  expect(notes.entries).toEqual([])
})
