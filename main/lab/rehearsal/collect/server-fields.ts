import { cloneJson, isObject, type JsonObject } from '../../../api/machinery/json-value.ts'
import type { Unstructured } from '../../../api/machinery/object.ts'

const serverAnnotations =
  /^(kubectl\.kubernetes\.io\/last-applied-configuration$|(deployment|pv|volume|volume\.beta)\.kubernetes\.io\/|deprecated\.daemonset\.)/

/** Returns an object as a user would write it: without status, identity, and what the cluster allocated for it. */
export function withoutServerFields(object: Unstructured): Unstructured {
  const { metadata, ...copy } = cloneJson(object)
  const { name, namespace, labels } = metadata
  const annotations = Object.entries(metadata.annotations ?? {}).filter(([key]) => !serverAnnotations.test(key))
  remove(copy, 'status')
  if (isObject(copy['spec'])) cleanSpec(object, copy['spec'])
  if (object.kind === 'ServiceAccount') remove(copy, 'secrets')
  if (object.kind === 'ClusterRole' && copy['aggregationRule']) remove(copy, 'rules')
  return {
    ...copy,
    metadata: {
      name,
      ...(namespace && { namespace }),
      ...(labels && { labels }),
      ...(annotations.length > 0 && { annotations: Object.fromEntries(annotations) }),
    },
  }
}

/** Whether the volume controller bound a claim or volume, which otherwise named its counterpart itself. */
function isBoundByController({ metadata }: Unstructured): boolean {
  return metadata.annotations?.['pv.kubernetes.io/bound-by-controller'] !== undefined
}

function cleanSpec(object: Unstructured, spec: JsonObject): void {
  if (object.kind === 'Service') {
    if (spec['clusterIP'] !== 'None') remove(spec, 'clusterIP')
    remove(spec, 'clusterIPs', 'ipFamilies', 'healthCheckNodePort')
    for (const port of (spec['ports'] ?? []) as JsonObject[]) remove(port, 'nodePort')
  } else if (object.kind === 'PersistentVolumeClaim' && isBoundByController(object)) remove(spec, 'volumeName')
  else if (object.kind === 'PersistentVolume') {
    if (isBoundByController(object)) remove(spec, 'claimRef')
    else remove(spec['claimRef'], 'uid', 'resourceVersion')
  } else if (object.kind === 'Namespace') remove(spec, 'finalizers')
  for (const claim of (spec['volumeClaimTemplates'] ?? []) as JsonObject[]) remove(claim, 'status')
}

function remove(object: unknown, ...fields: string[]): void {
  if (isObject(object)) for (const field of fields) delete object[field]
}
