import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect } from 'vitest'
import { ConsoleSessions } from '../../../main/cluster/console/console-sessions.ts'
import { commandRunner } from '../../../main/cluster/console/run-command.ts'
import type { SimulatedLab } from './simulated-lab.ts'

export const apply = (yaml: string) => `kubectl apply -f - <<'YAML'\n${yaml}\nYAML\n`
export const sample = (name: string) =>
  readFileSync(join(import.meta.dirname, '../../../resources/manifests', name), 'utf8')

/** Runs scripts on nodes, asserts their success or failure, and returns their output. */
export function adminShell(lab: () => SimulatedLab) {
  const expecting =
    (succeeds: boolean) =>
    async (script: string, machine = '') => {
      const { cluster } = lab()
      const run = commandRunner(cluster, new ConsoleSessions(cluster))
      const { exitCode, output } = await cluster.kernel.settle(
        run({ machine, argv: ['bash', '-ec', script], fast: false }),
        900_000,
      )
      expect(exitCode === 0, `${script.slice(0, 300)}\n${output}`).toBe(succeeds)
      return output.trim()
    }
  const ok = expecting(true)
  const eventually = (command: string) =>
    ok(`for i in $(seq 60); do if ${command}; then exit; fi; sleep 2; done &>/dev/null; ${command}`)
  return { ok, fails: expecting(false), eventually }
}
