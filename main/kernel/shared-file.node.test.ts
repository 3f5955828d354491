import { spawn } from 'node:child_process'
import { once } from 'node:events'
import * as fs from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { beforeEach, expect, test } from 'vitest'
import { has } from '../../test/support/host.ts'
import { openClaimFile } from './claim-file.node.ts'
import { updateSharedFile } from './shared-file.node.ts'

let folder: string
let path: string
beforeEach(() => {
  folder = fs.mkdtempSync(join(tmpdir(), 'orrery-shared-'))
  path = join(folder, 'file')
  return () => fs.rmSync(folder, { recursive: true })
})
const read = (file = path) => fs.readFileSync(file, 'utf8')
const append = (text: string) => updateSharedFile(path, ({ bytes }) => `${bytes?.toString() ?? ''}${text}`)

test("a killed writer's claim and temporary file are removed", async () => {
  const child = spawn(process.execPath, ['-e', ''])
  await once(child, 'exit')
  fs.writeFileSync(`${path}.lock-1-${Date.now()}-ab.${child.pid}.1`, '')
  fs.writeFileSync(`${path}.${crypto.randomUUID()}.tmp`, 'half')
  append('a')
  expect([read(), fs.readdirSync(folder)]).toEqual(['a', ['file']])
})

test('a claim that a live process has abandoned expires', () => {
  fs.closeSync(openClaimFile(`${path}.lock-1-${Date.now() - 9_800}-ab`).file)
  append('a')
  expect([read(), fs.readdirSync(folder)]).toEqual(['a', ['file']])
})

test.runIf(has('posix'))('a writer that lost its lock starts again', () => {
  let runs = 0
  updateSharedFile(path, ({ bytes }) => {
    if (runs++ === 0) {
      fs.rmSync(join(folder, fs.readdirSync(folder)[0]!))
      append('a')
    }
    return `${bytes?.toString() ?? ''}b`
  })
  expect([read(), fs.readdirSync(folder)]).toEqual(['ab', ['file']])
})

test('a change that throws leaves the file, and frees the lock', () => {
  append('a')
  expect(() => updateSharedFile(path, () => JSON.parse('{') as string)).toThrow(SyntaxError)
  expect([read(), fs.readdirSync(folder)]).toEqual(['a', ['file']])
})

test.runIf(has('posix'))('a link stays a link, also when it dangles or is set aside', () => {
  fs.symlinkSync('dotfiles/target', path)
  append('a')
  const copies: string[] = []
  updateSharedFile(path, ({ setAside }) => (copies.push(setAside(), setAside()), 'b'))
  expect(fs.readlinkSync(path)).toBe('dotfiles/target')
  expect([path, ...new Set(copies)].map((file) => [read(file), fs.statSync(file).mode & 0o777])).toEqual([
    ['b', 0o600],
    ['a', 0o600],
    ['a', 0o600],
  ])
})

test('a file that cannot be read is named, and not replaced', () => {
  fs.mkdirSync(path)
  expect(() => append('a')).toThrow(`${path} cannot be read (EISDIR`)
})
