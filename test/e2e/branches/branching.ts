import { mkdtempSync, readdirSync, readFileSync, rmSync, statSync } from 'node:fs'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, onTestFinished } from 'vitest'
import type { CommandResult } from '../../../main/cluster/console/run-command.ts'
import type { ConsoleBridge } from '../../../main/cluster/console/console-services.ts'
import { standardSpec } from '../../../main/cluster/spec/spec.ts'
import { branchLab } from '../../../main/lab/branches/branch.ts'
import { Lab, type LabOptions } from '../../../main/lab/lifecycle/lab.ts'
import { root, run } from '../support/lab-process.ts'

/** Starts a lab in this process, and disposes of it when the test finishes. */
export async function testLab(options: Partial<LabOptions> = {}): Promise<Lab> {
  const home = mkdtempSync(join(tmpdir(), 'orrery-branch-'))
  const defaults = { name: 'lab', spec: standardSpec('lab', 1, 1), ephemeral: true, port: 0, speed: 1 }
  const lab = new Lab({ ...defaults, home, product: root, host: 'server', launchedAt: Date.now(), ...options })
  onTestFinished(async () => {
    await lab.dispose()
    rmSync(home, { recursive: true })
  })
  await lab.start()
  return lab
}

export const testBranch: typeof branchLab = async (...args) => {
  const branch = await branchLab(...args)
  onTestFinished(() => branch.dispose())
  return branch
}

/** Serves `body` on loopback, as a mirror. */
export async function mirror(body: () => Promise<Buffer> | Buffer): Promise<LabOptions['downloads']> {
  const server = createServer((_, response) => void Promise.resolve(body()).then((bytes) => response.end(bytes)))
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve))
  onTestFinished(() => void server.close().closeAllConnections())
  return { mirrors: { 'example.org': `http://127.0.0.1:${(server.address() as AddressInfo).port}` } }
}

export function shell(lab: Lab, script: string, fast = true): Promise<CommandResult> {
  const command = { machine: '', argv: ['bash', '-c', script], fast }
  return (lab.bridge as unknown as ConsoleBridge).call('console.run', command)
}

export async function output(lab: Lab, script: string, fast = true): Promise<string> {
  const result = await shell(lab, script, fast)
  expect(result, script).toMatchObject({ exitCode: 0 })
  return result.output
}

/** Runs the real kubectl. */
export function kubectl(lab: Lab, args: string): ReturnType<typeof run> {
  const flags = [`--kubeconfig=${lab.kubeconfigPath}`, `--cache-dir=${join(lab.options.home, 'kubectl')}`]
  return run('kubectl', [...flags, ...args.split(' ')])
}

export async function advance(lab: Lab, durationMs: number): Promise<void> {
  await lab.bridge!.call('time.pause', null)
  await lab.bridge!.call('time.step', { durationMs })
  await lab.bridge!.call('time.resume', null)
}

export function workspaceFiles({ workspace }: Lab): Record<string, string> {
  const paths = readdirSync(workspace, { recursive: true, encoding: 'utf8' }).sort()
  const files = paths.filter((path) => statSync(join(workspace, path)).isFile())
  return Object.fromEntries(files.map((path) => [path, readFileSync(join(workspace, path), 'latin1')]))
}
