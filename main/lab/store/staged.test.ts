import { mkdirSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { writeStaged } from './staged.ts'

test('a write that is cut short changes nothing, and the next write leaves no trace of it', () => {
  const parent = mkdtempSync(join(tmpdir(), 'orrery-staged-'))
  onTestFinished(() => rmSync(parent, { recursive: true }))
  const target = join(parent, 'shop')
  const write = (name: string): void =>
    writeStaged(target, (staging) => {
      mkdirSync(staging)
      writeFileSync(join(staging, name), '')
      if (name === 'half') throw new Error('cut short')
    })
  expect(() => write('half')).toThrow('cut short')
  expect(readdirSync(parent)).not.toContain('shop')
  write('first')
  expect(() => write('half')).toThrow('cut short')
  expect(readdirSync(target)).toEqual(['first'])
  write('second')
  expect([readdirSync(parent), readdirSync(target)]).toEqual([['shop'], ['second']])
})
