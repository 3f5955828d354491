import { once } from 'node:events'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { text } from 'node:stream/consumers'
import { expect, onTestFinished, test } from 'vitest'
import { spawnGroup } from './process-group.mjs'

const vitest = join(import.meta.dirname, '../../node_modules/vitest/vitest.mjs')

test.each([
  ['in an endless loop', `test('hangs', () => { for (;;); })`],
  ['while it loads', 'await new Promise(() => setInterval(() => {}, 1000))'],
])('a file that hangs %s fails by name', async (_, source) => {
  const cwd = mkdtempSync(join(tmpdir(), 'orrery-hang-'))
  onTestFinished(() => rmSync(cwd, { recursive: true }))
  writeFileSync(join(cwd, 'hang.test.mjs'), source)
  const reporter = `--reporter=${join(import.meta.dirname, 'time-limits.ts')}`
  const env = { ...process.env, ORRERY_TEST_LIMIT_SECONDS: '1' }
  const child = spawnGroup([process.execPath, vitest, 'run', '--globals', reporter], { cwd, env })
  const [output, [code]] = await Promise.all([text(child.stdout), once(child, 'close')])
  expect([code, output]).toEqual([1, expect.stringMatching(/FAILED hang\.test\.mjs\n.* 1 s/)])
})
