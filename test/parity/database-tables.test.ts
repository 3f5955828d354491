/** Redis's tables, compared with the real server and client. */
import { spawn } from 'node:child_process'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { expect, test } from 'vitest'
import { classOf } from '../../main/programs/databases/directive-table.ts'
import { isListed } from '../../main/programs/databases/missing-command.ts'
import { redisCommands, redisDirectives } from '../../main/programs/databases/redis/directives.ts'
import { redisCliOptions } from '../../main/programs/databases/redis/options.ts'
import { differencesFromHelp, helpOf } from './option-help.ts'

const hasRedis = /v=8\.8\./.test(helpOf('redis-server', '--version') ?? '')

test.skipIf(!hasRedis)("the tables have Redis's directives and commands, and refuse none of its defaults", async () => {
  const folder = mkdtempSync(`${tmpdir()}/redis-`)
  const socket = `${folder}/socket`
  const server = spawn('redis-server', ['--port', '0', '--unixsocket', socket, '--save', ''], { stdio: 'ignore' })
  const ask = (...words: string[]) => helpOf('redis-cli', '-s', socket, ...words)
  try {
    await expect.poll(() => ask('ping'), { timeout: 30_000 }).toBe('PONG\n')
    const settings = Object.entries<string>(JSON.parse(ask('--json', 'config', 'get', '*')))
    expect(settings.length).toBeGreaterThan(200)
    const stopping = settings.filter(([name, value]) =>
      [undefined, 'notSimulated'].includes(classOf(redisDirectives, name, value)),
    )
    expect(stopping).toEqual([])
    const commands = ask('command', 'list').trim().toUpperCase().split('\n')
    expect(commands.filter((name) => !name.includes('|') && !isListed(redisCommands, name))).toEqual([])
  } finally {
    server.kill('SIGKILL')
    rmSync(folder, { recursive: true })
  }
})

test.skipIf(!hasRedis)("redis-cli's table has the options of its help", () => {
  // The help leaves out the value of -X.
  expect(differencesFromHelp(redisCliOptions, helpOf('redis-cli'), { ignore: ['-X'] })).toEqual([])
})
