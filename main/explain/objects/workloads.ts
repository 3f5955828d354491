import { isSystemNamespace } from '../../api/machinery/system-namespace.ts'
import type { ApiObject } from './object.ts'

export { isSystemNamespace }

/** Whether an object is in a system namespace, has the label of Kubernetes' addon manager, or is the `kubernetes` Service. */
export function isSystem({ kind, metadata }: ApiObject): boolean {
  if (kind === 'Service' && metadata.namespace === 'default') return metadata.name === 'kubernetes'
  return isSystemNamespace(metadata.namespace ?? '') || !!metadata.labels?.['addonmanager.kubernetes.io/mode']
}

/** Groups pods by node ('' for unscheduled), user pods first. Unchanged arrays are reused to avoid re-rendering. */
export function groupPods(
  pods: readonly ApiObject[],
  previous?: ReadonlyMap<string, readonly ApiObject[]>,
): ReadonlyMap<string, readonly ApiObject[]> {
  const groups = new Map<string, ApiObject[]>()
  for (const pod of [...pods.filter((each) => !isSystem(each)), ...pods.filter(isSystem)]) {
    const node = (pod.spec as { nodeName?: string } | undefined)?.nodeName ?? ''
    const list = groups.get(node)
    if (list) list.push(pod)
    else groups.set(node, [pod])
  }
  return new Map(
    [...groups].map(([node, list]) => {
      const old = previous?.get(node)
      return [node, old?.length === list.length && old.every((pod, index) => pod === list[index]) ? old : list]
    }),
  )
}

interface Selector {
  readonly matchLabels?: Record<string, string>
  readonly matchExpressions?: readonly { key: string; operator: string; values?: readonly string[] }[]
}

/** Whether a workload's or Service's selector matches a pod. */
export function selects(owner: ApiObject, pod: ApiObject): boolean {
  const { selector } = (owner.spec ?? {}) as { selector?: Record<string, string> }
  if (!selector || owner.metadata.namespace !== pod.metadata.namespace) return false
  const { matchLabels = {}, matchExpressions = [] }: Selector =
    owner.kind === 'Service' ? { matchLabels: selector } : selector
  const labels = pod.metadata.labels ?? {}
  return (
    Object.entries(matchLabels).every(([key, value]) => labels[key] === value) &&
    matchExpressions.every(({ key, operator, values }) => {
      const found = key in labels && (!values?.length || values.includes(labels[key]!))
      return found === (operator === 'In' || operator === 'Exists')
    })
  )
}

/** A workload's ready count (`2/3`), or a Service's first port. */
export function summaryOf(object: ApiObject): string {
  const spec = (object.spec ?? {}) as { replicas?: number; completions?: number; ports?: { port: number }[] }
  const status = (object.status ?? {}) as Record<string, number | undefined>
  if (object.kind === 'Service') return spec.ports?.[0] ? `:${spec.ports[0].port}` : ''
  const current = status.readyReplicas ?? status.numberReady ?? status.succeeded ?? 0
  return `${current}/${spec.replicas ?? status.desiredNumberScheduled ?? spec.completions ?? 1}`
}
