import type { CatalogueEntry } from '../shared/addon.ts'
import gatewayClass from './gateway-class.yaml?raw'

export const gatewayApiEntry: CatalogueEntry = {
  title: 'Gateway API',
  summary: 'Adds Gateway and HTTPRoute, with a controller for the GatewayClass "orrery".',
  manifests: [{ sample: 'gateway-api.yaml' }, { yaml: gatewayClass }],
}
