#!/usr/bin/env node
/** `npm run transcripts`. README.md has its flags. */
import { spawnSync } from 'node:child_process'
import { mkdirSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { clusterFlags } from '../runner/cluster-flags.mjs'

const args = process.argv.slice(2)
const cwd = fileURLToPath(new URL('../..', import.meta.url))

/** @type {(command: string[], env?: Record<string, string>) => number} */
const node = (command, env = {}) =>
  spawnSync(process.execPath, command, { cwd, env: { ...process.env, ...env }, stdio: 'inherit' }).status ?? 1

/**
 * A bundle starts in seconds, where Vitest would first transform each source file.
 * @type {(words: string[], env?: Record<string, string>) => number}
 */
const play = (words, env = {}) =>
  node(['test/bench/in-process.mjs', ...words, '--', ...clusterFlags], {
    ENTRY: '../transcripts/support/main.ts',
    ...env,
  })

if (args.includes('--screens') || args.includes('--contact-sheet')) {
  const files = args.includes('--contact-sheet') ? 'test/e2e/transcripts/screens' : 'test/e2e/transcripts/'
  const test = ['node_modules/vitest/vitest.mjs', 'run', '--project=e2e', files]
  const rest = args.filter((word) => word !== '--screens' && word !== '--contact-sheet')
  const env = { ORRERY_CONTACT_SHEET: args.includes('--contact-sheet') ? '1' : '' }
  process.exitCode = node(['main/desktop/start.mjs', '--prepare']) || node([...test, ...rest], env)
} else if (args.includes('--uncovered')) {
  const folder = join(cwd, 'test-results/transcripts-coverage')
  const rest = args.filter((word) => word !== '--uncovered')
  rmSync(folder, { recursive: true, force: true })
  mkdirSync(folder, { recursive: true })
  process.exitCode = play(rest, { KEEP: folder, NODE_V8_COVERAGE: join(folder, 'v8') })
  const { uncoveredTexts } = await import('./uncovered.mjs')
  writeFileSync(join(cwd, 'test-results/uncovered.txt'), uncoveredTexts(folder, cwd))
  rmSync(folder, { recursive: true })
  console.log('The texts that were not reached are in test-results/uncovered.txt')
} else process.exitCode = play(args)
