import type { ApiObject } from '../../../main/explain/objects/object.ts'

const changesWithHeartbeat = new Set(['resourceVersion', 'managedFields', 'lastHeartbeatTime'])
const textOf = (node: ApiObject): string =>
  JSON.stringify(node, (key, value: unknown) => (changesWithHeartbeat.has(key) ? undefined : value))

/** Whether a kubelet has only reported the same status of its Node again. */
export const isHeartbeat = (before: ApiObject | undefined, after: ApiObject): boolean =>
  after.kind === 'Node' && after.apiVersion === 'v1' && before !== undefined && textOf(before) === textOf(after)
