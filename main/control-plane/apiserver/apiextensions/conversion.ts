/** Converts custom resources between the versions of a CRD. */
import type { CustomResourceDefinition } from '../../../api/generated/types.ts'
import type { KubeObject } from '../../../api/machinery/object.ts'
import { failure, internalError, StatusError } from '../../../api/machinery/status-error.ts'

export interface Conversion {
  readonly storedApiVersion: string
  /** Returns the object in the requested version. Webhook conversion needs a call to `prepareFromStored` first. */
  fromStored(object: KubeObject, apiVersion: string): KubeObject
  toStored(object: KubeObject): KubeObject
  prepareFromStored?(objects: readonly KubeObject[], apiVersion: string): Promise<void> | undefined
  prepareToStored?(object: KubeObject): Promise<void> | undefined
}

/** ConversionReview of apiextensions.k8s.io/v1 (v1beta1 has the same fields). */
export interface ConversionReview {
  readonly kind: 'ConversionReview'
  readonly apiVersion: string
  readonly request?: {
    readonly uid: string
    readonly desiredAPIVersion: string
    readonly objects: readonly KubeObject[]
  }
  readonly response?: {
    readonly uid?: string
    readonly convertedObjects?: readonly KubeObject[]
    readonly result?: { readonly status?: string; readonly message?: string }
  }
}

/** Calls a CRD's conversion webhook (`spec.conversion.webhook.clientConfig`) and returns its response. */
export type ConversionCaller = (crd: CustomResourceDefinition, review: ConversionReview) => Promise<ConversionReview>

export interface ConversionParts {
  readonly caller: () => ConversionCaller | undefined
  readonly uuid: () => string
}

/** Creates the converter for a CRD's conversion strategy. */
export function conversionOf(crd: CustomResourceDefinition, parts: ConversionParts): Conversion {
  const storage = crd.spec.versions.find((version) => version.storage)!
  const storedApiVersion = `${crd.spec.group}/${storage.name}`
  if (crd.spec.conversion?.strategy === 'Webhook') return new WebhookConversion(crd, storedApiVersion, parts)
  return {
    storedApiVersion,
    fromStored(object, apiVersion) {
      requireListedVersion(crd, object)
      return withApiVersion(object, apiVersion)
    },
    toStored: (object) => withApiVersion(object, storedApiVersion),
  }
}

/** An object that was not migrated before its version left the CRD cannot be converted by either strategy. */
function requireListedVersion({ spec }: CustomResourceDefinition, { apiVersion }: KubeObject): void {
  if (spec.versions.some(({ name }) => apiVersion === `${spec.group}/${name}`)) return
  throw new StatusError(failure(500, '', `request to convert CR from an invalid group/version: ${apiVersion}`))
}

/** The None strategy changes only the object's top-level `apiVersion`. */
function withApiVersion(object: KubeObject, apiVersion: string): KubeObject {
  return object.apiVersion === apiVersion ? object : { ...object, apiVersion }
}

/** The Webhook strategy. Results are cached for the lifetime of the source object. */
class WebhookConversion implements Conversion {
  readonly storedApiVersion: string
  readonly #crd: CustomResourceDefinition
  readonly #parts: ConversionParts
  readonly #converted = new Map<string, WeakMap<KubeObject, KubeObject>>()

  constructor(crd: CustomResourceDefinition, storedApiVersion: string, parts: ConversionParts) {
    this.#crd = crd
    this.storedApiVersion = storedApiVersion
    this.#parts = parts
  }

  fromStored(object: KubeObject, apiVersion: string): KubeObject {
    if (object.apiVersion === apiVersion) return object
    requireListedVersion(this.#crd, object)
    const known = this.#known(apiVersion).get(object)
    if (!known) throw internalError(`${object.kind} ${object.metadata.name} was not converted to ${apiVersion}`)
    return known
  }

  toStored(object: KubeObject): KubeObject {
    return this.fromStored(object, this.storedApiVersion)
  }

  prepareFromStored(objects: readonly KubeObject[], apiVersion: string): Promise<void> | undefined {
    const known = this.#known(apiVersion)
    const wanted = objects.filter((object) => object.apiVersion !== apiVersion && !known.has(object))
    return wanted.length === 0 ? undefined : this.#convert(wanted, apiVersion, known)
  }

  prepareToStored(object: KubeObject): Promise<void> | undefined {
    return this.prepareFromStored([object], this.storedApiVersion)
  }

  #known(apiVersion: string): WeakMap<KubeObject, KubeObject> {
    let known = this.#converted.get(apiVersion)
    if (!known) this.#converted.set(apiVersion, (known = new WeakMap()))
    return known
  }

  async #convert(
    objects: readonly KubeObject[],
    desired: string,
    known: WeakMap<KubeObject, KubeObject>,
  ): Promise<void> {
    for (const object of objects) requireListedVersion(this.#crd, object)
    const first = objects[0]!
    const problem = (text: string): Error =>
      internalError(`conversion webhook for ${first.apiVersion}, Kind=${first.kind} failed: ${text}`)
    const call = this.#parts.caller()
    const uid = this.#parts.uuid()
    const reviewVersions = this.#crd.spec.conversion?.webhook?.conversionReviewVersions ?? []
    const reviewVersion = reviewVersions.find((version) => version === 'v1' || version === 'v1beta1') ?? 'v1'
    if (!call) throw problem('this server does not support conversion webhooks')
    let reply: ConversionReview
    try {
      reply = await call(this.#crd, {
        kind: 'ConversionReview',
        apiVersion: `apiextensions.k8s.io/${reviewVersion}`,
        request: { uid, desiredAPIVersion: desired, objects },
      })
    } catch (error) {
      throw problem(error instanceof Error ? error.message : String(error))
    }
    const converted = convertedOf(reply, uid, reviewVersion, objects, desired, problem)
    for (const [index, object] of objects.entries()) known.set(object, converted[index]!)
  }
}

/**
 * Validates a webhook's response as upstream does: the request UID, object count, version and object identities must
 * match.
 */
function convertedOf(
  review: ConversionReview,
  uid: string,
  reviewVersion: string,
  objects: readonly KubeObject[],
  desired: string,
  problem: (text: string) => Error,
): KubeObject[] {
  const { response } = review
  if (!response) throw problem('response not set')
  if (reviewVersion === 'v1') {
    const found = `${review.apiVersion}, Kind=${review.kind}`
    if (found !== 'apiextensions.k8s.io/v1, Kind=ConversionReview')
      throw problem(`expected webhook response of apiextensions.k8s.io/v1, Kind=ConversionReview, got ${found}`)
    if (response.uid !== uid)
      throw problem(`expected response.uid=${JSON.stringify(uid)}, got ${JSON.stringify(response.uid ?? '')}`)
  }
  if (response.result?.status !== 'Success')
    throw problem(response.result?.message || 'Conversion request failed: no reason given')
  const converted = response.convertedObjects ?? []
  if (converted.length !== objects.length)
    throw problem(`expected ${objects.length} converted objects, got ${converted.length}`)
  return converted.map((object, index) => {
    const original = objects[index]!
    if (object.apiVersion !== desired)
      throw problem(
        `invalid converted object at index ${index}: invalid groupVersion (expected ${desired}, received ${String(object.apiVersion)})`,
      )
    if (object.kind !== original.kind)
      throw problem(
        `invalid converted object at index ${index}: invalid kind (expected ${original.kind}, received ${String(object.kind)})`,
      )
    return withOriginalMetadata(object, original, index, problem)
  })
}

/** Webhooks may change labels and annotations. Names and UIDs must match, and all other metadata is restored. */
function withOriginalMetadata(
  object: KubeObject,
  original: KubeObject,
  index: number,
  problem: (text: string) => Error,
): KubeObject {
  const { metadata } = object
  if (typeof metadata !== 'object' || metadata === null)
    throw problem(
      `invalid converted object at index ${index}: invalid metadata of type ${metadata === null ? '<nil>' : typeof metadata}`,
    )
  for (const field of ['name', 'namespace', 'uid'] as const) {
    if ((metadata[field] ?? '') !== (original.metadata[field] ?? ''))
      throw problem(
        `invalid converted object at index ${index}: must have the same ${field === 'uid' ? 'UID' : field}: ${metadata[field] ?? ''} != ${original.metadata[field] ?? ''}`,
      )
  }
  const { labels: _labels, annotations: _annotations, ...kept } = original.metadata
  return {
    ...object,
    metadata: {
      ...kept,
      ...(metadata.labels ? { labels: metadata.labels } : {}),
      ...(metadata.annotations ? { annotations: metadata.annotations } : {}),
    },
  }
}
