import { execFileSync } from 'node:child_process'
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { readHistory } from '../runner/recent-files.mjs'
import { lessonsFolder, sampleLessons, withinBudget } from './sample.ts'

const ids = Array.from({ length: 30 }, (_, index) => `tasks/t${index}`)
const checkOf = (id: string): string => `${lessonsFolder}/${id}/verify.sh`

test.each([0, 30])(
  'with %i changed lessons, samples keep their size, and consecutive ones cover every lesson',
  (count) => {
    const changed = ids.slice(0, count).map(checkOf)
    const samples = Array.from({ length: 15 }, (_, n) => sampleLessons(ids, { commitCount: 5 + n, changed }, 6))
    for (const sample of samples) expect(new Set(sample).size).toBe(6)
    expect(new Set(samples.flat())).toEqual(new Set(ids))
  },
)

test('changed lessons come first, and one whose name only starts alike does not', () => {
  const changed = ['tasks/t21', 'tasks/t21', 'tasks/t11'].map(checkOf)
  expect(sampleLessons(ids, { commitCount: 0, changed }, 3)).toEqual(['tasks/t21', 'tasks/t11', 'tasks/t0'])
})

test('an item that exceeds the budget is passed over', () => {
  expect(withinBudget([3, 9, 2, 2, 1], (cost) => cost, 6)).toEqual([3, 2, 1])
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
  expect(readHistory(root, [lessonsFolder])).toBeUndefined()
  git(['init', '-q', '-b', 'main'])
  commit('old', '01:00')
  commit('modified', '02:00')
  commit('recent', '09:00')
  commit('last', '12:00')
  write('modified', 'true')
  write('new')
  expect(readHistory(root, [lessonsFolder])).toEqual({
    commitCount: 4,
    changed: ['modified', 'new', 'last', 'recent'].map(file),
  })
})
