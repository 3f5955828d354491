import type { ApiClient, Informer } from '../../../api/client/contract.ts'
import type { InformerSet } from '../../../api/client/informer.ts'
import type { KubeObject } from '../../../api/machinery/object.ts'
import { isForbidden, isNotFound } from '../../../api/machinery/status-error.ts'
import { customKind, type OptionalKind } from './kinds.ts'

interface GroupList {
  readonly groups: readonly { readonly name: string; readonly versions: readonly { readonly version: string }[] }[]
}

interface ResourceList {
  readonly resources: readonly { readonly name: string; readonly kind: string; readonly namespaced: boolean }[]
}

const keyOf = ({ group, kind }: OptionalKind): string => `${kind}.${group}`

/** Watches kinds whose CRDs may be installed, upgraded or removed while the controller runs. */
export class OptionalKinds {
  readonly #client: ApiClient
  readonly #informers: InformerSet
  readonly #wanted: readonly OptionalKind[]
  readonly #changed: () => void
  readonly #watched = new Map<string, Informer<KubeObject>>()

  constructor(client: ApiClient, informers: InformerSet, wanted: readonly OptionalKind[], changed: () => void) {
    this.#client = client
    this.#informers = informers
    this.#wanted = wanted
    this.#changed = changed
  }

  get synced(): boolean {
    return [...this.#watched.values()].every(({ synced }) => synced)
  }

  informers<T extends KubeObject>(kinds: readonly OptionalKind[]): Informer<T>[] {
    return kinds.flatMap((kind) => (this.#watched.get(keyOf(kind)) as Informer<T> | undefined) ?? [])
  }

  /** Uses discovery, because a controller's role need not let it read CRDs. */
  async discover(): Promise<void> {
    const served = await this.#served()
    for (const key of this.#wanted.map(keyOf)) {
      const kind = served.get(key)
      const current = this.#watched.get(key)
      if (current?.kind.version === kind?.version) continue
      if (current) {
        this.#informers.drop(current.kind)
        this.#watched.delete(key)
        this.#changed()
      }
      if (!kind || !(await this.#mayList(kind))) continue
      const informer = this.#informers.of(kind)
      informer.onChange({ added: this.#changed, updated: this.#changed, deleted: this.#changed })
      informer.start()
      this.#watched.set(key, informer)
    }
  }

  async #served(): Promise<Map<string, Informer<KubeObject>['kind']>> {
    const served = new Map<string, Informer<KubeObject>['kind']>()
    const { groups } = await this.#get<GroupList>('/apis')
    for (const { name: group, versions } of groups) {
      if (!this.#wanted.some((each) => each.group === group)) continue
      // Discovery lists the preferred version first.
      for (const { version } of versions) {
        const { resources } = await this.#get<ResourceList>(`/apis/${group}/${version}`)
        for (const { name, kind, namespaced } of resources) {
          const key = keyOf({ group, kind })
          if (name.includes('/') || served.has(key)) continue
          served.set(key, customKind(kind, name, { group, version, namespaced }))
        }
      }
    }
    return served
  }

  async #mayList(kind: Informer<KubeObject>['kind']): Promise<boolean> {
    try {
      await this.#client.list(kind, { limit: 1 })
      return true
    } catch (error) {
      if (isForbidden(error) || isNotFound(error)) return false
      throw error
    }
  }

  async #get<T>(path: string): Promise<T> {
    const { status, body } = await this.#client.raw('GET', path)
    if (status !== 200) throw new Error(`GET ${path} returned status ${status}`)
    return (body instanceof Uint8Array ? JSON.parse(new TextDecoder().decode(body)) : body) as T
  }
}
