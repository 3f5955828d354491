/** Reads the JSON documents of the OCI image format, and Docker's equivalents. They are untrusted. */
import { baseLabel } from '../built-in-base.ts'
import type { ImageConfig } from '../image.ts'
import { PullFailure } from './pull-failure.ts'

export interface Descriptor {
  readonly mediaType: string
  readonly digest: string
  readonly size: number
}

export interface OciManifest {
  readonly config: Descriptor
  readonly layers: readonly Descriptor[]
}

export interface HistoryStep {
  readonly createdBy: string
  readonly hasLayer: boolean
}

export interface OciConfig {
  readonly config: ImageConfig
  readonly history: readonly HistoryStep[]
  /** Set in images that were built in a lab. */
  readonly builtInBase?: string
}

export const manifestMediaTypes = [
  'application/vnd.oci.image.index.v1+json',
  'application/vnd.oci.image.manifest.v1+json',
  'application/vnd.docker.distribution.manifest.list.v2+json',
  'application/vnd.docker.distribution.manifest.v2+json',
]

/** A pull fails if its manifest is larger, or lists more layers or bytes than below. */
export const documentBytesMax = 4 * 1024 ** 2
const layersMax = 128
const imageBytesMax = 64 * 1024 ** 3
const defaultPath = 'PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin'

export const isDigest = (value: unknown): value is string =>
  typeof value === 'string' && /^sha256:[0-9a-f]{64}$/.test(value)

type Fields = Readonly<Record<string, unknown>>

export const fieldsOf = (value: unknown): Fields => (typeof value === 'object' && value ? (value as Fields) : {})
const listOf = (value: unknown): readonly unknown[] => (Array.isArray(value) ? value : [])
const textOf = (value: unknown): string => (typeof value === 'string' ? value : '')
const textsOf = (value: unknown): string[] => listOf(value).filter((each) => typeof each === 'string')

/** Parses a JSON object. Returns an empty one for anything else. */
export function jsonFields(bytes: Uint8Array): Fields {
  try {
    return fieldsOf(JSON.parse(new TextDecoder().decode(bytes)))
  } catch {
    return {}
  }
}

const noPlatform = (): PullFailure =>
  new PullFailure('invalid', 'no match for platform in manifest: not found', { code: 'NotFound', reason: 'platform' })

/** A manifest, or for an index the descriptor of its linux/amd64 manifest. Throws PullFailure. */
export function readManifest(bytes: Uint8Array): OciManifest | Descriptor {
  const document = jsonFields(bytes)
  if (document.schemaVersion === 1)
    throw new PullFailure('invalid', 'not implemented: Docker schema 1 manifests are no longer supported', {
      code: 'Unimplemented',
    })
  if (document.schemaVersion !== 2) throw new PullFailure('invalid', 'invalid manifest: not an OCI or Docker manifest')
  if (Array.isArray(document.manifests)) {
    const platformOf = (entry: unknown): Fields => fieldsOf(fieldsOf(entry).platform)
    const entries = listOf(document.manifests)
    const chosen =
      entries.find((entry) => platformOf(entry).os === 'linux' && platformOf(entry).architecture === 'amd64') ??
      entries.find((entry) => fieldsOf(entry).platform === undefined)
    if (chosen === undefined) throw noPlatform()
    return descriptorOf(chosen)
  }
  const layers = listOf(document.layers).map(descriptorOf)
  if (layers.length > layersMax) throw new PullFailure('invalid', `max depth exceeded: more than ${layersMax} layers`)
  if (layers.reduce((sum, { size }) => sum + size, 0) > imageBytesMax)
    throw new PullFailure('invalid', `the image is larger than ${imageBytesMax / 1024 ** 3} GiB`)
  const config = descriptorOf(document.config)
  if (!/image\.(?:config\.)?v1\+json$/.test(config.mediaType))
    throw new PullFailure('invalid', `not a container image: its config is ${config.mediaType.slice(0, 100)}`)
  return { config, layers }
}

function descriptorOf(value: unknown): Descriptor {
  const { mediaType, digest, size } = fieldsOf(value)
  if (!isDigest(digest) || typeof size !== 'number' || !Number.isSafeInteger(size) || size < 0)
    throw new PullFailure('invalid', 'invalid manifest: a descriptor needs a sha256 digest and a size')
  return { mediaType: textOf(mediaType), digest, size }
}

/** Throws PullFailure. */
export function readConfig(bytes: Uint8Array): OciConfig {
  const document = jsonFields(bytes)
  if (typeof document.os !== 'string') throw new PullFailure('invalid', 'invalid image config: no platform specified')
  if (document.os !== 'linux') throw noPlatform()
  const { Entrypoint, Cmd, Env, WorkingDir, User, StopSignal, ExposedPorts, Volumes, Labels } = fieldsOf(
    document.config,
  )
  const builtInBase = textOf(fieldsOf(Labels)[baseLabel])
  const env = textsOf(Env).filter((pair) => pair.includes('='))
  const ports = Object.keys(fieldsOf(ExposedPorts)).map((port) => Number(/^(\d+)(?:\/tcp)?$/.exec(port)?.[1]))
  const volumes = Object.keys(fieldsOf(Volumes)).map((path) => path.replace(/\/$/, ''))
  return {
    ...(builtInBase ? { builtInBase } : {}),
    config: {
      entrypoint: textsOf(Entrypoint),
      cmd: textsOf(Cmd),
      env: env.some((pair) => pair.startsWith('PATH=')) ? env : [defaultPath, ...env],
      workingDir: `/${textOf(WorkingDir).replace(/^\//, '')}`,
      user: textOf(User),
      stopSignal: textOf(StopSignal) || 'SIGTERM',
      ports: [...new Set(ports.filter((port) => port > 0 && port < 65_536))].slice(0, 256),
      ...(volumes.length > 0 && { volumes: volumes.slice(0, 256) }),
    },
    history: listOf(document.history).map((step) => ({
      createdBy: textOf(fieldsOf(step).created_by).slice(0, 8_192),
      hasLayer: fieldsOf(step).empty_layer !== true,
    })),
  }
}
