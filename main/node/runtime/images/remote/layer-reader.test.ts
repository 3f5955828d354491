import { buffer } from 'node:stream/consumers'
import { pack } from 'tar-stream'
import { expect, test } from 'vitest'
import { sha256Digest } from '../image.ts'
import { readLayer } from './layer-reader.node.ts'

/** Reads the first bytes of an archive with a 512-byte header and a file of five bytes. */
async function readFirst(bytes: number) {
  const archive = pack()
  archive.entry({ name: 'page' }, 'hello')
  archive.finalize()
  const blob = (await buffer(archive)).subarray(0, bytes)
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
