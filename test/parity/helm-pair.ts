import { spawnSync } from 'node:child_process'
import { lstatSync, mkdirSync, readlinkSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs'
import { dirname, resolve } from 'node:path'
import { runHelm, type HelmHost } from '../../main/cli/helm/run.ts'
import { Random } from '../../main/kernel/random.ts'
import { gunzip } from '../../main/programs/coreutils/archives/gzip.ts'
import { realHelm } from './real-tools.ts'

export interface Outcome {
  readonly code: number | null
  readonly out: string
  readonly err: string
}

export function runRealHelm(folder: string, args: readonly string[]): Outcome {
  const env = { HOME: folder, KUBECONFIG: resolve(folder, 'no-cluster') }
  const { status, stdout, stderr } = spawnSync(realHelm(), args, { cwd: folder, env, encoding: 'utf8', maxBuffer: 1e8 })
  return { code: status, out: stdout, err: stderr }
}

/** Orrery's Helm on the same directory, with no cluster and no network. */
export async function runOurHelm(folder: string, args: readonly string[]): Promise<Outcome> {
  const at = (path: string) => resolve(folder, path)
  const seen = { out: '', err: '' }
  const read = (path: string) => new Uint8Array(readFileSync(at(path)))
  const host = {
    streams: {
      out: (text: string | Uint8Array) => (seen.out += Buffer.from(text).toString()),
      err: (text: string) => (seen.err += text),
    },
    environment: { variables: {}, homeFolder: folder, workingFolder: folder, now: Date.now },
    connector: {
      readFileNow: read,
      readFile: async (path: string) => read(path),
      kindOfPath(path: string) {
        const stats = statSync(at(path), { throwIfNoEntry: false })
        return stats && (stats.isDirectory() ? 'folder' : 'file')
      },
      access() {
        throw new Error('no cluster')
      },
    },
    machine: {
      random: new Random(1),
      gunzip,
      list: (path: string) => readdirSync(at(path)),
      makeDirectory: (path: string) => mkdirSync(at(path), { recursive: true }),
      remove: (path: string) => rmSync(at(path), { recursive: true }),
      write: (path: string, content: string | Uint8Array) => writeFiles(folder, { [path]: content }),
      linkTarget: (path: string) =>
        lstatSync(at(path), { throwIfNoEntry: false })?.isSymbolicLink() ? readlinkSync(at(path)) : undefined,
      pay: async () => {},
    },
  }
  return { code: await runHelm(args, host as unknown as HelmHost), ...seen }
}

export function writeFiles(folder: string, files: Readonly<Record<string, string | Uint8Array>>): void {
  for (const [name, content] of Object.entries(files)) {
    mkdirSync(dirname(resolve(folder, name)), { recursive: true })
    writeFileSync(resolve(folder, name), content)
  }
}
