import { spawnSync } from 'node:child_process'
import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { NodeUnderTest } from '../../main/node/runtime/testing/node-under-test.ts'

/**
 * Compares container shells with the real ones: each script must give the same output and exit code, and write to
 * stderr in both or neither. A script that starts with `#bash` runs only in bash. One that starts with `#gnu`
 * depends on Debian's tools, and does not run in ash.
 */

const scripts = readFileSync(new URL('shell-scripts.txt', import.meta.url), 'utf8').split('\n----\n')
const shells = { bash: ['bash'], dash: ['dash'], ash: ['busybox', 'ash'] }

for (const [shell, [command, ...args]] of Object.entries(shells)) {
  const available = spawnSync(command, [...args, '-c', 'exit 0']).status === 0
  test.skipIf(!available)(`${shell}: every script behaves as in the real shell`, async () => {
    const node = new NodeUnderTest()
    const { containerId } = await node.run(shell === 'ash' ? 'alpine' : 'debian:12', {
      command: ['sleep', '100000000'],
    })
    const different: unknown[] = []
    for (const script of scripts) {
      if (script.startsWith('#bash\n') && shell !== 'bash') continue
      if (script.startsWith('#gnu\n') && shell === 'ash') continue
      // Without `ignore`, stdin is a socket, so bash assumes a remote login and reads the user's .bashrc each time.
      const real = spawnSync(command, [...args, '-c', script], {
        encoding: 'utf8',
        cwd: '/',
        env: { PATH: process.env.PATH, HOME: '/root', LC_ALL: 'C' },
        stdio: ['ignore', 'pipe', 'pipe'],
        timeout: 10_000,
      })
      const mine = await node.exec(containerId, shell, '-c', script)
      const seen = { code: mine.code, out: mine.out, hasStderr: mine.err !== '' }
      const wanted = { code: real.status, out: real.stdout, hasStderr: real.stderr !== '' }
      if (JSON.stringify(seen) !== JSON.stringify(wanted)) different.push({ script, wanted, seen, stderr: mine.err })
    }
    expect(different).toEqual([])
  })
}
