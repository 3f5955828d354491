import type { Addon } from '../shared/addon.ts'
import { privateRegistryEntry, registryEntry } from './catalogue.ts'

/** Image registries for the nodes. The program is the `registry` image, in `main/programs/servers/registry`. */
export const registry: Addon = {
  catalogue: { registry: registryEntry, 'private-registry': privateRegistryEntry },
}
