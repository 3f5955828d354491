#!/usr/bin/env node
/** Runs support/main.ts as a bundle, which starts in seconds where Vitest would transform each source file. */
import { spawnSync } from 'node:child_process'
import { fileURLToPath } from 'node:url'

const command = ['test/bench/in-process.mjs', ...process.argv.slice(2), '--', '--max-semi-space-size=64']
const { status } = spawnSync(process.execPath, command, {
  cwd: fileURLToPath(new URL('../..', import.meta.url)),
  env: { ...process.env, ENTRY: '../transcripts/support/main.ts' },
  stdio: 'inherit',
})
process.exitCode = status ?? 1
