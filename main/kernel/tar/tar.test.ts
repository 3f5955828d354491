import { createHash } from 'node:crypto'
import fc from 'fast-check'
import { expect, test } from 'vitest'
import { joinBytes } from '../bytes.ts'
import { encodeHeader, type TarEntry } from './header.ts'
import { appendOffset, isHeader, readTar, TarError, TarParser } from './reader.ts'
import { headerBlocks, padding, writeTar } from './writer.ts'

const encoder = new TextEncoder()
const file = (name: string, text = ''): TarEntry => ({
  name,
  type: 'file',
  mode: 0o644,
  modifiedMs: 1_700_000_000_000,
  bytes: encoder.encode(text),
})

function extension(type: string, text: string): Uint8Array {
  const bytes = encoder.encode(text)
  return joinBytes([encodeHeader({ ...file('extension'), type, size: bytes.length }), bytes, padding(bytes.length)])
}

function problemOf(archive: Uint8Array): string | undefined {
  try {
    readTar(archive)
    return undefined
  } catch (error) {
    if (error instanceof TarError) return error.problem
    throw error
  }
}

const names = fc
  .array(fc.stringMatching(/^[a-z0-9é._-]{1,40}$/), { minLength: 1, maxLength: 6 })
  .map((parts) => parts.join('/'))
const common = {
  name: names,
  mode: fc.nat(0o7777),
  uid: fc.nat(),
  gid: fc.nat(),
  modifiedMs: fc.nat().map((seconds) => seconds * 1000),
}
const noBytes = fc.constant(new Uint8Array())
const entries = fc.array(
  fc.oneof(
    fc.record({ ...common, type: fc.constant('file'), bytes: fc.uint8Array({ maxLength: 1500, size: 'max' }) }),
    fc.record({ ...common, type: fc.constant('directory'), bytes: noBytes }),
    fc.record({ ...common, type: fc.constantFrom('symlink', 'hardlink'), target: names, bytes: noBytes }),
  ),
  { maxLength: 5 },
)

test('reads back the entries that it wrote', () => {
  fc.assert(
    fc.property(entries, (written) => void expect(readTar(writeTar(written))).toMatchObject(written)),
    { numRuns: 50 },
  )
})

test('gives the same result for chunks of any size', () => {
  fc.assert(
    fc.property(entries, fc.integer({ min: 1, max: 700 }), (written, chunkBytes) => {
      const archive = writeTar(written)
      const parser = new TarParser()
      const read: { name: string; bytes: number[] }[] = []
      for (let at = 0; at < archive.length; at += chunkBytes)
        for (const part of parser.push(archive.subarray(at, at + chunkBytes)))
          if (isHeader(part)) read.push({ name: part.name, bytes: [] })
          else read.at(-1)!.bytes.push(...part)
      expect(parser.hasEnded).toBe(true)
      expect(read).toEqual(written.map(({ name, bytes }) => ({ name, bytes: [...bytes] })))
    }),
    { numRuns: 50 },
  )
})

test('writes the bytes that image and chart digests depend on', () => {
  const archive = writeTar([
    { ...file('app/'), type: 'directory', mode: 0o755, uid: 1000, gid: 3_000_000 },
    file(`app/${'é'.repeat(60)}`, 'hello'),
    { ...file('l'.repeat(101)), type: 'symlink', target: 't'.repeat(101) },
  ])
  expect(createHash('sha256').update(archive).digest('hex')).toBe(
    'f97e8b532a9dd4f67b0d1663b4b32beae3a9a23d81fe7aeae79e1e44aeaeca0e',
  )
})

test('keeps names that are not UTF-8', () => {
  expect(readTar(writeTar([file('caf\udce9')]))).toMatchObject([{ name: 'caf\udce9' }])
})

test.each([2 ** 33 - 1, 2 ** 33, 2 ** 36, 2 ** 50 + 1])('keeps a size of %i bytes', (size) => {
  const [block] = headerBlocks({ ...file('large'), size })
  expect([...new TarParser().push(block!)]).toMatchObject([{ size }])
})

test('applies a PAX header to the next entry only, and ignores a global one', () => {
  const archive = joinBytes([
    extension('g', '15 path=global\n'),
    extension('x', '12 path=a\nb\n10 size=2\n15 mtime=1.005\n14 comment=hi\n'),
    ...headerBlocks({ ...file('short'), size: 0 }),
    encoder.encode('hi'),
    padding(2),
    writeTar([file('next')]),
  ])
  expect(readTar(archive)).toMatchObject([
    { name: 'a\nb', modifiedMs: 1005, bytes: encoder.encode('hi') },
    file('next'),
  ])
})

test.each(['0 a=b\n', '99 a=b\n', '5 a=b\n', '6 abc\n', 'a=b\n', '11 size=-1\n', '11 mtime=x\n', '12 path=a\0b\n'])(
  'refuses the PAX header %j',
  (text) => expect(problemOf(joinBytes([extension('x', text), writeTar([file('a')])]))).toBe('invalid-header'),
)

test('refuses a wrong checksum and an oversized extended header', () => {
  expect(() => readTar(encoder.encode('x'.repeat(600)))).toThrow('archive/tar: invalid tar header')
  expect(problemOf(writeTar([file('a'), file('b')]).fill(1, 512, 513))).toBe('invalid-header')
  expect(problemOf(encodeHeader({ ...file('a'), type: 'L', size: 2 ** 30 }))).toBe('long-header')
})

// The blocks are: a long name's header, the name, the file's header, five bytes of content, the end marker.
test.each([
  [0, undefined],
  [300, 'truncated-header'],
  [512, 'truncated-content'],
  [1024, 'truncated-content'],
  [1536, 'truncated-content'],
  [1540, 'truncated-content'],
  [1541, undefined],
  [1542, 'truncated-content'],
  [2048, undefined],
  [2049, 'truncated-header'],
  [2560, undefined],
])('an archive that stops at byte %i has the problem %s', (length, problem) => {
  expect(problemOf(writeTar([file('n'.repeat(101), 'hello')]).subarray(0, length))).toBe(problem)
})

test.each([517, 1024, 2048])('appends after the last entry of an archive of %i bytes', (length) => {
  expect(appendOffset(writeTar([file('a', 'hello')]).subarray(0, length))).toBe(1024)
})
