import { existsSync, mkdirSync, readdirSync, readFileSync, lstatSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { readTextFile } from '../read-text-file.ts'
import { writePrivate } from './lab-file.ts'

/** Names the samples that a lab has received, one to a line. */
const recordOf = (lab: string): string => join(lab, 'samples')
const samplesFolder = (product: string): string => join(product, 'resources', 'manifests')

/** Copies each sample manifest into the workspace once: a deleted one stays away, and a later release's arrives. */
export function addSamples(lab: string, product: string): void {
  const workspace = join(lab, 'workspace')
  const known = existsSync(workspace) && existsSync(recordOf(lab))
  const received = known ? readTextFile(recordOf(lab)).split(/\r?\n/).filter(Boolean) : []
  const added = readdirSync(samplesFolder(product)).filter((name) => !received.includes(name))
  if (added.length === 0) return
  mkdirSync(workspace, { recursive: true })
  for (const name of added) {
    const target = join(workspace, name)
    if (lstatSync(target, { throwIfNoEntry: false })) continue
    writeFileSync(target, readFileSync(join(samplesFolder(product), name)))
  }
  record(lab, [...received, ...added])
}

/** Keeps a workspace as it is, as for an imported lab. */
export function declineSamples(lab: string, product: string): void {
  record(lab, readdirSync(samplesFolder(product)))
}

function record(lab: string, names: readonly string[]): void {
  writePrivate(recordOf(lab), `${names.join('\n')}\n`)
}
