import type { Service, ServicePort } from '../../../generated/types.ts'

/** Whether the Service is reachable from outside the cluster network. */
function isExternallyAccessible(service: Service): boolean {
  const { type, externalIPs } = service.spec ?? {}
  return type === 'LoadBalancer' || type === 'NodePort' || (type === 'ClusterIP' && (externalIPs?.length ?? 0) > 0)
}

export function defaultService(service: Service): void {
  const spec = (service.spec ??= {})
  service.status ??= {}
  service.status.loadBalancer ??= {}
  spec.sessionAffinity ||= 'None'
  if (spec.sessionAffinity === 'None') delete spec.sessionAffinityConfig
  else if (spec.sessionAffinity === 'ClientIP' && spec.sessionAffinityConfig?.clientIP?.timeoutSeconds == null)
    spec.sessionAffinityConfig = { clientIP: { timeoutSeconds: 10800 } }
  spec.type ||= 'ClusterIP'
  for (const port of spec.ports ?? []) {
    port.protocol ||= 'TCP'
    if (port.targetPort === undefined || port.targetPort === null || port.targetPort === 0 || port.targetPort === '')
      port.targetPort = port.port
  }
  if (isExternallyAccessible(service)) spec.externalTrafficPolicy ||= 'Cluster'
  if (spec.type !== 'ExternalName') spec.internalTrafficPolicy ??= 'Cluster'
  if (spec.type === 'LoadBalancer') {
    spec.allocateLoadBalancerNodePorts ??= true
    for (const ingress of service.status.loadBalancer.ingress ?? []) if (ingress.ip) ingress.ipMode ??= 'VIP'
  }
}

function needsClusterIP(service: Service): boolean {
  const type = service.spec?.type
  return type === 'ClusterIP' || type === 'NodePort' || type === 'LoadBalancer'
}

/** Whether every port of the Service gets a node port. */
export function needsNodePort(service: Service): boolean {
  const spec = service.spec
  return spec?.type === 'NodePort' || (spec?.type === 'LoadBalancer' && spec.allocateLoadBalancerNodePorts !== false)
}

function mayHaveNodePorts(service: Service): boolean {
  return service.spec?.type === 'NodePort' || service.spec?.type === 'LoadBalancer'
}

/** Whether the Service needs a healthCheckNodePort, which load balancers probe for local endpoints. */
export function needsHealthCheckPort(service: Service): boolean {
  return service.spec?.type === 'LoadBalancer' && service.spec.externalTrafficPolicy === 'Local'
}

/**
 * On update, keeps allocated values that the request omits, so that a manifest without IPs or node ports can be
 * reapplied.
 */
export function patchAllocatedValues(service: Service, old: Service): void {
  const spec = service.spec ?? {}
  const was = old.spec ?? {}
  if (needsClusterIP(old) && needsClusterIP(service)) {
    if (!spec.clusterIP && was.clusterIP) spec.clusterIP = was.clusterIP
    if (!spec.clusterIPs?.length && was.clusterIPs?.length) spec.clusterIPs = [...was.clusterIPs]
  }
  if (needsNodePort(old) && needsNodePort(service)) {
    const usedOf = (ports: readonly ServicePort[] = []): Set<number> =>
      new Set(ports.flatMap(({ nodePort }) => nodePort || []))
    const usedNow = usedOf(spec.ports)
    const kept = new Set([...usedOf(was.ports)].filter((port) => usedNow.has(port)))
    const before = new Map((was.ports ?? []).map(({ name = '', nodePort }) => [name, nodePort]))
    for (const port of spec.ports ?? []) {
      const nodePort = before.get(port.name ?? '')
      if (!port.nodePort && nodePort && !kept.has(nodePort)) port.nodePort = nodePort
    }
  }
  if (needsHealthCheckPort(old) && needsHealthCheckPort(service)) spec.healthCheckNodePort ||= was.healthCheckNodePort
}

/** Keeps `clusterIP` and `clusterIPs` in sync when a client sets or changes only `clusterIP`. */
export function normalizeClusterIps(service: Service, old: Service | undefined): void {
  const spec = service.spec ?? {}
  if (!old) {
    if (spec.clusterIP && !spec.clusterIPs?.length) spec.clusterIPs = [spec.clusterIP]
    return
  }
  const was = old.spec ?? {}
  if (spec.clusterIP === was.clusterIP || !sameList(spec.clusterIPs, was.clusterIPs)) return
  if (spec.clusterIP) spec.clusterIPs = [spec.clusterIP]
  else delete spec.clusterIPs
}

const sameList = (a: unknown, b: unknown): boolean => JSON.stringify(a) === JSON.stringify(b)

/** When the type changes, drops the fields that apply only to the old type, unless the client changed them. */
export function dropTypeDependentFields(service: Service, old: Service): void {
  const spec = service.spec ?? {}
  const was = old.spec ?? {}
  if (needsClusterIP(old) && !needsClusterIP(service)) {
    if (spec.clusterIP === was.clusterIP && sameList(spec.clusterIPs, was.clusterIPs)) {
      delete spec.clusterIP
      delete spec.clusterIPs
    }
    if (sameList(spec.ipFamilies, was.ipFamilies)) delete spec.ipFamilies
    if (spec.ipFamilyPolicy === was.ipFamilyPolicy) delete spec.ipFamilyPolicy
  }
  // A LoadBalancer that disables allocateLoadBalancerNodePorts keeps its node ports until they are removed explicitly.
  if (mayHaveNodePorts(old) && !mayHaveNodePorts(service)) {
    const before = new Set((was.ports ?? []).map((port) => port.nodePort))
    if ((spec.ports ?? []).every(({ nodePort }) => !nodePort || before.has(nodePort)))
      for (const port of spec.ports ?? []) delete port.nodePort
  }
  if (
    needsHealthCheckPort(old) &&
    !needsHealthCheckPort(service) &&
    spec.healthCheckNodePort === was.healthCheckNodePort
  )
    delete spec.healthCheckNodePort
  if (was.type === 'LoadBalancer' && spec.type !== 'LoadBalancer') {
    if (spec.allocateLoadBalancerNodePorts === was.allocateLoadBalancerNodePorts)
      delete spec.allocateLoadBalancerNodePorts
    if (spec.loadBalancerClass === was.loadBalancerClass) delete spec.loadBalancerClass
  }
  if (
    isExternallyAccessible(old) &&
    !isExternallyAccessible(service) &&
    spec.externalTrafficPolicy === was.externalTrafficPolicy
  )
    delete spec.externalTrafficPolicy
  if (spec.type !== 'LoadBalancer') service.status = { ...service.status, loadBalancer: {} }
}
