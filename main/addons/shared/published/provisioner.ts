import type { ApiClient, Informer, Informers } from '../../../api/client/contract.ts'
import type { Kind } from '../../../api/kinds/kind.ts'
import { canonicalJson } from '../../../api/machinery/hash.ts'
import { isObject } from '../../../api/machinery/json-value.ts'
import { keyOf, type KubeObject } from '../../../api/machinery/object.ts'
import { isNotFound } from '../../../api/machinery/status-error.ts'

export interface ProvisionerOptions {
  /** In order of creation. */
  readonly kinds: readonly Kind[]
  /** Selects the objects that this controller owns. */
  readonly labelSelector: string
  readonly namespace?: string
  /** If set, objects are written by server-side apply. Otherwise they are created and updated. */
  readonly fieldManager?: string
  /** Whether it undoes a change or deletion at once, and not only when the wanted object changes. */
  readonly revertsChanges: boolean
}

/** Whether `actual` has every value that `wanted` has. It may have more, such as defaults. */
function includes(actual: unknown, wanted: unknown): boolean {
  if (Array.isArray(wanted))
    return (
      Array.isArray(actual) && actual.length === wanted.length && wanted.every((each, at) => includes(actual[at], each))
    )
  if (!isObject(wanted)) return wanted === undefined || actual === wanted
  return Object.entries(wanted).every(([name, each]) => includes(isObject(actual) ? actual[name] : undefined, each))
}

/** Keeps the objects that run a controller's proxies, and deletes those of Gateways that are gone. */
export class Provisioner {
  readonly informers: readonly Informer<KubeObject>[]
  readonly #client: ApiClient
  readonly #options: ProvisionerOptions
  #written = new Map<string, string>()

  constructor(client: ApiClient, informers: Informers, options: ProvisionerOptions) {
    const { kinds, labelSelector, namespace } = options
    this.informers = kinds.map((kind) => informers.of(kind, { labelSelector, namespace }))
    this.#client = client
    this.#options = options
  }

  get<T extends KubeObject>(kind: Kind<T>, namespace: string, name: string): T | undefined {
    return this.informers.find((each) => each.kind.kind === kind.kind)?.get(namespace, name) as T | undefined
  }

  /** One failed write does not hold up the others. Rejects with the first error. */
  async sync(objects: readonly KubeObject[]): Promise<void> {
    const written = new Map<string, string>()
    const errors: unknown[] = []
    for (const informer of this.informers) {
      const { kind } = informer
      const wanted = new Map(objects.filter((each) => each.kind === kind.kind).map((each) => [keyOf(each), each]))
      for (const { metadata } of informer.list().filter((each) => !wanted.has(keyOf(each))))
        await this.#client.delete(kind, metadata.name, metadata.namespace).catch((error: unknown) => {
          if (!isNotFound(error)) errors.push(error)
        })
      for (const [key, object] of wanted) {
        const id = `${kind.kind} ${key}`
        const text = canonicalJson(object)
        const existing = informer.get(object.metadata.namespace, object.metadata.name)
        const isKept =
          !this.#options.revertsChanges || includes(existing, { ...object, kind: undefined, apiVersion: undefined })
        try {
          if (!isKept || this.#written.get(id) !== text) await this.#write(kind, object, existing)
          written.set(id, text)
        } catch (error) {
          errors.push(error)
        }
      }
    }
    this.#written = written
    if (errors.length > 0) throw errors[0]
  }

  #write(kind: Kind, object: KubeObject, existing: KubeObject | undefined): Promise<KubeObject> {
    const { fieldManager } = this.#options
    const { name, namespace, annotations } = object.metadata
    if (fieldManager) return this.#client.patch(kind, name, namespace, 'apply', object, { fieldManager, force: true })
    if (!existing) return this.#client.create(kind, object)
    const metadata = {
      ...existing.metadata,
      ...object.metadata,
      annotations: { ...existing.metadata.annotations, ...annotations },
    }
    return this.#client.update(kind, { ...existing, ...object, metadata })
  }
}
