import { expect, test } from 'vitest'
import { writeTar } from '../../../../kernel/tar/writer.ts'
import { sha256Digest } from '../image.ts'
import { readLayer } from './layer-reader.node.ts'

/** Reads the first bytes of an archive with a 512-byte header and a file of five bytes. */
function readFirst(bytes: number) {
  const content = new TextEncoder().encode('hello')
  const blob = writeTar([{ name: 'page', type: 'file', mode: 0o644, modifiedMs: 0, bytes: content }]).subarray(0, bytes)
  return readLayer(blob, sha256Digest(blob), { bytes: 10_000, entries: 10 })
}

test.each([517, 1024, 2048])('a layer may end after its last file, at byte %i', async (bytes) => {
  expect(await readFirst(bytes)).toMatchObject({
    entries: [{ path: 'page', content: new TextEncoder().encode('hello') }],
  })
})

test.each([300, 512, 516])('a layer that is cut off at byte %i is damaged', async (bytes) => {
  expect(await readFirst(bytes)).toMatchObject({ problem: 'damaged' })
})
