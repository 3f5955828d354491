import type { Ingress, IngressServiceBackend, Pod, Service } from '../../../api/generated/types.ts'
import type { ApiObject } from '../object.ts'
import { backendsOf as allBackendsOf } from './routes.ts'
import { isAction } from '../../../api/machinery/ingress-action.ts'

export interface Dependency {
  readonly kind: 'ConfigMap' | 'Secret' | 'PersistentVolumeClaim'
  readonly name: string
  /** The pod can start without it. */
  readonly optional: boolean
}

/** The ConfigMaps, Secrets and claims that a pod names, apart from the service account volume that every pod gets. */
export function dependenciesOf({ metadata, spec }: Pod): Dependency[] {
  const found = new Map<string, Dependency>()
  const add = (kind: Dependency['kind'], to?: { name?: string | undefined; optional?: boolean | undefined }): void => {
    if (!to?.name || found.get(`${kind}/${to.name}`)?.optional === false) return
    found.set(`${kind}/${to.name}`, { kind, name: to.name, optional: to.optional ?? false })
  }
  for (const volume of spec?.volumes ?? []) {
    if (volume.name.startsWith('kube-api-access-')) continue
    add('ConfigMap', volume.configMap)
    add('Secret', { name: volume.secret?.secretName, optional: volume.secret?.optional })
    add('PersistentVolumeClaim', { name: volume.persistentVolumeClaim?.claimName })
    if (volume.ephemeral) add('PersistentVolumeClaim', { name: `${metadata.name}-${volume.name}` })
    for (const source of volume.projected?.sources ?? []) {
      add('ConfigMap', source.configMap)
      add('Secret', source.secret)
    }
  }
  for (const container of [...(spec?.initContainers ?? []), ...(spec?.containers ?? [])]) {
    for (const source of container.envFrom ?? []) {
      add('ConfigMap', source.configMapRef)
      add('Secret', source.secretRef)
    }
    for (const { valueFrom } of container.env ?? []) {
      add('ConfigMap', valueFrom?.configMapKeyRef)
      add('Secret', valueFrom?.secretKeyRef)
    }
  }
  for (const { name } of spec?.imagePullSecrets ?? []) add('Secret', { name, optional: true })
  return [...found.values()]
}

export function backendsOf({ spec }: Ingress): IngressServiceBackend[] {
  const paths = (spec?.rules ?? []).flatMap((rule) => rule.http?.paths ?? [])
  return [spec?.defaultBackend, ...paths.map(({ backend }) => backend)]
    .flatMap((backend) => backend?.service ?? [])
    .filter((service) => !isAction(service))
}

export function servesBackend({ spec }: Service, { port }: IngressServiceBackend): boolean {
  if (spec?.type === 'ExternalName') return true
  return (spec?.ports ?? []).some((each) => (port?.name ? each.name === port.name : each.port === port?.number))
}

/** The spec of an HTTPRoute. */
export interface RouteSpec {
  readonly hostnames?: readonly string[]
  readonly rules?: readonly {
    readonly backendRefs?: readonly { group?: string; kind?: string; namespace?: string; name: string; port?: number }[]
  }[]
}

/** The Services that an HTTPRoute routes to. */
export function routeBackendsOf(route: ApiObject): { name: string; namespace: string; port?: number }[] {
  return allBackendsOf(route, '', true).flatMap(({ service: name, namespace, port }) =>
    name ? { name, namespace, port: Number(port) || undefined } : [],
  )
}
