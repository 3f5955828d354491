import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import spawn from 'cross-spawn'
import { nativeFileName } from '../host-paths.node.ts'
import { findProgram } from '../host-programs.node.ts'
import type { Environment } from '../streams.ts'
import { CliError } from '../common/cli-error.ts'
import type { Difference } from './local-machine.ts'

/**
 * Writes both versions to temporary folders and runs `diff -u -N` (or KUBECTL_EXTERNAL_DIFF). Returns its output and
 * whether they differ.
 */
export function runDiff(
  environment: Environment,
  differences: readonly Difference[],
): { readonly text: string; readonly differs: boolean } {
  const live = mkdtempSync(join(tmpdir(), 'LIVE-'))
  const merged = mkdtempSync(join(tmpdir(), 'MERGED-'))
  try {
    for (const { name, before, after } of differences) {
      if (before !== undefined) writeFileSync(join(live, nativeFileName(name)), before)
      if (after !== undefined) writeFileSync(join(merged, nativeFileName(name)), after)
    }
    const words = (environment.variables.KUBECTL_EXTERNAL_DIFF || 'diff -u -N').split(/\s+/)
    const program = findProgram(words[0]!)
    const result = program && spawn.sync(program, [...words.slice(1), live, merged], { encoding: 'utf8' })
    if (!result || result.error) throw new CliError(`executable file not found: ${words[0]}`, { exitCode: 2 })
    if ((result.status ?? 2) > 1) throw new CliError(result.stderr.trim(), { exitCode: result.status ?? 2 })
    return { text: result.stdout, differs: result.status === 1 }
  } finally {
    rmSync(live, { recursive: true, force: true })
    rmSync(merged, { recursive: true, force: true })
  }
}
