import { expect, test } from 'vitest'
import { FileSystem } from './file-system.ts'
import { DirectoryInode, FileInode } from './inode.ts'

test("a writable layer's size follows every kind of change", () => {
  const image = new DirectoryInode(new Map([['shipped', new FileInode('12345')]])).share()
  const files = new FileSystem({ root: image, now: () => 0 })
  const steps = [
    [() => {}, 0],
    [() => files.write('/new', new Uint8Array(10).fill(1)), 10],
    [() => files.get('/new').writeAt(10, new Uint8Array(5).fill(1)), 15],
    [() => files.get('/new').truncate(3), 3],
    [() => files.get('/new').allocate(100), 100],
    [() => files.get('/new').replace(new Uint8Array(7)), 7],
    [() => files.change('/shipped', { mode: 0o600 }), 12],
    [() => files.rename('/new', '/shipped'), 7],
    [() => files.remove('/shipped'), 0],
  ]
  for (const [change, bytes] of steps) {
    change()
    expect([files.writtenBytes, files.writtenBytes], String(change)).toEqual([bytes, bytes])
  }
})
