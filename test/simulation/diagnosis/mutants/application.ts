import { readdirSync, readFileSync } from 'node:fs'
import { basename, join } from 'node:path'
import { parseYamlDocuments } from '../../../../main/api/machinery/codec/yaml.ts'

export interface Manifest {
  readonly apiVersion: string
  readonly kind: string
  readonly metadata: {
    readonly name: string
    /** Set only in infrastructure, where an object without it is cluster-scoped. */
    readonly namespace?: string
    readonly annotations?: Readonly<Record<string, string>>
  }
}

/** A file on a node. Its name is its path. */
export interface FileManifest extends Manifest {
  readonly machine: string
  /** The command that makes its program read it again. */
  readonly reread?: string
  /** sed scripts that break nothing. */
  readonly harmless: { readonly early: string; readonly late: string }
}

/** Objects, with a pod `client` that keeps using them and is never mutated. */
export interface Application {
  readonly name: string
  readonly objects: readonly Manifest[]
  readonly files: readonly FileManifest[]
  /**
   * Set if the client names its namespace. Only what lies outside that namespace is then mutated, and each mutant has a
   * lab of its own.
   */
  readonly namespace: string | undefined
  /** The client's annotation `setup`: a script that runs first. A certificate in /tmp/tls.crt replaces `CA_BUNDLE`. */
  readonly setup: string | undefined
  /** The client's annotation `proof`: a shell command that succeeds there if the application works. */
  readonly proof: string
  /** The client's annotation `scalable`: a Deployment that may have another replica. */
  readonly scalable: string | undefined
  /** The client's annotation `passwords`: Secrets' values that no command may show unasked, separated by spaces. */
  readonly passwords: readonly string[]
  /** The client's annotation `install`: a file of resources/manifests, which is applied once for all copies. */
  readonly install: string | undefined
  /** The client's annotation `mutable`: a pattern for `Kind/name .field.path`. Only those fields are mutated. */
  readonly mutable: RegExp | undefined
  /** The client's annotation `reread`: a command that makes the infrastructure read a change. */
  readonly reread: string | undefined
}

export type Path = readonly (string | number)[]

export interface Field {
  readonly path: Path
  readonly value: unknown
}

export const isClient = ({ kind, metadata }: Manifest): boolean => kind === 'Pod' && metadata.name === 'client'
export const isFile = (object: Manifest): object is FileManifest => object.kind === 'NodeFile'
export const isInfrastructure = ({ namespace }: Application): boolean => namespace !== undefined
export const isLeaf = ({ value }: Field): boolean => typeof value !== 'object'

/** Where an object is, in a copy of the application that runs in `namespace`. */
export function namespaceOf(object: Manifest, application: Application, namespace: string): string {
  return isInfrastructure(application) ? (object.metadata.namespace ?? '') : namespace
}

/** The copies of an application share a proxy, so each needs host names of its own. */
export const inCopy = (text: string, namespace: string): string => text.replaceAll('own-namespace', namespace)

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
  const all = parseYamlDocuments(readFileSync(file, 'utf8')).filter(Boolean) as Manifest[]
  const { namespace, annotations: { proof, scalable, setup, passwords, install, mutable, reread } = {} } =
    all.find(isClient)?.metadata ?? {}
  if (!proof) throw new Error(`${file} has no pod "client" with the annotation "proof"`)
  const objects = all.filter((each) => !isFile(each))
  return {
    name: basename(file, '.yaml'),
    objects,
    files: all.filter(isFile),
    namespace,
    setup,
    proof,
    scalable,
    install,
    mutable: mutable === undefined ? undefined : new RegExp(mutable),
    reread,
    passwords: passwords?.split(' ') ?? [],
  }
}

export function readApplications(folder: string): Application[] {
  const files = readdirSync(folder).filter((file) => file.endsWith('.yaml'))
  return files.sort().map((file) => readApplication(join(folder, file)))
}
