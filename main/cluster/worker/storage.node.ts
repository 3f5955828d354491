import { copyFileSync, existsSync, mkdirSync, readdirSync, readFileSync } from 'node:fs'
import { basename, dirname, join } from 'node:path'
import type { Performer } from '../../control-plane/apiserver/outbound/egress.ts'
import { FileBacking, temporarySuffix } from '../../kernel/disk.node.ts'
import type { ClusterOptions } from '../cluster-options.ts'
import type { Cluster } from '../cluster.ts'
import { revisionFloorFile, untrustedFile } from './storage-layout.ts'
import type { FromThread } from './thread.ts'

export const refuseLessonCall: Performer = () =>
  Promise.resolve({ problem: 'a lesson from a folder makes no outside calls; run the webhook as a Service in the lab' })

/** The cluster options that come from a lab's folder. `disks` is undefined for an ephemeral lab. */
export function storageOptions(
  disks: string | undefined,
  perform: Performer,
  warn: (message: string) => void,
): Pick<ClusterOptions, 'backingOf' | 'performOutbound' | 'revisionFloor'> {
  if (disks === undefined) return { performOutbound: perform }
  const folder = dirname(disks)
  const floor = join(folder, revisionFloorFile)
  const damaged = join(folder, 'damaged', new Date().toISOString().replaceAll(':', '-'))
  const problem =
    'an imported lab makes no outside calls until you allow them, under Labs or with ' +
    `"orrery lab trust ${basename(folder)}"`
  return {
    backingOf(name) {
      // Names of cloud instances come from stored data, which may be imported.
      if (!/^\w[-.\w]*$/.test(name)) throw new Error(`invalid machine name ${JSON.stringify(name)}`)
      const report = (message: string): void => warn(`disk of ${name}: ${message}`)
      return new FileBacking(join(disks, name), { report, quarantine: join(damaged, name) })
    },
    performOutbound: (call) => (existsSync(join(folder, untrustedFile)) ? Promise.resolve({ problem }) : perform(call)),
    ...(existsSync(floor) && { revisionFloor: Number(readFileSync(floor, 'utf8')) || 0 }),
  }
}

/** A start that a damaged write-ahead log holds up fails: waiting cannot help, and the user did not cause it. */
export function damageFailure(message: FromThread, disks: string | undefined): FromThread | undefined {
  const damage = message.type === 'progress' && /\bwal(?:pb)?: (?!file not found)[^"]*/.exec(message.cause ?? '')
  if (!damage || disks === undefined) return undefined
  const lab = basename(dirname(disks))
  const advice =
    `run "orrery lab restore ${lab} CHECKPOINT", or "orrery serve --lab ${lab} --safe" ` +
    'and then restore an etcd snapshot or reset the lab in Settings'
  return { type: 'failed', usage: false, message: `the lab's etcd data is damaged (${damage[0]}); ${advice}` }
}

export function withStorageCalls<T extends { readonly calls: object }>(cluster: Cluster, services: T): T {
  const copy = ({ from, to }: { from: string; to: string }): null => copyDisks(cluster, from, to)
  return { ...services, calls: { ...services.calls, 'storage.copyDisks': copy } }
}

/** Synchronous, so the copy shows every disk at one instant of the simulation. */
function copyDisks(cluster: Cluster, from: string, to: string): null {
  if (!cluster.saveFiles()) throw new Error("the nodes' files could not be written; check the free disk space")
  for (const entry of readdirSync(from, { recursive: true, withFileTypes: true })) {
    if (!entry.isFile() || entry.name.endsWith(temporarySuffix)) continue
    const folder = join(to, entry.parentPath.slice(from.length))
    mkdirSync(folder, { recursive: true, mode: 0o700 })
    copyFileSync(join(entry.parentPath, entry.name), join(folder, entry.name))
  }
  return null
}
