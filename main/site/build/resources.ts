import { readdirSync, readFileSync, statSync } from 'node:fs'
import { join } from 'node:path'
import { gzipSync } from 'node:zlib'
import { writeTar } from '../../kernel/tar/writer.ts'

/** What the lab reads from the product's folder. */
const folders = ['applications', 'cards', 'lessons', 'manifests', 'quiz', 'shell'].map((name) => `resources/${name}`)

/** A gzipped tar archive, the same for the same files. */
export function packResources(root: string): Uint8Array {
  const names = folders
    .flatMap((folder) =>
      readdirSync(join(root, folder), { recursive: true, encoding: 'utf8' }).map((name) => `${folder}/${name}`),
    )
    .map((name) => name.replaceAll('\\', '/'))
    .filter((name) => statSync(join(root, name)).isFile())
  const entries = ['package.json', ...names.sort()].map((name) => ({
    name,
    type: 'file' as const,
    mode: statSync(join(root, name)).mode & 0o755,
    modifiedMs: 0,
    bytes: readFileSync(join(root, name)),
  }))
  return gzipSync(writeTar(entries), { level: 9 })
}
