import fc from 'fast-check'
import { expect, test } from 'vitest'
import { ChangeLog } from './change-log.ts'
import { MemoryFiles } from './memory-files.ts'
import { contentsOf, operations } from './testing/operations.ts'

test('a copy equals its original after any changes, also through a second copy', () => {
  fc.assert(
    fc.property(fc.array(operations(20), { maxLength: 8 }), (rounds) => {
      const [thread, lab, branch] = [new MemoryFiles(), new MemoryFiles(), new MemoryFiles()]
      const [toLab, toThread, toBranch] = [thread, lab, lab].map((files) => new ChangeLog(files).include('/lab'))
      for (const change of rounds) {
        change(thread)
        toThread.applyUnlogged(toLab.take())
        for (const each of toBranch.take()) branch.apply(each)
        expect(contentsOf(lab)).toEqual(contentsOf(thread))
        expect(contentsOf(branch)).toEqual(contentsOf(thread))
        expect(toThread.take()).toEqual([])
      }
    }),
    { seed: 1, numRuns: 100 },
  )
})

test('an append sends only its bytes, and reaches a reader that has the copy open', () => {
  const [from, to] = [new MemoryFiles(), new MemoryFiles()]
  from.fs.writeFileSync('/log', 'one')
  const log = new ChangeLog(from).include('/log')
  to.apply(log.take()[0])
  const reader = to.fs.openSync('/log', 'r')
  from.fs.appendFileSync('/log', 'two')
  from.fs.writeFileSync('/log-of-another', 'x')
  const changes = log.take()
  expect(changes).toMatchObject([{ offset: 3, bytes: new TextEncoder().encode('two') }])
  to.apply(changes[0])
  expect(to.fs.readFileSync(reader, 'utf8')).toBe('onetwo')
})
