import { readdirSync, readFileSync } from 'node:fs'
import { basename, join } from 'node:path'
import { parseYamlDocuments } from '../../../../main/api/machinery/codec/yaml.ts'

export interface Manifest {
  readonly apiVersion: string
  readonly kind: string
  readonly metadata: { readonly name: string; readonly annotations?: Readonly<Record<string, string>> }
}

/** Namespaced objects, with a pod `client` that keeps using them and is never mutated. */
export interface Application {
  readonly name: string
  readonly objects: readonly Manifest[]
  /** The client's annotation `proof`: a shell command that succeeds there if the application works. */
  readonly proof: string
  /** The client's annotation `scalable`: a Deployment that may have another replica. */
  readonly scalable: string | undefined
}

export type Path = readonly (string | number)[]

export interface Field {
  readonly path: Path
  readonly value: unknown
}

export const isClient = ({ kind, metadata }: Manifest): boolean => kind === 'Pod' && metadata.name === 'client'
export const isLeaf = ({ value }: Field): boolean => typeof value !== 'object'

/** Everything inside `parent`, at any depth. */
export function fieldsOf(parent: unknown, at: Path = []): Field[] {
  if (typeof parent !== 'object' || parent === null) return []
  return Object.entries(parent).flatMap(([key, value]: [string, unknown]) => {
    const path = [...at, Array.isArray(parent) ? Number(key) : key]
    return [{ path, value }, ...fieldsOf(value, path)]
  })
}

export const pathText = (path: Path): string =>
  path.map((step) => (typeof step === 'number' ? `[${step}]` : `.${step}`)).join('')

function readApplication(file: string): Application {
  const objects = parseYamlDocuments(readFileSync(file, 'utf8')).filter(Boolean) as Manifest[]
  const { proof, scalable } = objects.find(isClient)?.metadata.annotations ?? {}
  if (!proof) throw new Error(`${file} has no pod "client" with the annotation "proof"`)
  return { name: basename(file, '.yaml'), objects, proof, scalable }
}

export function readApplications(folder: string): Application[] {
  const files = readdirSync(folder).filter((file) => file.endsWith('.yaml'))
  return files.sort().map((file) => readApplication(join(folder, file)))
}
