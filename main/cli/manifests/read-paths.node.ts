import { realpathSync } from 'node:fs'
import { basename, dirname, join, relative, resolve, sep } from 'node:path'
import type { Note } from '../../kernel/not-simulated.ts'
import type { ChartOptions } from './chart.node.ts'
import { manifestsIn, textOf } from './documents.ts'
import { hostFiles, kindOfPath, type LocalFiles } from './files.node.ts'
import type { KustomizationOptions } from './kustomization.node.ts'
import { definedKinds, InputError, type Manifest } from './manifest.ts'

const entriesMax = 10_000
export const totalMiBMax = 32
/** The files that make a folder a chart or a kustomization. */
export const entryNames: readonly string[] = ['Chart.yaml', 'kustomization.yaml', 'kustomization.yml', 'Kustomization']

export interface ReadOptions extends ChartOptions, KustomizationOptions {
  readonly objectsMax?: number
  /** Reads the path `-`. */
  readonly standardInput?: () => Promise<Uint8Array>
  /** Files that are not manifests, although they may lie in a folder of them. */
  readonly ignored: readonly string[]
}

export interface ReadManifest extends Manifest {
  /** Its file inside the path that was given, which is the same on every machine. */
  readonly source: string
}

export interface Contents {
  readonly manifests: ReadManifest[]
  readonly notes: Note[]
  readonly hasChart: boolean
}

/** Reads manifest files and folders, kustomizations and charts, in order. Throws InputError. */
export async function readPaths(paths: readonly string[], options: ReadOptions): Promise<Contents> {
  const { files = hostFiles, objectsMax = 2_000 } = options
  const manifests: ReadManifest[] = []
  const notes: Note[] = []
  let [hasChart, bytesRead] = [false, 0]
  const parse = (bytes: Uint8Array, file: string): Iterable<Manifest> => {
    if ((bytesRead += bytes.length) > totalMiBMax * 2 ** 20)
      throw new InputError(`${file}: the files are larger than the limit of ${totalMiBMax} MiB together`)
    return manifestsIn(textOf(bytes, file), file)
  }
  for (const given of paths) {
    refuseUrl(given)
    const namesFolder = entryNames.includes(basename(given)) && kindOfPath(given) === 'file'
    const path = namesFolder ? dirname(given) : given
    const isFolder = kindOfPath(path) === 'folder'
    const add = (found: Iterable<Manifest>): void => {
      for (const manifest of found) {
        const source = relative(isFolder ? path : dirname(path), manifest.file).replaceAll(sep, '/')
        if (manifests.push({ ...manifest, source }) > objectsMax)
          throw new InputError(`${manifest.file}: the input has more than ${objectsMax} objects, which is the limit`)
      }
    }
    const entry = isFolder ? entryFile(path) : undefined
    if (path === '-' && options.standardInput) add(parse(await options.standardInput(), 'standard input'))
    else if (isFolder ? entry === 'Chart.yaml' : /\.(tgz|tar\.gz)$/i.test(path)) {
      options.values.forEach(refuseUrl)
      const customKinds = [...options.customKinds, ...manifests.flatMap(({ object }) => definedKinds(object))]
      const chart = await (await import('./chart.node.ts')).readChart(path, { ...options, customKinds })
      hasChart = true
      add(chart.manifests)
      notes.push(...chart.notes)
    } else if (entry) add(await (await import('./kustomization.node.ts')).readKustomization(path, entry, options))
    else
      for (const file of isFolder ? manifestFiles(path, options.ignored, files) : [path])
        add(parse(files.read(file), file))
  }
  return { manifests, notes, hasChart }
}

function refuseUrl(path: string): void {
  if (path.includes('://')) throw new InputError(`${path}: nothing is downloaded; save it and name the local copy`)
}

export const entryFile = (folder: string): string | undefined =>
  entryNames.find((name) => kindOfPath(join(folder, name)) === 'file')

function manifestFiles(root: string, ignored: readonly string[], local: LocalFiles): string[] {
  const skipped = new Set(ignored.map((path) => resolve(path)))
  const visited = new Set<string>()
  const files: string[] = []
  let entries = 0
  const walk = (folder: string): void => {
    const real = realpathSync(folder)
    if (visited.has(real)) return
    visited.add(real)
    const entry = entryFile(folder)
    // Overlays and charts are alternatives more often than parts, so the user has to choose.
    if (entry)
      throw new InputError(
        `${root}: contains the ${entry === 'Chart.yaml' ? 'chart' : 'kustomization'} ${folder}; ` +
          'name that folder itself, or the manifest files that you want',
      )
    for (const name of local.list(folder)) {
      const path = join(folder, name)
      if (++entries > entriesMax) throw new InputError(`${root}: has more than ${entriesMax} files, which is the limit`)
      if (name.startsWith('.') || name === 'node_modules' || skipped.has(resolve(path))) continue
      if (kindOfPath(path) === 'folder') walk(path)
      else if (/\.(ya?ml|json)$/i.test(name)) files.push(path)
    }
  }
  walk(root)
  if (files.length === 0) throw new InputError(`${root}: has no .yaml, .yml or .json files`)
  return files
}
