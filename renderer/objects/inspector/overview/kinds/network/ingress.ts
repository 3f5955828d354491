import type { Ingress, IngressBackend } from '../../../../../../main/api/generated/types.ts'
import { facts, table } from '../../../../parts/section.ts'
import { inline, link, words, type Value } from '../../../../parts/value.ts'
import { resolveReference } from '../../../../../../main/explain/objects/relations/uses.ts'
import { defineOverview } from '../../overview.ts'
import { addressesOf } from '../../sections/endpoints.ts'

export const overview = defineOverview<Ingress>('Ingress.networking.k8s.io', (ingress) => {
  const {
    spec,
    status,
    metadata: { namespace },
  } = ingress
  const backendValue = ({ service, resource }: IngressBackend = {}): Value =>
    service
      ? link('Service', service.name, namespace, `${service.name}:${service.port?.name ?? service.port?.number}`)
      : resource && { type: 'link', reference: resolveReference(resource, resource.kind, namespace) }
  const paths = (spec?.rules ?? []).flatMap(({ host, http }) =>
    (http?.paths ?? [undefined]).map((path) => ({ host, ...path })),
  )
  return [
    facts('', ingress, {
      Class: ['spec.ingressClassName', link('IngressClass.networking.k8s.io', spec?.ingressClassName) ?? words('None')],
      Address: ['status.loadBalancer', addressesOf(status?.loadBalancer) ?? words('None')],
      Ports: ['', spec?.tls?.length ? '80, 443' : '80'],
      'Default backend': ['spec.defaultBackend', backendValue(spec?.defaultBackend)],
    }),
    table(
      'Rules',
      paths,
      {
        Host: ['host', ({ host }) => host ?? '*'],
        Path: ['http.paths.pathType', ({ path, pathType }) => inline(path, words(pathType))],
        Backend: ['http.paths.backend', ({ backend }) => backendValue(backend) ?? words('Default')],
      },
      { field: 'spec.rules' },
    ),
    table(
      'TLS',
      spec?.tls,
      { Hosts: 'hosts', Secret: ['secretName', ({ secretName }) => link('Secret', secretName, namespace)] },
      { field: 'spec.tls' },
    ),
  ]
})
