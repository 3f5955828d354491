import { linkSync, mkdirSync, mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { lastUsedLab, recordLastUsedLab } from './last-used.ts'

test('the last-used lab is replaced atomically, so a reader never finds the file empty', () => {
  const home = mkdtempSync(join(tmpdir(), 'orrery-last-used-'))
  onTestFinished(() => rmSync(home, { recursive: true }))
  for (const name of ['one', 'two']) mkdirSync(join(home, 'labs', name), { recursive: true })
  recordLastUsedLab(home, 'one')
  // The link stands for a reader that has the file open.
  linkSync(join(home, 'last-lab'), join(home, 'opened'))
  recordLastUsedLab(home, 'two')
  expect(readFileSync(join(home, 'opened'), 'utf8')).toBe('one\n')
  expect(lastUsedLab(home)).toBe('two')
})
