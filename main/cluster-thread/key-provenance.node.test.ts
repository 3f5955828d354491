import { appendFileSync, mkdirSync, mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { inheritProvenance, isAnyPrivate, markKeysCopied, recordGenerated } from './key-provenance.node.ts'

function newLabs() {
  const home = mkdtempSync(join(tmpdir(), 'orrery-provenance-'))
  onTestFinished(() => rmSync(home, { recursive: true }))
  const [lab, branch] = [join(home, 'labs/a'), join(home, 'branch')]
  for (const folder of [lab, branch]) mkdirSync(folder, { recursive: true })
  const known = (folder: string) => ['first', 'second'].filter((key) => isAnyPrivate(home, folder, [key]))
  recordGenerated(lab, 'first')
  inheritProvenance(lab, branch)
  return { home, lab, branch, known }
}

test('an export ends the privacy of earlier keys, in a running branch too', () => {
  const { lab, branch, known } = newLabs()
  expect([known(lab), known(branch)]).toEqual([['first'], ['first']])
  markKeysCopied(lab)
  recordGenerated(lab, 'second')
  expect([known(lab), known(branch)]).toEqual([['second'], []])
})

test('a key that left with a branch stays known, even if the original draws it later', () => {
  const { home, lab, branch, known } = newLabs()
  recordGenerated(branch, 'second')
  markKeysCopied(branch, home)
  recordGenerated(lab, 'second')
  expect(known(lab)).toEqual([])
})

test('a torn line spoils no other, and an unreadable list admits nothing', () => {
  const { home, lab, known } = newLabs()
  appendFileSync(join(lab, 'generated-keys'), '\nto')
  recordGenerated(lab, 'second')
  expect(known(lab)).toEqual(['first', 'second'])
  mkdirSync(join(home, 'copied-keys'))
  expect(known(lab)).toEqual([])
})
