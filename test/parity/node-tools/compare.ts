import { spawnSync } from 'node:child_process'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { homedir, tmpdir } from 'node:os'
import { join } from 'node:path'
import { nodeHost } from '../../../main/kernel/host.node.ts'
import { SimulatedDisk } from '../../../main/kernel/disk.ts'
import { Kernel } from '../../../main/kernel/kernel.ts'
import { Machine } from '../../../main/kernel/machine.ts'
import { Network } from '../../../main/kernel/network/network.ts'
import { Systemd } from '../../../main/node/systemd/systemd.ts'
import { createHost } from '../../../main/node-commands/create-host.ts'

/** Where .ci/run installs yq. It is first on the PATH, because Debian's yq is a different program. */
const yqFolder = join(process.env.XDG_CACHE_HOME ?? join(homedir(), '.cache'), 'orrery-ci/yq/bin')

export type Files = Readonly<Record<string, string | Uint8Array>>

export interface Outcome {
  /** Latin-1, so that bytes are compared. */
  readonly out: string
  readonly code: number | null
  readonly err: string
}

/** Runs a script on a node without a cluster, in a new directory with these files. */
export function simulatedShell(): (script: string, files?: Files) => Promise<Outcome> {
  const kernel = new Kernel({ host: nodeHost, seed: 7, epoch: Date.UTC(2026, 0, 2) })
  const machine = new Machine(new Network(kernel), 'node', '192.168.64.11', new SimulatedDisk(kernel, 'node'))
  const systemd = new Systemd(machine, [])
  const host = createHost({ machine, systemd, cpus: 2, memoryBytes: 2 ** 32, storageBytes: 2 ** 34 })
  let count = 0
  return (script, files = {}) => {
    const cwd = `/root/${count++}`
    host.files.makeDirectory(cwd)
    for (const [name, content] of Object.entries(files)) host.files.write(`${cwd}/${name}`, content)
    const streams = { stdout: '', stderr: '' }
    const ended = new Promise<Outcome>((resolve) =>
      host.login(
        { command: script, tty: false, stdin: false, cwd },
        {
          onOutput: (stream, bytes) => (streams[stream] += Buffer.from(bytes).toString('latin1')),
          onExit: (code) => resolve({ out: streams.stdout, err: streams.stderr, code }),
        },
      ),
    )
    return kernel.settle(ended, 600_000)
  }
}

/** Like `simulatedShell`, on the host. */
export function realShell(script: string, files: Files = {}): Outcome {
  const cwd = mkdtempSync(join(tmpdir(), 'orrery-tools-'))
  try {
    for (const [name, content] of Object.entries(files)) writeFileSync(join(cwd, name), content)
    const env = { PATH: `${yqFolder}:${process.env.PATH}`, HOME: cwd, LANG: 'C.UTF-8' }
    const { stdout, stderr, status } = spawnSync('bash', ['-c', `umask 022\n${script}`], {
      cwd,
      env,
      encoding: 'latin1',
      stdio: ['ignore', 'pipe', 'pipe'],
    })
    return { out: stdout, err: stderr, code: status }
  } finally {
    rmSync(cwd, { recursive: true })
  }
}

/** The scripts whose output or exit code differs between the two. */
export async function differences(scripts: readonly string[], files: Files = {}): Promise<object[]> {
  const simulated = simulatedShell()
  const found: object[] = []
  for (const script of scripts) {
    const [real, ours] = [realShell(script, files), await simulated(script, files)]
    if (real.out !== ours.out || real.code !== ours.code || real.code === 127) found.push({ script, real, ours })
  }
  return found
}

export const lines = (text: string): string[] => text.trim().split('\n')
