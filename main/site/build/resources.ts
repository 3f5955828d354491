import { createHash } from 'node:crypto'
import { readdirSync, readFileSync, statSync } from 'node:fs'
import { join } from 'node:path'
import { gzipSync } from 'node:zlib'
import type { ResourcePart } from '../files/resources.ts'

/** What the lab reads from the product's folder. */
const folders = ['applications', 'cards', 'example', 'lessons', 'manifests', 'quiz', 'shell'].map(
  (name) => `resources/${name}`,
)

/** Gzipped JSON with each file's text by its path. */
interface Archive {
  readonly name: string
  readonly bytes: Uint8Array
}

/** A start lists every lesson from its index, and may open the tour. The other files of lessons wait until one opens. */
function partOf(name: string): ResourcePart {
  if (name.startsWith('resources/example/')) return 'example'
  const [, group, file] = /^resources\/lessons\/([^/]+)\/[^/]+\/(.+)/.exec(name) ?? []
  if (group === 'exam') return 'exam'
  return file === undefined || file === 'index.json' || group === 'tour' ? 'start' : 'lessons'
}

export function packResources(root: string): Record<ResourcePart, Archive> {
  const names = folders
    .flatMap((folder) =>
      readdirSync(join(root, folder), { recursive: true, encoding: 'utf8' }).map((name) => `${folder}/${name}`),
    )
    .map((name) => name.replaceAll('\\', '/'))
    .filter((name) => statSync(join(root, name)).isFile())
    .sort()
  const archive = (part: ResourcePart): Archive =>
    pack(
      root,
      ['package.json', ...names].filter((name) => partOf(name) === part),
    )
  return { start: archive('start'), lessons: archive('lessons'), exam: archive('exam'), example: archive('example') }
}

function pack(root: string, names: readonly string[]): Archive {
  // A binary file fails the build.
  const text = new TextDecoder('utf-8', { fatal: true, ignoreBOM: true })
  const entries = names.map((name) => [name, text.decode(readFileSync(join(root, name)))])
  const bytes = gzipSync(JSON.stringify(Object.fromEntries(entries)), { level: 9 })
  // Some hosts would mark a `.gz` file as encoded, and the browser would unpack it.
  return { name: `resources-${createHash('sha256').update(bytes).digest('hex').slice(0, 8)}.bin`, bytes }
}
