import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { runPlugin } from './plugins.node.ts'

test.skipIf(process.platform === 'win32')('a plugin that a signal ends exits with 128 plus its number', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'orrery-plugins-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  writeFileSync(join(folder, 'kubectl-end'), '#!/bin/sh\nkill -KILL $$\n', { mode: 0o755 })
  expect(await runPlugin(['end'], { PATH: folder })).toBe(137)
})
