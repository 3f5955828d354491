import { spawnSync } from 'node:child_process'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { has } from '../../test/support/host.ts'
import { isGitPath } from './git-folder.ts'

const spellings = [
  ...['.git', '.GIT', '.gIt', '.git.', '.git ', '.git. . ', 'git~1', 'GIT~1', 'GIT~1. '],
  ...['.git::$INDEX_ALLOCATION', '.git .:stream', 'git~1:stream', '.g\u200cit', '\ufeff.git', '.Git\u206f\u202a'],
  ...['.git/config', 'app/.GIT/hooks/pre-commit', 'app/.git', 'app\\.git\\config', 'app/git~1/config'],
]
const others = ['git', '.gitignore', '.github/ci.yaml', 'app.git', '.git.bak', '.git x', 'git~2', 'git~10', '..git']

test('every spelling of .git is recognized, and no other name', () => {
  expect([...spellings, ...others].filter(isGitPath)).toEqual(spellings)
})

test.runIf(has('git'))('Git refuses the same paths', () => {
  const cwd = mkdtempSync(join(tmpdir(), 'orrery-git-'))
  onTestFinished(() => rmSync(cwd, { recursive: true }))
  const git = (...args: string[]) => spawnSync('git', args, { cwd, input: '', encoding: 'utf8' })
  git('init')
  const blob = git('hash-object', '-w', '--stdin').stdout.trim()
  const add = ['-c', 'core.protectHFS=true', '-c', 'core.protectNTFS=true', 'update-index', '--add', '--cacheinfo']
  expect([...spellings, ...others].filter((path) => git(...add, '100644', blob, path).status !== 0)).toEqual(spellings)
})
