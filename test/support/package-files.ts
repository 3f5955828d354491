import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { dirname, join, relative } from 'node:path'

/** The code of an installed package and of those that it needs, by path below `root`. */
export function packageFiles(root: string, name: string): Record<string, string> {
  const folders = new Set<string>()
  const add = (wanted: string, from: string): void => {
    const folder = join(from, 'node_modules', wanted)
    if (!existsSync(folder) && from !== dirname(from)) return add(wanted, dirname(from))
    if (folders.has(folder)) return
    folders.add(folder)
    const manifest = JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8')) as { dependencies?: object }
    for (const each of Object.keys(manifest.dependencies ?? {})) add(each, folder)
  }
  add(name, root)
  const files = [...folders].flatMap((folder) =>
    readdirSync(folder, { recursive: true, encoding: 'utf8' }).map((path) => join(folder, path)),
  )
  const isCode = (file: string): boolean => /\.(?:[cm]?js|json)$/.test(file) && !existsSync(`${file}/package.json`)
  return Object.fromEntries(
    files.filter(isCode).map((file) => [relative(root, file).replaceAll('\\', '/'), readFileSync(file, 'utf8')]),
  )
}
