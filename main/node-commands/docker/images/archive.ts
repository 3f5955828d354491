/** The OCI image layout, with the manifest.json that Docker adds to it. */
import { readTar } from '../../../kernel/tar/reader.ts'
import { writeTar } from '../../../kernel/tar/writer.ts'
import { DockerError } from '../errors/docker-error.ts'
import { absolutePath } from '../../../node/runtime/files/path.ts'
import { familiarName } from '../../../node/runtime/identity.ts'
import { sha256Digest } from '../../../node/runtime/images/image.ts'
import { canonicalReference, parseReference } from '../../../node/runtime/images/reference.ts'
import {
  fieldsOf,
  isDigest,
  jsonFields,
  readManifest,
  type Descriptor,
} from '../../../node/runtime/images/remote/oci-documents.ts'
import { gunzip, isGzip } from '../../../programs/coreutils/archives/gzip.ts'
import { archiveBytesMax } from './limits.ts'
import {
  blobOf,
  blobsOf,
  configType,
  descriptorOf,
  jsonBytes,
  manifestType,
  tarType,
  withManifest,
  type Blob,
  type OciImage,
} from './oci-image.ts'

export interface NamedImage {
  /** The image's names, as canonical references. */
  readonly names: readonly string[]
  readonly image: OciImage
}

type ReadFile = (path: string) => Uint8Array | undefined

const nameAnnotation = 'io.containerd.image.name'
const tagAnnotation = 'org.opencontainers.image.ref.name'
const imagesMax = 500
const blobPath = ({ digest }: Pick<Descriptor, 'digest'>): string => `blobs/${digest.replace(':', '/')}`
const listOf = (value: unknown): unknown[] => (Array.isArray(value) ? value : [])

export function layoutFiles(images: readonly NamedImage[]): Map<string, Uint8Array> {
  const manifests = images.flatMap(({ names, image }): object[] => {
    const descriptor = descriptorOf(image.manifest)
    const named = names.map((name) => ({
      ...descriptor,
      annotations: { [nameAnnotation]: name, [tagAnnotation]: parseReference(name)?.tag },
    }))
    return named.length > 0 ? named : [descriptor]
  })
  const docker = images.map(({ names, image }) => ({
    Config: blobPath(image.config),
    RepoTags: names.map(familiarName),
    Layers: image.layers.map(blobPath),
  }))
  return new Map([
    ...images.flatMap(({ image }) => blobsOf(image)).map((blob) => [blobPath(blob), blob.bytes] as const),
    ['index.json', jsonBytes({ schemaVersion: 2, mediaType: 'application/vnd.oci.image.index.v1+json', manifests })],
    ['manifest.json', jsonBytes(docker)],
    ['oci-layout', jsonBytes({ imageLayoutVersion: '1.0.0' })],
  ])
}

export function writeArchive(images: readonly NamedImage[]): Uint8Array {
  const folders = ['blobs/', 'blobs/sha256/'].map((name) => [name, new Uint8Array()] as const)
  return writeTar(
    [...folders, ...layoutFiles(images)].map(([name, bytes]) => ({
      name,
      bytes,
      modifiedMs: 0,
      ...(name.endsWith('/') ? { type: 'directory', mode: 0o755 } : { type: 'file', mode: 0o644 }),
    })),
  )
}

/** Reads an OCI or Docker archive, plain or gzip. Throws DockerError or PullFailure. */
export function readArchive(bytes: Uint8Array): NamedImage[] {
  const tar = isGzip(bytes) ? gunzip(bytes, archiveBytesMax) : bytes
  if (!tar) throw new DockerError(`the archive is damaged, or larger than ${archiveBytesMax / 1024 ** 2} MiB`)
  let entries
  try {
    entries = new Map(
      readTar(tar)
        .filter(({ type }) => type !== 'hardlink')
        .map((entry) => [absolutePath('/', entry.name), entry]),
    )
  } catch (error) {
    throw new DockerError(`not an image archive: ${(error as Error).message}`)
  }
  return readLayout((path) => {
    const entry = entries.get(absolutePath('/', path))
    // Older archives store a duplicate layer as a symlink.
    return (entry?.target === undefined ? entry : entries.get(absolutePath('/', `${path}/../${entry.target}`)))?.bytes
  })
}

export function readLayout(read: ReadFile, countMax = imagesMax): NamedImage[] {
  const required = (path: unknown): Uint8Array => {
    const bytes = typeof path === 'string' ? read(path) : undefined
    if (!bytes) throw new DockerError(`not a complete image archive: ${String(path).slice(0, 200)} is missing`)
    return bytes
  }
  const index = read('index.json')
  const listed = index ? listOf(jsonFields(index).manifests) : Object.values(jsonFields(required('manifest.json')))
  if (listed.length > countMax) throw new DockerError(`the archive has more than ${countMax} images`)
  const verified = new Map<string, Blob>()
  const blob = (descriptor: Descriptor): Blob => {
    const known = verified.get(descriptor.digest) ?? verifiedBlob(descriptor, required(blobPath(descriptor)))
    verified.set(descriptor.digest, known)
    return known
  }
  return listed.map(fieldsOf).map(({ digest, annotations, Config, RepoTags, Layers }) => {
    if (!index) {
      const layers = listOf(Layers).map(required)
      const blobs = layers.map((bytes) => blobOf(isGzip(bytes) ? `${tarType}+gzip` : tarType, bytes.slice()))
      return {
        names: canonicalNames(listOf(RepoTags)),
        image: withManifest(blobOf(configType, required(Config).slice()), blobs),
      }
    }
    if (!isDigest(digest)) throw new DockerError('invalid index.json: a manifest needs a sha256 digest')
    let manifest = blob({ digest, mediaType: manifestType, size: 0 })
    let document = readManifest(manifest.bytes)
    while ('digest' in document) document = readManifest((manifest = blob(document)).bytes)
    const { [nameAnnotation]: name, [tagAnnotation]: tag } = fieldsOf(annotations)
    return {
      // The OCI `ref.name` annotation holds either a bare tag or a full reference. Only a full reference is usable.
      names: canonicalNames([name ?? (typeof tag === 'string' && /[:/]/.test(tag) ? tag : undefined)]),
      image: { manifest, config: blob(document.config), layers: document.layers.map(blob) },
    }
  })
}

export function verifiedBlob({ mediaType, digest }: Descriptor, bytes: Uint8Array): Blob {
  if (sha256Digest(bytes) !== digest) throw new DockerError(`content does not match its digest ${digest}`)
  return { mediaType, digest, size: bytes.length, bytes: bytes.slice() }
}

function canonicalNames(names: readonly unknown[]): string[] {
  return names.flatMap((name) => {
    const reference = typeof name === 'string' ? parseReference(name) : undefined
    return reference ? [canonicalReference(reference)] : []
  })
}
