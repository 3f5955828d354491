import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { WorkspaceFolder } from '../../../main/cluster/console/workspace-folder.node.ts'
import { DownloadGate, type GateOptions } from '../../../main/lab/downloads/gate.ts'
import { NpmMirror } from '../../support/npm-mirror.ts'
import { adminShell } from './admin-shell.ts'
import { bootedLab, type SimulatedLab } from './simulated-lab.ts'
import { runOnMachine } from './test-terminal.ts'

/** Contents by path. An object is written as JSON. */
export type ProjectFiles = Readonly<Record<string, string | Uint8Array | object>>

/** A lab whose npm registry is a mirror on loopback. Its pod `js` runs the Node image. */
export class NpmLab {
  readonly folder = mkdtempSync(join(tmpdir(), 'orrery-npm-'))
  readonly shell = adminShell(() => this.lab)
  mirror!: NpmMirror
  gate!: DownloadGate
  lab!: SimulatedLab
  #projects = 0

  async start(): Promise<void> {
    this.mirror = await NpmMirror.start()
    this.useGate()
    mkdirSync(join(this.folder, 'workspace'))
    this.lab = await bootedLab({
      workers: 1,
      workspace: new WorkspaceFolder(join(this.folder, 'workspace')),
      download: (request, onPrompt) => this.gate.download(request, onPrompt),
    })
    await this.shell.ok('kubectl run js --image=node:24 -- sleep 9d; kubectl wait --for=condition=Ready pod/js')
    await this.shell.eventually('kubectl exec js -- getent hosts kubernetes.default')
  }

  useGate(options: GateOptions = {}): void {
    this.gate = new DownloadGate({ mirrors: this.mirror.mirrors, cacheFolder: join(this.folder, 'cache'), ...options })
  }

  /** Writes a project to the workspace and copies it into the pod. `sh` runs a script in that copy. */
  async project(files: ProjectFiles) {
    const name = `app${++this.#projects}`
    const hostPath = join(this.folder, 'workspace', name)
    for (const [path, content] of Object.entries(files)) {
      mkdirSync(dirname(join(hostPath, path)), { recursive: true })
      const isRaw = typeof content === 'string' || content instanceof Uint8Array
      writeFileSync(join(hostPath, path), isRaw ? content : JSON.stringify(content, undefined, 2))
    }
    const nodePath = `/root/workspace/${name}`
    await this.shell.ok(`kubectl cp ${nodePath} js:/tmp/${name}`)
    const quoted = (script: string): string => `'${script.replaceAll("'", `'\\''`)}'`
    const sh = async (script: string) => {
      const command = `kubectl exec js -- sh -c ${quoted(`cd /tmp/${name}; ${script}`)}`
      const { code, out, err } = await runOnMachine(this.lab, command, '')
      return { code, out, err: err.replace(/^command terminated.*\n/m, '') }
    }
    return { hostPath, nodePath, sh }
  }

  async stop(): Promise<void> {
    await this.lab.cluster.stop()
    await this.mirror.stop()
    rmSync(this.folder, { recursive: true, force: true })
  }
}
