/** The tar reader, the writer and the simulated `tar`, against the host's GNU tar. */
import { execFileSync, spawnSync } from 'node:child_process'
import * as fs from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { beforeEach, expect, test } from 'vitest'
import { readTar, TarParser } from '../../main/kernel/tar/reader.ts'
import { headerBlocks, writeTar } from '../../main/kernel/tar/writer.ts'
import { NodeUnderTest } from '../../main/node/runtime/testing/node-under-test.ts'

const env = { ...process.env, LC_ALL: 'C.UTF-8', TZ: 'UTC' }
const seconds = 1_700_000_000
const common = { mode: 0o640, modifiedMs: seconds * 1000, bytes: Buffer.alloc(0) }
const content = Buffer.from(Array.from({ length: 1300 }, (_, index) => index % 256))
const longName = `${'d'.repeat(90)}/${'é'.repeat(100)}`

let folder: string
const at = (name: string): string => join(folder, name)
const tar = (words: string[], input?: Uint8Array): Buffer => execFileSync('tar', words, { cwd: folder, env, input })

beforeEach(() => {
  folder = fs.mkdtempSync(join(tmpdir(), 'orrery-tar-'))
  return () => fs.rmSync(folder, { recursive: true })
})

test.each([
  ['v7', 'dir/file', 'file', 1000],
  ['ustar', `${'d'.repeat(90)}/${'f'.repeat(90)}`, 'file', 1000],
  ['oldgnu', longName, longName, 1000],
  ['gnu', longName, longName, 1_000_660_000],
  ['pax', longName, longName, 1_000_660_000],
])("reads GNU tar's %s format", (format, name, target, uid) => {
  const directory = name.split('/')[0]!
  fs.mkdirSync(at(directory))
  fs.writeFileSync(at(name), content)
  fs.writeFileSync(at('empty'), '')
  fs.symlinkSync(target, at('symlink'))
  // ustar has no room for a long link target.
  const linked = format === 'ustar' ? 'empty' : name
  fs.linkSync(at(linked), at('hardlink'))
  const flags = [`--format=${format}`, `--owner=:${uid}`, `--mtime=@${seconds}`, '--mode=640']
  const entries = readTar(tar([...flags, '-cf', '-', directory, 'empty', 'symlink', 'hardlink']))
  expect(entries.map(({ name, type, target, bytes }) => [name, type, target, Buffer.from(bytes)])).toEqual([
    [`${directory}/`, 'directory', undefined, common.bytes],
    [name, 'file', undefined, content],
    ['empty', 'file', undefined, common.bytes],
    ['symlink', 'symlink', target, common.bytes],
    ['hardlink', 'hardlink', linked, common.bytes],
  ])
  for (const entry of entries) expect(entry).toMatchObject({ uid, mode: 0o640, modifiedMs: common.modifiedMs })
})

test('GNU tar extracts what the writer wrote', () => {
  const archive = writeTar([
    { ...common, name: 'empty/', type: 'directory', mode: 0o750 },
    { ...common, name: longName, type: 'file', bytes: content },
    { ...common, name: 'n'.repeat(100), type: 'file' },
    { ...common, name: 'symlink', type: 'symlink', target: longName },
    { ...common, name: 'hardlink', type: 'hardlink', target: longName },
  ])
  tar(['-xpf', '-'], archive)
  expect(fs.readdirSync(folder).sort()).toEqual(['d'.repeat(90), 'empty', 'hardlink', 'n'.repeat(100), 'symlink'])
  expect(fs.statSync(at('empty')).mode).toBe(0o40750)
  expect(fs.statSync(at(longName))).toMatchObject({ mode: 0o100640, mtimeMs: common.modifiedMs, nlink: 2 })
  expect(fs.readFileSync(at('hardlink'))).toEqual(content)
  expect(fs.readlinkSync(at('symlink'))).toBe(longName)
})

test.each([9 * 2 ** 30, 70 * 2 ** 30])('both agree on a size of %i bytes and a large uid', (size) => {
  const [input] = headerBlocks({ ...common, name: 'large', type: 'file', size, uid: 1_000_660_000 })
  const listed = spawnSync('tar', ['-tvf', '-'], { env, input, encoding: 'utf8' })
  expect(listed.stdout).toMatch(new RegExp(`1000660000/0 +${size} .* large`))
  // The file is sparse, and tar ends when head has read the headers.
  fs.writeFileSync(at('large'), '')
  fs.truncateSync(at('large'), size)
  for (const format of ['gnu', 'pax']) {
    const start = execFileSync('sh', ['-c', `tar --format=${format} -cf - large 2>/dev/null | head -c 2048`], {
      cwd: folder,
    })
    expect(new TarParser().push(start).next().value).toMatchObject({ name: 'large', size })
  }
})

test('the simulated tar exchanges archives with GNU tar, and reports damage as it does', async () => {
  const node = new NodeUnderTest()
  const { containerId } = await node.run('ubuntu', { command: ['tail', '-f', '/dev/null'] })
  const simulated = (archive: Uint8Array, command: string) =>
    node.exec(
      containerId,
      'sh',
      '-c',
      `cd $(mktemp -d); echo ${Buffer.from(archive).toString('base64')} | base64 -d >in.tar; ${command}`,
    )
  fs.writeFileSync(at('a'), content)
  fs.writeFileSync(at('b'), 'b')
  fs.symlinkSync(longName, at('c'))

  const repacked = await simulated(tar(['--format=pax', '-cf', '-', 'a', 'c']), 'tar xf in.tar; tar cf - a c | base64')
  fs.mkdirSync(at('out'))
  tar(['-xf', '-', '-C', 'out'], Buffer.from(repacked.out, 'base64'))
  expect([fs.readFileSync(at('out/a')), fs.readlinkSync(at('out/c'))]).toEqual([content, longName])

  const whole = tar(['-cf', '-', 'b', 'a', 'c'])
  const damaged = {
    header: Buffer.from(whole).fill('X', 1030, 1031),
    cutHeader: whole.subarray(0, 1200),
    cutContent: whole.subarray(0, 2000),
  }
  for (const [name, input] of Object.entries(damaged)) {
    const real = spawnSync('tar', ['-tf', '-'], { env, input, encoding: 'utf8' })
    const { code, out, err } = await simulated(input, 'tar tf in.tar')
    expect({ name, code, err }).toEqual({ name, code: real.status, err: real.stderr })
    expect(out).toBe(real.stdout)
  }
})
