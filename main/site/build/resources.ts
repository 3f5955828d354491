import { readdirSync, readFileSync, statSync } from 'node:fs'
import { join } from 'node:path'
import { gzipSync } from 'node:zlib'

/** What the lab reads from the product's folder. */
const folders = ['applications', 'cards', 'lessons', 'manifests', 'quiz', 'shell'].map((name) => `resources/${name}`)

/** Gzipped JSON with each file's text by its path. */
export function packResources(root: string): Uint8Array {
  const names = folders
    .flatMap((folder) =>
      readdirSync(join(root, folder), { recursive: true, encoding: 'utf8' }).map((name) => `${folder}/${name}`),
    )
    .map((name) => name.replaceAll('\\', '/'))
    .filter((name) => statSync(join(root, name)).isFile())
  // A binary file fails the build.
  const text = new TextDecoder('utf-8', { fatal: true, ignoreBOM: true })
  const entries = ['package.json', ...names.sort()].map((name) => [name, text.decode(readFileSync(join(root, name)))])
  return gzipSync(JSON.stringify(Object.fromEntries(entries)), { level: 9 })
}
