import { existsSync, mkdirSync, readdirSync, readFileSync, lstatSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { readTextFile } from '../host/read-text-file.ts'
import { writePrivate } from './lab-file.ts'
import { writeStaged } from './staged.ts'

/** Names the samples that a lab has received, one to a line. */
const recordOf = (lab: string): string => join(lab, 'samples')

/** The path of each sample, by its name in the workspace. */
function samplesOf(product: string): Map<string, string> {
  const folders = ['manifests', 'applications'].map((name) => join(product, 'resources', name))
  return new Map(folders.flatMap((folder) => readdirSync(folder).map((name) => [name, join(folder, name)] as const)))
}

/** Copies each sample into the workspace once: a deleted one stays away, and a later release's arrives. */
export function addSamples(lab: string, product: string): void {
  const workspace = join(lab, 'workspace')
  const known = existsSync(workspace) && existsSync(recordOf(lab))
  const received = known ? readTextFile(recordOf(lab)).split(/\r?\n/).filter(Boolean) : []
  const samples = samplesOf(product)
  const added = [...samples.keys()].filter((name) => !received.includes(name))
  if (added.length === 0) return
  mkdirSync(workspace, { recursive: true })
  for (const name of added) {
    const target = join(workspace, name)
    if (lstatSync(target, { throwIfNoEntry: false })) continue
    writeStaged(target, (staging) => copy(samples.get(name)!, staging))
  }
  record(lab, [...received, ...added])
}

/** Keeps a workspace as it is, as for an imported lab. */
export function declineSamples(lab: string, product: string): void {
  record(lab, [...samplesOf(product).keys()])
}

/** Unlike `cpSync`, this reads from Electron's archive and does not copy a read-only installation's modes. */
function copy(from: string, to: string): void {
  if (!lstatSync(from).isDirectory()) return writeFileSync(to, readFileSync(from))
  mkdirSync(to)
  for (const name of readdirSync(from)) copy(join(from, name), join(to, name))
}

function record(lab: string, names: readonly string[]): void {
  writePrivate(recordOf(lab), `${names.join('\n')}\n`)
}
