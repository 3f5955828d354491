import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll } from 'vitest'
import { ConsoleSessions } from '../../../main/cluster/console/console-sessions.ts'
import { commandRunner, type RunCommand } from '../../../main/cluster/console/run-command.ts'
import { WorkspaceFolder } from '../../../main/cluster/console/workspace-folder.node.ts'
import { listProblems } from '../../../main/cluster/lab-problems.ts'
import { exampleSpec } from '../../../main/cluster/spec/spec.ts'
import { nodeHost } from '../../../main/kernel/host.node.ts'
import { installExample } from '../../../main/lab/lifecycle/install-example.ts'
import { adminShell } from '../support/admin-shell.ts'
import { StoredLab } from '../support/stored-lab.ts'

const product = join(import.meta.dirname, '../../..')

/** Installs the shop as a lab does, before the tests of the calling file. */
export function useShop() {
  const stored = new StoredLab()
  const workspace = mkdtempSync(join(tmpdir(), 'orrery-shop-'))
  const { ok, fails, eventually } = adminShell(() => stored.lab)
  const run: RunCommand = (command) => {
    const { cluster } = stored.lab
    return cluster.kernel.settle(commandRunner(cluster, new ConsoleSessions(cluster))({ ...command, fast: false }))
  }
  const install = (): Promise<void> => installExample(run, workspace, product)
  beforeAll(async () => {
    await stored.create({
      spec: exampleSpec('example', 1),
      workspace: new WorkspaceFolder(workspace),
      freeze: false,
      // Node's watchdog starts a thread for each turn of a script, which is slow on a busy computer.
      host: { ...nodeHost, watchdog: (_, turn) => turn(() => false) },
    })
    await install()
  }, 300_000)
  afterAll(async () => {
    await stored.remove()
    rmSync(workspace, { recursive: true })
  })
  return {
    stored,
    install,
    ok,
    fails,
    eventually,
    /** Every finding, assumption, placeholder and note. */
    flaws(): unknown[] {
      const { cluster } = stored.lab
      const { problems, assumed, unchecked } = listProblems(cluster, { expectedDenials: [] })!
      return [
        ...problems,
        ...assumed,
        ...unchecked,
        ...cluster.images.placeholders(),
        ...cluster.kernel.notes.list().entries,
      ]
    },
    /** curl's errors in the visitors' logs. */
    async failedVisits(since: string): Promise<string[]> {
      const logs =
        await ok(`for pod in $(kubectl -n visitors get pods --field-selector status.phase!=Pending -o name); do
        kubectl -n visitors logs $pod --since=${since}; done`)
      return logs.split('\n').filter((line) => line !== '' && !line.startsWith('{"number":'))
    },
    orders: async (): Promise<number> =>
      Number(await ok('kubectl -n shop exec database-0 -- valkey-cli GET order-number')),
    replicas: async (name: string): Promise<number> =>
      Number(await ok(`kubectl -n shop get deployment ${name} -o jsonpath={.status.readyReplicas}`)),
  }
}
