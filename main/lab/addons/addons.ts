import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import type { AddonName, AddonState, AddonStatus } from '../../../preload/contract/addons.ts'
import type { CatalogueEntry } from '../../addons/shared/addon.ts'
import { catalogue } from '../../addons/table.ts'
import type { DaemonSet, Deployment } from '../../api/generated/types.ts'
import { parseYamlDocuments } from '../../api/machinery/codec/yaml.ts'
import type { KubeObject } from '../../api/machinery/object.ts'
import type { ClusterSpec } from '../../cluster/spec/spec.ts'
import { LabUsageError } from '../errors/usage-error.ts'
import type { ObjectClient } from './object-client.ts'

const ownerLabel = 'orrery.example/addon'
/** The user has applied a manifest on top, which may have added objects that depend on the add-on's. */
const applied = 'kubectl.kubernetes.io/last-applied-configuration'
/** Deleting these would delete the user's objects or images too. */
const keptKinds = ['CustomResourceDefinition', 'Namespace', 'PersistentVolumeClaim']
const names = [...catalogue.keys()]
const manifests = new Map<string, readonly KubeObject[]>()

export function addonName(text: string): AddonName {
  catalogueEntry(text)
  return text
}

export function catalogueEntry(name: AddonName): CatalogueEntry {
  const entry = catalogue.get(name)
  if (entry) return entry
  throw new LabUsageError(`unknown add-on ${JSON.stringify(name)}; the add-ons are ${names.join(', ')}`)
}

/** What enabling the add-on creates, in order. */
export function addonObjects(name: AddonName, product: string): KubeObject[] {
  const addon = catalogueEntry(name)
  return addon.manifests
    .flatMap((manifest) => readManifest(manifest, product))
    .map((object) => addon.adjust?.(object) ?? object)
    .map((object) => {
      const labels = { ...object.metadata.labels, [ownerLabel]: name }
      return { ...object, metadata: { ...object.metadata, labels } }
    })
}

/** Installs and removes the add-ons of one cluster. Only objects that an add-on created carry its label. */
export class Addons {
  readonly #client: ObjectClient
  readonly #product: string
  readonly #spec: ClusterSpec

  constructor(client: ObjectClient, product: string, spec: ClusterSpec) {
    this.#client = client
    this.#product = product
    this.#spec = spec
  }

  list(): Promise<AddonState[]> {
    return Promise.all(
      names.map(async (name) => {
        const addon = catalogueEntry(name)
        const summary = addon.unavailable?.(this.#spec) ?? addon.summary
        return { name, title: addon.title, summary, status: await this.#status(name) }
      }),
    )
  }

  async enable(name: AddonName): Promise<void> {
    const status = await this.#status(name)
    if (status === 'unavailable') throw new LabUsageError(catalogueEntry(name).unavailable!(this.#spec))
    if (status === 'installed') throw new LabUsageError(`${name} is already installed, from a manifest or a chart`)
    for (const object of this.#objects(name)) await this.#client.create(object)
  }

  async disable(name: AddonName): Promise<void> {
    if ((await this.#status(name)) === 'installed')
      throw new LabUsageError(`${name} was installed from a manifest or a chart; remove it the same way`)
    const found = await Promise.all(this.#objects(name).map((object) => this.#client.get(object)))
    const own = found.filter(
      (object): object is KubeObject =>
        object?.metadata.labels?.[ownerLabel] === name && !keptKinds.includes(object.kind!),
    )
    if (own.length === 0) return
    const reason = await catalogueEntry(name).inUse?.(this.#client)
    if (reason) throw new LabUsageError(reason)
    for (const object of own.reverse()) await this.#client.delete(object)
    await catalogueEntry(name).cleanUp?.(this.#client)
  }

  async #status(name: AddonName): Promise<AddonStatus> {
    if (catalogueEntry(name).unavailable?.(this.#spec)) return 'unavailable'
    const wanted = this.#objects(name).filter(({ kind }) => kind === 'Deployment' || kind === 'DaemonSet')
    const found = (await Promise.all(wanted.map((object) => this.#client.get(object)))).filter((each) => !!each)
    if (found.length < wanted.length) return 'disabled'
    if (!found.some(({ metadata }) => metadata.labels?.[ownerLabel] === name && !metadata.annotations?.[applied]))
      return 'installed'
    return found.every(isAvailable) ? 'enabled' : 'starting'
  }

  #objects(name: AddonName): KubeObject[] {
    return addonObjects(name, this.#product)
  }
}

function isAvailable(workload: KubeObject): boolean {
  return Boolean((workload as Deployment).status?.availableReplicas ?? (workload as DaemonSet).status?.numberAvailable)
}

function readManifest(manifest: CatalogueEntry['manifests'][number], product: string): readonly KubeObject[] {
  const source = 'sample' in manifest ? join(product, 'resources', 'manifests', manifest.sample) : manifest.yaml
  if (!manifests.has(source)) {
    const text = 'sample' in manifest ? readFileSync(source, 'utf8') : source
    manifests.set(source, parseYamlDocuments(text) as KubeObject[])
  }
  return manifests.get(source)!
}
