import type { DaemonSet, Deployment } from '../../api/generated/types.ts'
import { addonLabel } from '../../api/machinery/addon-label.ts'
import { parseYamlDocuments } from '../../api/machinery/codec/yaml.ts'
import type { KubeObject } from '../../api/machinery/object.ts'
import type { AddonSpec, CatalogueEntry } from './addon.ts'
import type { ObjectClient } from './object-client.ts'

/** The user has applied a manifest on top, which may have added objects that depend on the add-on's. */
const applied = 'kubectl.kubernetes.io/last-applied-configuration'
/** Deleting these would delete the user's objects or images too. */
const keptKinds = ['CustomResourceDefinition', 'Namespace', 'PersistentVolumeClaim']
const manifests = new Map<string, readonly KubeObject[]>()

export interface AddonSource {
  entry(name: string): CatalogueEntry
  /** The text of a file of `resources/manifests`. */
  sample(file: string): string
  /** Creates the error for a request that cannot work as given. */
  refusal(message: string): Error
}

/** What enabling the add-on creates, in order. */
export function catalogueObjects(source: AddonSource, name: string): KubeObject[] {
  const addon = source.entry(name)
  return addon.manifests
    .flatMap((manifest) => readManifest(source, manifest))
    .map((object) => addon.adjust?.(object) ?? object)
    .map((object) => {
      const labels = { ...object.metadata.labels, [addonLabel]: name }
      return { ...object, metadata: { ...object.metadata, labels } }
    })
}

/** Installs and removes the add-ons of one cluster. Only objects that an add-on created carry its label. */
export class AddonInstaller {
  readonly #client: ObjectClient
  readonly #source: AddonSource
  readonly #spec: AddonSpec

  constructor(client: ObjectClient, source: AddonSource, spec: AddonSpec) {
    this.#client = client
    this.#source = source
    this.#spec = spec
  }

  /** `adjust` changes each object before it is created. */
  async enable(name: string, adjust = (object: KubeObject): KubeObject => object): Promise<void> {
    const source = this.#source
    const status = await this.status(name)
    if (status === 'unavailable') throw source.refusal(source.entry(name).unavailable!(this.#spec)!)
    if (status === 'installed') throw source.refusal(`${name} is already installed, from a manifest or a chart`)
    for (const object of catalogueObjects(source, name)) await this.#client.create(adjust(object))
  }

  async disable(name: string): Promise<void> {
    const source = this.#source
    if ((await this.status(name)) === 'installed')
      throw source.refusal(`${name} was installed from a manifest or a chart; remove it the same way`)
    const found = await Promise.all(catalogueObjects(source, name).map((object) => this.#client.get(object)))
    const own = found.filter(
      (object): object is KubeObject =>
        object?.metadata.labels?.[addonLabel] === name && !keptKinds.includes(object.kind!),
    )
    if (own.length === 0) return
    const reason = await source.entry(name).inUse?.(this.#client)
    if (reason) throw source.refusal(reason)
    for (const object of own.reverse()) await this.#client.delete(object)
    await source.entry(name).cleanUp?.(this.#client)
  }

  async status(name: string): Promise<'unavailable' | 'disabled' | 'installed' | 'starting' | 'enabled'> {
    if (this.#source.entry(name).unavailable?.(this.#spec)) return 'unavailable'
    const objects = catalogueObjects(this.#source, name)
    const wanted = objects.filter(({ kind }) => kind === 'Deployment' || kind === 'DaemonSet')
    const found = (await Promise.all(wanted.map((object) => this.#client.get(object)))).filter((each) => !!each)
    if (found.length < wanted.length) return 'disabled'
    if (!found.some(({ metadata }) => metadata.labels?.[addonLabel] === name && !metadata.annotations?.[applied]))
      return 'installed'
    return found.every(isAvailable) ? 'enabled' : 'starting'
  }
}

function isAvailable(workload: KubeObject): boolean {
  return Boolean((workload as Deployment).status?.availableReplicas ?? (workload as DaemonSet).status?.numberAvailable)
}

function readManifest(source: AddonSource, manifest: CatalogueEntry['manifests'][number]): readonly KubeObject[] {
  const key = 'sample' in manifest ? manifest.sample : manifest.yaml
  if (!manifests.has(key))
    manifests.set(key, parseYamlDocuments('sample' in manifest ? source.sample(key) : key) as KubeObject[])
  return manifests.get(key)!
}
