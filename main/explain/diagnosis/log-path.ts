import type { ApiObject } from '../objects/object.ts'
import type { LogSource } from './diagnosis.ts'

/** Replicas that exit in the same way share one log. */
export function logKey({ metadata }: ApiObject, container: string, exitCode: number): string {
  const owner = metadata.ownerReferences?.find(({ controller, kind }) => controller && kind !== 'Node')
  return `${metadata.namespace}/${owner ? `${owner.kind}/${owner.name}` : metadata.name}/${container}/${exitCode}`
}

export function logPath({ namespace, pod, container, previous }: LogSource, lines = 5): string {
  const query = new URLSearchParams({
    container,
    previous: String(previous),
    tailLines: String(lines),
    limitBytes: String(lines * 400),
  })
  return `/api/v1/namespaces/${encodeURIComponent(namespace)}/pods/${encodeURIComponent(pod)}/log?${query.toString()}`
}
