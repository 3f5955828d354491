import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, expect, test } from 'vitest'
import { SettingsFile, settingsWarning } from './settings-file.ts'

const folder = mkdtempSync(join(tmpdir(), 'orrery-settings-'))
const path = join(folder, 'inner', 'settings.json')
afterEach(() => rmSync(join(folder, 'inner'), { recursive: true, force: true }))

test('changes are merged, told and kept', () => {
  const file = new SettingsFile(path)
  const told: unknown[] = []
  file.onChange((settings) => told.push(settings))
  file.set({ theme: 'light', speed: 2 })
  file.set({ speed: null, own: { any: 'thing' } })
  expect(told).toEqual([
    { theme: 'light', speed: 2 },
    { theme: 'light', own: { any: 'thing' } },
  ])
  expect(new SettingsFile(path).get()).toEqual({ theme: 'light', own: { any: 'thing' } })
})

test('a file that is no settings counts as empty, and is replaced', () => {
  new SettingsFile(path).set({ theme: 'dark' })
  writeFileSync(path, 'not json')
  const file = new SettingsFile(path)
  expect(file.get()).toEqual({})
  file.set({ theme: 'light' })
  expect(JSON.parse(readFileSync(path, 'utf8'))).toEqual({ theme: 'light' })
})

test.each(['{"theme": "dark",}', '// mine\n{"theme": "dark"}', '[]', ''])('%j gets a warning', (text) => {
  expect(settingsWarning(path)).toBeUndefined()
  new SettingsFile(path).set({ theme: 'dark' })
  expect(settingsWarning(path)).toBeUndefined()
  writeFileSync(path, text)
  expect(settingsWarning(path)).toContain(`${path} cannot be read as a JSON object, so the default settings apply`)
})

test('settings too large to keep are refused', () => {
  expect(() => new SettingsFile(path).set({ layout: { x: 'y'.repeat(100_000) } })).toThrow('over the limit of 65536')
})

test('a file in Windows-1252 is used, and a change keeps a copy of it', () => {
  new SettingsFile(path).set({})
  const bytes = Buffer.from('{"theme": "dark", "own": "café"}', 'latin1')
  writeFileSync(path, bytes)
  const warnings: string[] = []
  expect(new SettingsFile(path, (message) => warnings.push(message)).set({ speed: 2 }).theme).toBe('dark')
  expect(readFileSync(/not UTF-8 \(moved to (.*)\)/.exec(warnings[0]!)![1]!)).toEqual(bytes)
})

test("a save keeps another process's changes, removals and entries", () => {
  new SettingsFile(path).set({ theme: 'dark', layout: { a: 1, b: 1 }, expectedDenials: ['x', 'y'] })
  const [one, two] = [new SettingsFile(path), new SettingsFile(path)]
  one.set({ theme: null, layout: { a: 2, b: null }, expectedDenials: { x: null, one: true } })
  expect(two.set({ layout: { c: 3 }, expectedDenials: ['x', 'two'] })).toEqual({
    layout: { a: 2, c: 3 },
    expectedDenials: ['one', 'two'],
  })
  expect(one.get()).toEqual(two.get())
})

test('a file with a setting of an earlier release opens', () => {
  new SettingsFile(path).set({})
  writeFileSync(path, '{"labCredentialsOnly": true, "theme": "dark"}')
  expect(settingsWarning(path)).toBeUndefined()
  expect(new SettingsFile(path).set({ welcomed: true })).toMatchObject({ theme: 'dark', welcomed: true })
})

test('a file that is damaged while Orrery runs gets its settings back, but not its permissions', () => {
  const file = new SettingsFile(path)
  file.set({ theme: 'dark', allowedDownloads: ['https://example.com'] })
  writeFileSync(path, '{"theme": "dark",}')
  expect(file.set({ speed: 2 })).toEqual({ theme: 'dark', speed: 2 })
})

test('a file that cannot be read at all gives a warning', () => {
  mkdirSync(path, { recursive: true })
  expect(settingsWarning(path)).toMatch(/cannot be read \(EISDIR.*the default settings apply/)
})
