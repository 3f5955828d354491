import type { Container, Pod, VolumeMount } from '../../../api/generated/types.ts'
import { formatYaml } from '../../../api/machinery/codec/yaml-format.ts'
import { parseYaml } from '../../../api/machinery/codec/yaml.ts'
import type { KubeObject } from '../../../api/machinery/object.ts'
import type { Kernel } from '../../../kernel/kernel.ts'
import { decodeText, decodeTextStrictly } from '../../../kernel/text-file.ts'
import type { ManifestSource } from '../../../node/kubelet/pod-workers/static-pods.ts'
import { DirectoryInode, FileInode, type Inode } from '../../../node/runtime/files/inode.ts'

const folder = '/etc/kubernetes/manifests'
/** The delay between a change and the kubelet's read of the folder, because editors write in several steps. */
const settleMs = 1_000

/**
 * A node's static pod directory, `/etc/kubernetes/manifests`. The initial manifests stay Pod objects until a file is
 * first read. From then on, the file's text is parsed.
 */
export class ManifestFolder implements ManifestSource {
  /** The inode to attach to the node's file system. */
  readonly directory: DirectoryInode
  /** When a file last changed. */
  changedAt = 0
  readonly #entries: ManifestDirectory
  readonly #listeners = new Set<() => void>()
  readonly #kernel: Kernel
  readonly #problem: (path: string, message: string) => void
  #waiting = false

  /** `problem` is called for each invalid manifest, whenever the folder is read. */
  constructor(
    kernel: Kernel,
    files: Readonly<Record<string, KubeObject>> = {},
    problem: (path: string, message: string) => void = () => {},
  ) {
    this.#kernel = kernel
    this.#problem = problem
    this.#entries = new ManifestDirectory(files as Readonly<Record<string, Pod>>, () => this.#changed())
    this.directory = this.#entries
  }

  list(): { path: string; pod: Pod }[] {
    const found: { path: string; pod: Pod }[] = []
    for (const name of this.#entries.names()) {
      const path = `${folder}/${name}`
      if (name.startsWith('.')) continue
      try {
        const pod = this.#entries.pod(name)
        if (pod) found.push({ path, pod })
      } catch (error) {
        this.#problem(path, `${path}: couldn't parse as pod(${(error as Error).message}), please check config file`)
      }
    }
    return found
  }

  /** The error message for a missing or invalid manifest. */
  problemOf(name: string): string | undefined {
    const error = this.errorOf(name)
    if (error) return `${folder}/${name} is invalid: ${error.message}`
    return this.#entries.pod(name) ? undefined : `${folder}/${name} is missing`
  }

  /** Undefined if the manifest is valid or missing. */
  errorOf(name: string): Error | undefined {
    try {
      this.#entries.pod(name)
      return undefined
    } catch (error) {
      return error as Error
    }
  }

  /** The image of a manifest's first container. Undefined if the manifest is missing or invalid. */
  imageOf(name: string): string | undefined {
    return this.podOf(name)?.spec?.containers?.[0]?.image
  }

  /** Undefined if the manifest is missing or invalid. */
  podOf(name: string): Pod | undefined {
    return this.problemOf(name) ? undefined : this.#entries.pod(name)
  }

  /** Reads a manifest without creating its file. */
  textOf(name: string): string | undefined {
    return this.#entries.text(name)
  }

  onChange(listener: () => void): () => void {
    this.#listeners.add(listener)
    return () => this.#listeners.delete(listener)
  }

  #changed(): void {
    this.changedAt = this.#kernel.now()
    if (this.#waiting) return
    this.#waiting = true
    this.#kernel.schedule(settleMs, () => {
      this.#waiting = false
      for (const listener of [...this.#listeners]) listener()
    })
  }
}

/** The folder's directory inode, which reports every change to its files. */
class ManifestDirectory extends DirectoryInode {
  readonly #given: Map<string, Pod>
  readonly #read = new Map<FileInode, { readonly text: string; readonly pod: Pod }>()
  readonly #changed: () => void

  constructor(given: Readonly<Record<string, Pod>>, changed: () => void) {
    super(new Map(), { mode: 0o775 })
    this.#given = new Map(Object.entries(given))
    this.#changed = changed
  }

  override names(): string[] {
    return [...new Set([...this.#given.keys(), ...super.names()])]
  }

  override get(name: string): Inode | undefined {
    const pod = this.#given.get(name)
    if (!pod) return super.get(name)
    const inode = new FileInode(formatYaml(pod), { mode: 0o600 })
    this.#given.delete(name)
    this.#watch(inode)
    // Not reported as a change, because the text describes the same pod.
    super.set(name, inode)
    this.#read.set(inode, { text: decodeText(inode.bytes()), pod })
    return inode
  }

  override set(name: string, inode: Inode): void {
    this.#given.delete(name)
    super.set(name, inode)
    if (inode.kind === 'file') this.#watch(inode)
    this.#changed()
  }

  override delete(name: string): void {
    this.#given.delete(name)
    const inode = super.get(name)
    if (inode?.kind === 'file') {
      inode.onWrite = undefined
      this.#read.delete(inode)
    }
    super.delete(name)
    this.#changed()
  }

  text(name: string): string | undefined {
    const given = this.#given.get(name)
    if (given) return formatYaml(given)
    const inode = super.get(name)
    return inode?.kind === 'file' ? decodeText(inode.bytes()) : undefined
  }

  /** Throws if the manifest is invalid. */
  pod(name: string): Pod | undefined {
    const given = this.#given.get(name)
    if (given) return given
    const inode = super.get(name)
    if (inode?.kind !== 'file') return undefined
    const text = manifestText(inode.bytes())
    const known = this.#read.get(inode)
    if (known?.text === text) return known.pod
    const pod = readPod(text)
    this.#read.set(inode, { text, pod })
    return pod
  }

  #watch(inode: FileInode): void {
    inode.onWrite = this.#changed
  }
}

export function readPod(text: string): Pod {
  const value = parseYaml(text, 'last wins') as Partial<Pod> | null
  if (
    typeof value !== 'object' ||
    value === null ||
    Array.isArray(value) ||
    typeof value.kind !== 'string' ||
    value.kind === ''
  )
    throw new Error(`Object 'Kind' is missing in '${text.slice(0, 200)}'`)
  if (typeof value.apiVersion !== 'string') throw new Error(`Object 'apiVersion' is missing in '${text.slice(0, 200)}'`)
  if (value.kind !== 'Pod' || value.apiVersion !== 'v1')
    throw new Error(
      value.kind === 'Pod'
        ? `no kind "Pod" is registered for version "${value.apiVersion}" in scheme "pkg/api/legacyscheme/scheme.go:30"`
        : `invalid pod: &${value.kind}{}`,
    )
  if (!value.metadata?.name)
    throw new Error('invalid pod: metadata.name: Required value: name or generateName is required')
  if (!Array.isArray(value.spec?.containers) || value.spec.containers.length === 0)
    throw new Error('invalid pod: spec.containers: Required value')
  for (const list of ['initContainers', 'containers'] as const)
    for (const [index, container] of (Array.isArray(value.spec[list]) ? value.spec[list] : []).entries()) {
      const mounts: unknown = (container as Container | null)?.volumeMounts
      const at = Array.isArray(mounts) ? mounts.findIndex((mount: VolumeMount | null) => !mount?.mountPath) : -1
      if (at >= 0) throw new Error(`invalid pod: spec.${list}[${index}].volumeMounts[${at}].mountPath: Required value`)
    }
  return value as Pod
}

/** Decodes a static pod's file, or throws. Go's YAML parser refuses invalid UTF-8, and its JSON parser replaces it. */
export function manifestText(bytes: Uint8Array): string {
  const text = decodeText(bytes)
  return text.includes('\ufffd') && !/^\s*\{/.test(text) ? decodeTextStrictly(bytes) : text
}
