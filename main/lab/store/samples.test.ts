import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { beforeEach, expect, test } from 'vitest'
import { addSamples, declineSamples } from './samples.ts'

let product: string, lab: string
const release = (name: string): void => writeFileSync(join(product, 'resources/manifests', name), 'sample')
const start = (): string[] => {
  addSamples(lab, product)
  return readdirSync(join(lab, 'workspace')).sort()
}

beforeEach(() => {
  product = mkdtempSync(join(tmpdir(), 'orrery-samples-'))
  lab = join(product, 'lab')
  for (const folder of ['lab/workspace', 'resources/manifests', 'resources/applications'])
    mkdirSync(join(product, folder), { recursive: true })
  for (const name of ['a.yaml', 'b.yaml']) release(name)
  return () => rmSync(product, { recursive: true })
})

test("a deleted sample stays away, and a later release's arrives", () => {
  expect(start()).toEqual(['a.yaml', 'b.yaml'])
  rmSync(join(lab, 'workspace/a.yaml'))
  expect(start()).toEqual(['b.yaml'])
  release('c.yaml')
  expect(start()).toEqual(['b.yaml', 'c.yaml'])
})

test("a user's file is never replaced", () => {
  writeFileSync(join(lab, 'workspace/a.yaml'), 'mine')
  start()
  expect(readFileSync(join(lab, 'workspace/a.yaml'), 'utf8')).toBe('mine')
})

test('an application arrives with its files', () => {
  mkdirSync(join(product, 'resources/applications/app'))
  writeFileSync(join(product, 'resources/applications/app/Dockerfile'), 'FROM nginx')
  expect(start()).toEqual(['a.yaml', 'app', 'b.yaml'])
  expect(readFileSync(join(lab, 'workspace/app/Dockerfile'), 'utf8')).toBe('FROM nginx')
})

test('an imported workspace stays as it is, and a missing one starts again', () => {
  declineSamples(lab, product)
  expect(start()).toEqual([])
  rmSync(join(lab, 'workspace'), { recursive: true })
  expect(start()).toEqual(['a.yaml', 'b.yaml'])
})
