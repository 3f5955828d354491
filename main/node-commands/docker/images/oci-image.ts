/** Images as OCI documents and blobs, the form used to build, save and push them. */
import type { TarEntry } from '../../../kernel/tar/header.ts'
import { writeTar } from '../../../kernel/tar/writer.ts'
import { gzip } from './compress.ts'
import { DockerError } from '../errors/docker-error.ts'
import { baseLabel, programFile } from '../../../node/runtime/images/built-in-base.ts'
import { sha256Digest, type ImageManifest } from '../../../node/runtime/images/image.ts'
import type { LayerEntry } from '../../../node/runtime/images/layers.ts'
import { fieldsOf, jsonFields, type Descriptor } from '../../../node/runtime/images/remote/oci-documents.ts'

export const manifestType = 'application/vnd.oci.image.manifest.v1+json'
export const configType = 'application/vnd.oci.image.config.v1+json'
export const tarType = 'application/vnd.oci.image.layer.v1.tar'

export interface Blob extends Descriptor {
  readonly bytes: Uint8Array
}

export interface OciImage {
  readonly manifest: Blob
  readonly config: Blob
  readonly layers: readonly Blob[]
}

export interface RunConfig {
  User?: string
  ExposedPorts?: Record<string, object>
  Env?: readonly string[]
  Entrypoint?: readonly string[]
  Cmd?: readonly string[]
  Volumes?: Record<string, object>
  WorkingDir?: string
  Labels?: Record<string, string>
  StopSignal?: string
  Shell?: readonly string[]
  Healthcheck?: Record<string, unknown>
}

export interface HistoryEntry {
  readonly created?: string
  readonly created_by?: string
  readonly comment?: string
  readonly empty_layer?: boolean
}

export interface ConfigDocument {
  readonly created?: string
  readonly author?: string
  readonly config: RunConfig
  readonly history: readonly HistoryEntry[]
  readonly rootfs: { readonly type: 'layers'; readonly diff_ids: readonly string[] }
}

export interface PackedLayer {
  readonly blob: Blob
  readonly diffId: string
}

const encoder = new TextEncoder()

export const jsonBytes = (value: unknown): Uint8Array => encoder.encode(JSON.stringify(value))
export const descriptorOf = ({ mediaType, digest, size }: Descriptor): Descriptor => ({ mediaType, digest, size })
export const blobsOf = ({ manifest, config, layers }: OciImage): Blob[] => [...layers, config, manifest]

export function blobOf(mediaType: string, bytes: Uint8Array): Blob {
  return { mediaType, digest: sha256Digest(bytes), size: bytes.length, bytes }
}

export function packLayer(entries: readonly LayerEntry[]): PackedLayer {
  const tar = writeTar(entries.map(tarEntry))
  return { blob: blobOf(`${tarType}+gzip`, gzip(tar)), diffId: sha256Digest(tar) }
}

function tarEntry(entry: LayerEntry): TarEntry {
  const name = entry.path.replace(/^\.?\/+/, '')
  const { uid, gid, mode = entry.type === 'file' ? 0o644 : 0o755, mtime = 0 } = entry
  const common = { name, type: 'file', uid, gid, mode, modifiedMs: mtime, bytes: new Uint8Array() } as const
  switch (entry.type) {
    case 'directory':
      return { ...common, type: 'directory', name: `${name || '.'}/` }
    case 'file':
      return { ...common, bytes: typeof entry.content === 'string' ? encoder.encode(entry.content) : entry.content }
    case 'program':
      return { ...common, bytes: encoder.encode(programFile(entry.program, entry.settings)) }
    case 'symlink':
      return { ...common, type: 'symlink', target: entry.target }
    case 'hardlink':
      return { ...common, type: 'symlink', target: `/${entry.target}` }
    case 'whiteout':
      return { ...common, name: name.replace(/[^/]+$/, '.wh.$&') }
    case 'opaque':
      return { ...common, name: `${name.replace(/([^/])$/, '$1/')}.wh..wh..opq` }
  }
}

export function withManifest(config: Blob, layers: readonly Blob[]): OciImage {
  const manifest = {
    schemaVersion: 2,
    mediaType: manifestType,
    config: descriptorOf(config),
    layers: layers.map(descriptorOf),
  }
  return { manifest: blobOf(manifestType, jsonBytes(manifest)), config, layers }
}

export function ociImage(document: ConfigDocument, layers: readonly Blob[]): OciImage {
  return withManifest(blobOf(configType, jsonBytes({ architecture: 'amd64', os: 'linux', ...document })), layers)
}

export function documentOf({ config }: OciImage): ConfigDocument {
  const document = jsonFields(config.bytes)
  const diffIds = fieldsOf(document.rootfs).diff_ids
  return {
    ...document,
    config: fieldsOf(document.config),
    history: Array.isArray(document.history) ? document.history.map(fieldsOf) : [],
    rootfs: { type: 'layers', diff_ids: Array.isArray(diffIds) ? (diffIds as string[]) : [] },
  }
}

/** An image whose first, empty layer represents a built-in base. */
export function onBuiltInBase(base: string, config: RunConfig, added: readonly (readonly LayerEntry[])[]): OciImage {
  const layers = [[], ...added].map(packLayer)
  return ociImage(
    {
      config: { ...config, Labels: { [baseLabel]: base } },
      history: layers.map((_, index) =>
        index === 0 ? { created_by: `FROM ${base}`, comment: 'built-in base' } : { comment: 'downloaded layer' },
      ),
      rootfs: { type: 'layers', diff_ids: layers.map(({ diffId }) => diffId) },
    },
    layers.map(({ blob }) => blob),
  )
}

export function runConfigOf({ config }: ImageManifest): RunConfig {
  const { entrypoint, cmd, env, workingDir, user, stopSignal, ports, volumes } = config
  return {
    ...(user ? { User: user } : {}),
    ...(ports.length > 0 ? { ExposedPorts: Object.fromEntries(ports.map((port) => [`${port}/tcp`, {}])) } : {}),
    Env: env,
    ...(entrypoint.length > 0 ? { Entrypoint: entrypoint } : {}),
    ...(cmd.length > 0 ? { Cmd: cmd } : {}),
    ...(volumes ? { Volumes: Object.fromEntries(volumes.map((path) => [path, {}])) } : {}),
    WorkingDir: workingDir,
    StopSignal: stopSignal,
  }
}

/** The OCI form of a catalogue image or a downloaded one. Throws DockerError. */
export function exportImage(image: ImageManifest): OciImage {
  const name = `${image.repository}:${image.tag}`
  if (image.placeholderReason !== undefined)
    throw new DockerError(
      `${name} is a placeholder, because ${image.placeholderReason}; it cannot be copied or built on`,
    )
  const added = image.builtInBase === undefined ? [] : image.layers.flatMap(({ entries }) => (entries ? [entries] : []))
  return onBuiltInBase(image.builtInBase ?? name, runConfigOf(image), added)
}
