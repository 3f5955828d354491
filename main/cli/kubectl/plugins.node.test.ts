import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { has } from '../../../test/support/host.ts'
import { runPlugin } from './plugins.node.ts'

test.runIf(has('posix'))('a plugin that a signal ends exits with 128 plus its number', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'orrery-plugins-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  writeFileSync(join(folder, 'kubectl-end'), '#!/bin/sh\nkill -KILL $$\n', { mode: 0o755 })
  expect(await runPlugin(['end'], { PATH: folder })).toBe(137)
})
