import type { OmittedRoute } from '../../../preload/contract/topics/routing.ts'
import type { Ingress } from '../../api/generated/types.ts'
import { objectKeyOf, type OwnDecision } from '../../api/machinery/component-record.ts'
import { proseList } from '../../api/machinery/prose-list.ts'
import { code, prose } from '../../text/marked-text.ts'

export const classAnnotation = 'kubernetes.io/ingress.class'

export function servesIngress(ingress: Ingress, proxy: string): OwnDecision {
  const routes = (ingress.spec?.rules ?? []).flatMap(({ host = '', http }) =>
    (http?.paths ?? []).flatMap(({ path = '/', backend }) =>
      backend.service ? prose`${code(host + path)} to Service ${code(backend.service.name)}` : [],
    ),
  )
  return {
    type: 'acts',
    object: objectKeyOf('Ingress', ingress),
    saw: prose`Ingress ${code(ingress.metadata.name)} belongs to this controller’s class`,
    action: prose`loads the rules into ${proxy}${routes.length > 0 ? prose` (${proseList(routes, 2)})` : ''}`,
    label: 'its rules are loaded',
  }
}

export function omittedIngress({ metadata, spec }: Ingress, reason: string, field?: string): OmittedRoute {
  const source = { kind: 'Ingress', namespace: metadata.namespace!, name: metadata.name, ...(field && { field }) }
  return { source, hosts: spec?.rules?.map(({ host = '' }) => host) ?? [''], reason }
}

/** For an Ingress that its class does not give to this controller. */
export function foreignIngress(ingress: Ingress): OmittedRoute {
  const isNamed = ingress.spec?.ingressClassName !== undefined
  const other = 'its class is not one that this controller serves'
  if (!isNamed && ingress.metadata.annotations?.[classAnnotation] !== undefined)
    return omittedIngress(ingress, other, `metadata.annotations["${classAnnotation}"]`)
  return omittedIngress(ingress, isNamed ? other : 'it has no ingressClassName', 'spec.ingressClassName')
}

export function ignoresIngress(ingress: Ingress): OwnDecision {
  const object = objectKeyOf('Ingress', ingress)
  const name = ingress.spec?.ingressClassName
  return {
    type: 'waits',
    object,
    saw: prose`Ingress ${code(ingress.metadata.name)} ${name ? prose`has the class ${code(name)}, which this controller does not serve` : 'does not name its class (`ingressClassName`)'}`,
    action: 'ignores the Ingress',
    awaits: [object, `IngressClass//${name ?? '*'}`],
  }
}
