import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import type { AddonName, AddonState } from '../../../preload/contract/addons.ts'
import type { CatalogueEntry } from '../../addons/shared/addon.ts'
import { AddonInstaller, catalogueObjects, type AddonSource } from '../../addons/shared/installer.ts'
import type { ObjectClient } from '../../addons/shared/object-client.ts'
import { catalogue } from '../../addons/table.ts'
import type { KubeObject } from '../../api/machinery/object.ts'
import type { ClusterSpec } from '../../cluster/spec/spec.ts'
import { LabUsageError } from '../errors/usage-error.ts'

const names = [...catalogue.keys()]

export function addonName(text: string): AddonName {
  catalogueEntry(text)
  return text
}

export function catalogueEntry(name: AddonName): CatalogueEntry {
  const entry = catalogue.get(name)
  if (entry) return entry
  throw new LabUsageError(`unknown add-on ${JSON.stringify(name)}; the add-ons are ${names.join(', ')}`)
}

const sourceIn = (product: string): AddonSource => ({
  entry: catalogueEntry,
  sample: (file) => readFileSync(join(product, 'resources', 'manifests', file), 'utf8'),
  refusal: (message) => new LabUsageError(message),
})

/** What enabling the add-on creates, in order. */
export function addonObjects(name: AddonName, product: string): KubeObject[] {
  return catalogueObjects(sourceIn(product), name)
}

/** The add-ons of one lab, as the window and `orrery addon` show them. */
export class Addons extends AddonInstaller {
  readonly #spec: ClusterSpec

  constructor(client: ObjectClient, product: string, spec: ClusterSpec) {
    super(client, sourceIn(product), spec)
    this.#spec = spec
  }

  list(): Promise<AddonState[]> {
    return Promise.all(
      names.map(async (name) => {
        const addon = catalogueEntry(name)
        const summary = addon.unavailable?.(this.#spec) ?? addon.summary
        return { name, title: addon.title, summary, status: await this.status(name) }
      }),
    )
  }
}
