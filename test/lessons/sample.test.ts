import { execFileSync } from 'node:child_process'
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { readHistory, sampleLessons, shareCount } from './sample.ts'

const ids = Array.from({ length: 30 }, (_, index) => `tasks/t${index}`)

test('consecutive commits cover every lesson once', () => {
  const samples = Array.from({ length: shareCount }, (_, n) => sampleLessons(ids, { commitCount: 5 + n, changed: [] }))
  expect(samples.flat().sort()).toEqual([...ids].sort())
})

test('a changed lesson is added, and one whose name only starts alike is not', () => {
  const sample = (changed) => sampleLessons(ids, { commitCount: 0, changed })
  const added = sample(['resources/lessons/tasks/t11/verify.sh']).filter((id) => !sample([]).includes(id))
  expect(added).toEqual(['tasks/t11'])
})

test('every lesson is taken when the shared helpers changed, or there is no history', () => {
  expect(sampleLessons(ids, { commitCount: 1, changed: ['resources/lessons/lesson.sh'] })).toEqual(ids)
  expect(sampleLessons(ids, undefined)).toEqual(ids)
})

test('the history lists recent, modified and new files, and not older ones', () => {
  const root = mkdtempSync(join(tmpdir(), 'orrery-sample-'))
  onTestFinished(() => rmSync(root, { recursive: true }))
  const file = (name) => `resources/lessons/${name}/é.sh`
  const write = (name, text = '') => {
    mkdirSync(dirname(join(root, file(name))), { recursive: true })
    writeFileSync(join(root, file(name)), text)
  }
  const git = (args, time = '00:00') => {
    const env = { PATH: process.env.PATH, GIT_COMMITTER_DATE: `2026-01-05T${time}:00Z` }
    execFileSync('git', ['-c', 'user.name=t', '-c', 'user.email=t@example.com', ...args], { cwd: root, env })
  }
  const commit = (name, time) => {
    write(name)
    git(['add', '.'])
    git(['commit', '-m', name], time)
  }
  expect(readHistory(root)).toBeUndefined()
  git(['init', '-q', '-b', 'main'])
  commit('old', '01:00')
  commit('modified', '02:00')
  commit('recent', '09:00')
  commit('last', '12:00')
  write('modified', 'true')
  write('new')
  expect(readHistory(root)).toEqual({ commitCount: 4, changed: ['last', 'recent', 'modified', 'new'].map(file) })
})
