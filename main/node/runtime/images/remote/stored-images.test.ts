import { expect, test, vi } from 'vitest'
import { SimulatedDisk } from '../../../../kernel/disk.ts'
import { nodeHost } from '../../../../kernel/host.node.ts'
import { Kernel } from '../../../../kernel/kernel.ts'
import { sha256Digest } from '../image.ts'
import { StoredImages } from './stored-images.ts'

const newDisk = () => new SimulatedDisk(new Kernel({ host: nodeHost, seed: 1, epoch: 0 }), 'images')
const blobs = (...names: string[]) => new Map(names.map((name) => [sha256Digest(name), new Uint8Array(10)]))

test('a full store drops its oldest image, but not the blobs that others share', () => {
  const disk = newDisk()
  const store = new StoredImages(disk, 30)
  for (const name of ['a', 'b', 'c']) store.add(name, sha256Digest(name), blobs(name, 'shared'))
  const reopened = new StoredImages(disk)
  expect(['a', 'b', 'c'].filter((name) => reopened.digestOf(name))).toEqual(['b', 'c'])
  expect(['a', 'b', 'c', 'shared'].filter((name) => reopened.blob(sha256Digest(name)))).toEqual(['b', 'c', 'shared'])
})

test('an image that the disk refuses is usable, and is stored before the next command output', () => {
  const disk = newDisk()
  const defer = vi.spyOn(disk, 'defer')
  const store = new StoredImages(disk)
  disk.capacityBytes = 5
  store.add('a', sha256Digest('a'), blobs('a'))
  const [[deferred, deadline]] = defer.mock.calls
  expect([store.blob(sha256Digest('a'))?.length, deadline]).toEqual([10, 'command-output'])
  expect(() => deferred.write()).toThrow('no space')
  disk.capacityBytes = Infinity
  deferred.write()
  const reopened = new StoredImages(disk)
  expect(reopened.blob(reopened.digestOf('a')!)).toHaveLength(10)
})

test.each([
  '',
  'null',
  '{"images":[{"name":"a"',
  '{"images":[null,{"name":"a","digest":"sha256:../../../lab.json","blobs":[]}],"placeholders":[1]}',
])('the damaged index %j is not used', (text) => {
  const disk = newDisk()
  disk.write('index.json', new TextEncoder().encode(text))
  expect(new StoredImages(disk).digestOf('a')).toBeUndefined()
})
