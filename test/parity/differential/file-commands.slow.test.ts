import * as fs from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, expect, test } from 'vitest'
import { WorkspaceFolder } from '../../../main/cluster/console/workspace-folder.node.ts'
import { runtimeState } from '../../../main/node/runtime/state.ts'
import { NodeUnderTest } from '../../../main/node/runtime/testing/node-under-test.ts'
import { bootedLab } from '../../simulation/support/simulated-lab.ts'
import { runOnMachine } from '../../simulation/support/test-terminal.ts'
import { compare, realRunner, realTree, sequenceOf, simulatedTree, type Runner } from './file-commands.ts'
import { busybox, gnu, rounds, seed, type System } from './systems.ts'

/** mv, cp, rm, ln, mkdir, touch and redirections leave the same tree and exit codes as the real ones. */

const scratch = fs.mkdtempSync(join(tmpdir(), 'orrery-file-commands-'))
afterAll(() => fs.rmSync(scratch, { recursive: true }))
const timeoutMs = rounds(120_000)

async function expectSame(name: string, system: System, ours: Runner, seeds: number, withLinks = true): Promise<void> {
  const real = realRunner(system, scratch)
  const differences: string[] = []
  let commands = 0
  for (let each = seed; each < seed + rounds(seeds); each++) {
    const { count, difference } = await compare(sequenceOf(each, withLinks), real, ours)
    commands += count
    if (difference) differences.push(`seed ${each}: ${difference}`)
  }
  if (process.env.ORRERY_TOOLS_REPORT)
    fs.writeFileSync(
      join(process.env.ORRERY_TOOLS_REPORT, `${name}.txt`),
      [`${rounds(seeds)} seeds, ${commands} commands, ${differences.length} differences`, ...differences, ''].join(
        '\n',
      ),
    )
  expect(differences).toEqual([])
  expect(commands).toBeGreaterThan(rounds(seeds) * 10)
}

test.each([gnu, busybox])(
  'in a $name container',
  async (system) => {
    const node = new NodeUnderTest()
    const { containerId } = await node.run(system.image, { command: ['tail', '-f', '/dev/null'] })
    const files = runtimeState(node.machine).containers.get(containerId)?.processes?.files
    if (!files) throw new Error('the container is not running')
    const ours: Runner = async (script) => {
      const fresh = 'rm -rf /work; mkdir /work; cd /work'
      const { out, err } = await node.exec(containerId, system.shell, '-c', `${fresh}; ${script}`)
      return { codes: out, errors: err, tree: simulatedTree(files, '/work') }
    }
    await expectSame(system.name, system, ours, 100)
  },
  timeoutMs,
)

test(
  'on a node, and in its workspace',
  async () => {
    const root = fs.mkdtempSync(join(scratch, 'workspace-'))
    const lab = await bootedLab({ workers: 0, workspace: new WorkspaceFolder(root) })
    const machine = lab.cluster.machines.get('controlplane')
    if (!machine) throw new Error('the lab has no control plane')
    const { files } = runtimeState(machine)
    const runner =
      (folder: string, tree: () => string[]): Runner =>
      async (script) => {
        const fresh = `rm -rf ${folder}; mkdir ${folder}; cd ${folder}`
        const { out, err } = await runOnMachine(lab, `${fresh}; ${script}`, 'controlplane')
        return { codes: out, errors: err, tree: tree() }
      }
    await expectSame(
      'node',
      gnu,
      runner('/srv/work', () => simulatedTree(files, '/srv/work')),
      20,
    )
    // The workspace holds no links.
    await expectSame(
      'workspace',
      gnu,
      runner('~/workspace/work', () => realTree(join(root, 'work'))),
      40,
      false,
    )
  },
  timeoutMs,
)
