import type { CatalogueEntry } from '../shared/addon.ts'
import manifest from './manifest.yaml?raw'
import password from './password.yaml?raw'
import { privateRegistry } from './private-registry.ts'

export const registryEntry: CatalogueEntry = {
  title: 'Image registry',
  summary: 'Stores the images that you push to localhost:5000, for every node to pull.',
  manifests: [{ yaml: manifest }],
}

export const privateRegistryEntry: CatalogueEntry = {
  title: 'Private image registry',
  summary: 'A registry at localhost:5001 for the user "orrery" with the password "orrery-password".',
  manifests: [{ yaml: manifest }, { yaml: password }],
  adjust: privateRegistry,
}
