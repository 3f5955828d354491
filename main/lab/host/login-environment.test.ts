import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { describe, expect, onTestFinished, test } from 'vitest'
import { has } from '../../../test/support/host.ts'
import { readLoginShell, startedFromTerminal } from './login-environment.ts'

function launchedWith(shell: string, file: string, text: string): NodeJS.ProcessEnv {
  const home = mkdtempSync(join(tmpdir(), 'orrery-login-'))
  onTestFinished(() => rmSync(home, { recursive: true, force: true }))
  mkdirSync(dirname(join(home, file)), { recursive: true })
  writeFileSync(join(home, file), text)
  return { HOME: home, SHELL: shell, PATH: '/usr/bin:/bin', INHERITED: 'yes' }
}

describe.runIf(has('posix'))('the login shell', () => {
  test('gives what its start-up files export, whatever they print or leave running', async () => {
    const profile = `echo Welcome=1; export PATH="/opt/tools é:$PATH" NOTE='a=b\nc'; sleep 2 & trap 'echo bye' EXIT`
    const variables = await readLoginShell(launchedWith('/bin/bash', '.bash_profile', profile), 50_000)
    expect(variables).toMatchObject({ NOTE: 'a=b\nc', INHERITED: 'yes' })
    expect(variables.PATH).toMatch(/^\/opt\/tools é:/)
    for (const name of ['Welcome', 'SHLVL', 'ORRERY_READING_ENVIRONMENT']) expect(variables).not.toHaveProperty(name)
  })

  test('that hangs, exits or is missing is reported', async () => {
    const read = (profile: string, limitMs = 50_000, shell = '/bin/bash') =>
      readLoginShell(launchedWith(shell, '.bash_profile', profile), limitMs)
    await expect(read('exec sleep 30', 100)).rejects.toThrow('did not finish in 0.1 s')
    await expect(read('exit 3')).rejects.toThrow('exited with code 3')
    await expect(read('', 50_000, '/missing/zsh')).rejects.toThrow('could not start (ENOENT)')
  })
})

test('a launch from a terminal already has its variables', () => {
  expect(startedFromTerminal({ TERM: 'xterm-256color' })).toBe(true)
  for (const TERM of [undefined, 'dumb', 'linux']) expect(startedFromTerminal({ TERM })).toBe(false)
})
