import type { ApiObject } from '../../../../main/explain/objects/object.ts'

interface Port {
  readonly port?: number
  readonly containerPort?: number
  readonly protocol?: string
}

interface Spec {
  readonly selector?: object
  readonly ports?: readonly Port[]
  readonly containers?: readonly { readonly ports?: readonly Port[] }[]
  readonly template?: { readonly spec?: Spec }
}

/** The declared TCP ports, or undefined if kubectl cannot forward to the object. */
export function forwardablePorts(object: ApiObject): number[] | undefined {
  const spec = object.spec as Spec | undefined
  if (!['v1', 'apps/v1', 'batch/v1'].includes(object.apiVersion) || !spec) return undefined
  const containers = (spec.template?.spec ?? spec).containers
  const ports = containers?.flatMap((container) => container.ports ?? []) ?? (spec.selector && spec.ports)
  const tcp = ports?.filter(({ protocol = 'TCP' }) => protocol === 'TCP')
  return tcp && [...new Set(tcp.flatMap(({ port, containerPort }) => port ?? containerPort ?? []))]
}
