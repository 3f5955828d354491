import type { ApiObject } from '../../../main/explain/objects/object.ts'

/** Empty if the node is in no zone. */
export const zoneOf = (node: ApiObject | undefined): string =>
  node?.metadata.labels?.['topology.kubernetes.io/zone'] ?? ''
