import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, expect, test } from 'vitest'
import { workspaceCalls } from './workspace-calls.ts'

const root = mkdtempSync(join(tmpdir(), 'orrery-workspace-'))
const { 'workspace.read': read, 'workspace.write': write, 'workspace.list': list } = workspaceCalls(() => root)
afterAll(() => rmSync(root, { recursive: true }))

test.each<[string, (text: string) => Buffer]>([
  ['plain', (text) => Buffer.from(text)],
  ['bom-crlf', (text) => Buffer.from(`\ufeff${text.replaceAll('\n', '\r\n')}`)],
  ['utf-16le', (text) => Buffer.from(`\ufeff${text}`, 'utf16le')],
  ['utf-16be', (text) => Buffer.from(`\ufeff${text}`, 'utf16le').swap16()],
])('a %s file keeps its format', async (path, encode) => {
  writeFileSync(join(root, path), encode('a: 🚀\n'))
  expect(read({ path })).toBe('a: 🚀\n')
  await write({ path, base: 'a: 🚀\n', text: 'a: é\nb: 2\n' })
  expect(readFileSync(join(root, path))).toEqual(encode('a: é\nb: 2\n'))
})

test('a file with mixed line endings keeps those of its unchanged lines', async () => {
  writeFileSync(join(root, 'mixed'), 'a\r\nb\nc\rd')
  await write({ path: 'mixed', base: 'a\nb\nc\nd', text: 'a\nnew\nb\nc\nd' })
  expect(readFileSync(join(root, 'mixed'), 'utf8')).toBe('a\r\nnew\r\nb\nc\rd')
})

test('a refused write changes nothing', async () => {
  const path = 'app/a.yaml'
  await write({ path, text: 'one' })
  expect(list(null)).toContain(path)
  expect(() => write({ path, text: 'two' })).toThrow('already exists')
  expect(() => write({ path, text: 'two', base: 'zero' })).toThrow('changed during your edit')
  expect(() => write({ path: 'gone/a', text: 'two', base: 'zero' })).toThrow('was deleted')
  expect([read({ path: 'gone/a' }), list(null).includes('gone/a')]).toEqual([null, false])
  expect(() => write({ path, text: 'x'.repeat(4e6), base: 'one' })).toThrow('3 MiB')
  expect(() => write({ path: 'app/../b', text: '' })).toThrow('inside the workspace')
  expect(() => write({ path: 'app/b?', text: '' })).toThrow('valid on Windows')
  expect([read({ path }), readdirSync(join(root, 'app'))]).toEqual(['one', ['a.yaml']])
})

test('other encodings are refused', () => {
  writeFileSync(join(root, 'latin'), 'café', 'latin1')
  expect(() => read({ path: 'latin' })).toThrow('not a UTF-8 or UTF-16 text file')
})
