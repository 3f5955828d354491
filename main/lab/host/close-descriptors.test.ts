import { spawnSync } from 'node:child_process'
import { expect } from 'vitest'
import { testThatNeeds } from '../../../test/support/test-that-needs.ts'
import { closingDescriptors } from './close-descriptors.ts'

const test = testThatNeeds('linux')
const env = { PATH: '/usr/bin:/bin' }

test('only the standard streams stay open, and arguments and the exit code pass through', () => {
  const args = ['-c', 'ls /proc/$$/fd; printf "[%s]" "$@"; exit 7', 'sh', 'a b', '', '$HOME*']
  const stdio = Array.from({ length: 14 }, () => 'pipe' as const)
  const { stdout, status } = spawnSync(...closingDescriptors('/bin/sh', args, env), { env, stdio, encoding: 'utf8' })
  expect([stdout, status]).toEqual(['0\n1\n2\n[a b][][$HOME*]', 7])
})

test('the variables pass through, and no start-up file runs', () => {
  const given = { ...env, PS1: '$ ', BASH_ENV: '$(echo ran >&2)', 'a.b': 'c\nd', 'BASH_FUNC_f%%': '() { :; }' }
  const { stdout, stderr } = spawnSync(...closingDescriptors('env', ['-0'], given), { env: given, encoding: 'utf8' })
  const entries = Object.entries(given).map((entry) => entry.join('='))
  expect([stdout.split('\0'), stderr]).toEqual([expect.arrayContaining(entries), ''])
})
