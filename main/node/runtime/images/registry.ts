import type { Clock } from '../../../kernel/clock.ts'
import type { NetworkStack } from '../../../kernel/network/stack.ts'
import type { Scope } from '../../../kernel/scope.ts'
import type { ImageCatalogue } from './catalogue.ts'
import type { ImageManifest } from './image.ts'
import { canonicalReference, parseReference, repositoryOf, type ImageReference } from './reference.ts'
import type { ImagePullFailure } from '../../../../preload/contract/object-failure.ts'
import { withFailure } from '../../../api/machinery/typed-failure.ts'
import { nearestNames } from '../../../api/machinery/nearest-name.ts'

/** A registry refused a pull. Holds the error text of each runtime's registry library. */
export class PullRefusal extends Error {
  /** gRPC status name. */
  readonly code: string
  /** `docker.io/library/nginx:latest`. */
  readonly image: string
  /** The error from containerd's resolver. */
  readonly resolving: string
  /** The error from containers/image, which CRI-O uses. */
  readonly reading: string
  /** Whether the pull failed after the name was resolved. */
  readonly resolved: boolean
  constructor(code: string, image: string, resolving: string, reading: string, resolved = false) {
    super(resolving)
    this.resolved = resolved
    this.code = code
    this.image = image
    this.resolving = resolving
    this.reading = reading
  }
}

export interface RegistryAuth {
  readonly username: string
  readonly password: string
}

/** A process on a node: the container runtime, or a command in a node shell. */
export interface RegistryCaller {
  readonly stack: NetworkStack
  readonly clock: Clock
  readonly scope: Scope
}

/** The image registries that nodes pull from. */
export interface Registries {
  /** The catalogue's image of that name. Throws PullRefusal. */
  resolve(reference: ImageReference, auth?: RegistryAuth): ImageManifest
  /**
   * Like `resolve`, but also looks beyond the catalogue. `asked` is the name as the client wrote it. Registries in the
   * lab are dialled from `caller`. Docker dials those itself.
   */
  pull?(
    reference: ImageReference,
    auth: RegistryAuth | undefined,
    requested: string,
    caller: RegistryCaller | 'docker',
  ): Promise<ImageManifest>
  /** Whether this image came from the catalogue under a tag that is not known to exist. */
  assumesTag(requested: string, image: ImageManifest): boolean
  /** The user wants a placeholder wherever Orrery cannot run an image. */
  readonly runsEvery?: boolean | undefined
  /** Images that nodes have without pulling them. */
  readonly preloaded: readonly string[]
  /** The time to resolve a reference to a manifest. */
  readonly resolveMs: number
  /** Bytes per second that a node downloads and unpacks. */
  readonly bytesPerSecond: number
}

export interface RegistryOptions {
  readonly catalogue: ImageCatalogue
  readonly resolveMs?: number
  /** Defaults to 60 MB/s, a typical combined rate for downloading and unpacking. */
  readonly bytesPerSecond?: number
  /** The name server shown in lookup errors. */
  readonly nameServer?: string
}

const similarMax = 40

/** The catalogue's tags of the repository, or else the repositories whose names differ by a slip. */
function similarImages(catalogue: ImageCatalogue, reference: ImageReference): string[] {
  const repository = repositoryOf(reference)
  const declared = catalogue.declaration(repository)
  if (declared?.credentials) return []
  const similar = declared
    ? Object.keys(declared.versions ?? {}).map((tag) => `${repository}:${tag}`)
    : nearestNames(repository, catalogue.repositories()).map((name) => `${name}:${reference.tag ?? 'latest'}`)
  return similar.slice(0, similarMax)
}

/** Registries that serve only the catalogue's images. */
export function catalogueRegistries(options: RegistryOptions): Registries {
  const hosts = new Set([
    'docker.io',
    'registry.k8s.io',
    'quay.io',
    'ghcr.io',
    'gcr.io',
    'k8s.gcr.io',
    'public.ecr.aws',
    'ecr-public.aws.com',
    'mirror.gcr.io',
    'mcr.microsoft.com',
  ])
  return {
    preloaded: options.catalogue.preloaded(),
    resolveMs: options.resolveMs ?? 420,
    bytesPerSecond: options.bytesPerSecond ?? 60_000_000,
    assumesTag(requested, image) {
      const reference = parseReference(requested)
      if (!reference || (options.catalogue.standingOf(reference) ?? 'published') === 'published') return false
      // A node may have an image of that name that was built in the lab.
      return options.catalogue.find(reference)?.id === image.id
    },
    resolve(reference, auth) {
      const name = canonicalReference(reference)
      const apiHost = reference.host === 'docker.io' ? 'registry-1.docker.io' : reference.host
      const version = reference.digest ?? reference.tag
      const url = `https://${apiHost}/v2/${reference.path}/manifests/${version}`
      const repository = repositoryOf(reference)
      const unreachable = (why: string): never => {
        const refusal = new PullRefusal(
          'Unknown',
          name,
          `failed to do request: Head "${url}": ${why}`,
          `pinging container registry ${apiHost}: Get "https://${apiHost}/v2/": ${why}`,
        )
        throw withFailure(refusal, 'pull', {
          reason: 'unreachable',
          similar: similarImages(options.catalogue, reference),
        })
      }
      const refused = (reason: ImagePullFailure['reason'], resolving: string, why: string): never => {
        const code = reason === 'not-found' ? 'NotFound' : 'Unknown'
        const refusal = new PullRefusal(code, name, resolving, `reading manifest ${version} in ${repository}: ${why}`)
        throw withFailure(refusal, 'pull', { reason, similar: similarImages(options.catalogue, reference) })
      }
      if (!hosts.has(reference.host) && !options.catalogue.hasHost(reference.host)) {
        const bare = reference.host.split(':')[0]!
        if (/^\d+(\.\d+){3}$/.test(bare) || bare === 'localhost') {
          const port = reference.host.split(':')[1] ?? '443'
          unreachable(`dial tcp ${bare === 'localhost' ? '127.0.0.1' : bare}:${port}: connect: connection refused`)
        }
        unreachable(`dial tcp: lookup ${bare} on ${options.nameServer ?? '192.168.64.1'}:53: no such host`)
      }
      const allowed = options.catalogue.permits(repository, auth)
      const image = allowed ? options.catalogue.find(reference) : undefined
      if (image) return image
      if (!allowed || !options.catalogue.hasRepository(repository)) {
        // Some registries report a missing repository to anonymous clients. The others require a login first.
        if (reference.host === 'registry.k8s.io') refused('not-found', `${name}: not found`, 'manifest unknown')
        if (reference.host === 'ghcr.io')
          refused(
            'denied',
            `failed to authorize: failed to fetch anonymous token: unexpected status from GET request to https://ghcr.io/token?scope=repository%3A${encodeURIComponent(reference.path)}%3Apull&service=ghcr.io: 403 Forbidden`,
            'denied',
          )
        if (reference.host === 'quay.io')
          refused(
            'denied',
            `unexpected status from HEAD request to ${url}: 401 UNAUTHORIZED`,
            'unauthorized: access to the requested resource is not authorized',
          )
        refused(
          'no-repository',
          'pull access denied, repository does not exist or may require authorization: server message: insufficient_scope: authorization failed',
          'requested access to the resource is denied',
        )
      }
      return refused('not-found', `${name}: not found`, 'manifest unknown')
    },
  }
}
