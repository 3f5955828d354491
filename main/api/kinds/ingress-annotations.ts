/** The warnings and notes for an Ingress's annotations. The API server knows its controller only by the class name. */
import type { Note } from '../../kernel/not-simulated.ts'
import type { Ingress } from '../generated/types.ts'
import { annotationNotes, annotationPrefix, unknownAnnotationWarnings } from './ingress-nginx-support.ts'
import { traefikAnnotationNotes } from './routing-extensions.ts'

const owners = new Map([
  [annotationPrefix, 'ingress-nginx'],
  ['traefik.ingress.kubernetes.io', 'Traefik'],
  ['nginx.org', "F5's NGINX Ingress Controller"],
  ['nginx.com', "F5's NGINX Ingress Controller"],
  ['haproxy.org', 'HAProxy'],
  ['konghq.com', 'Kong'],
  ['projectcontour.io', 'Contour'],
  ['alb.ingress.kubernetes.io', 'the AWS Load Balancer Controller'],
  ['appgw.ingress.kubernetes.io', 'Azure Application Gateway'],
])

function controllerOf({ metadata, spec }: Ingress): 'ingress-nginx' | 'Traefik' | undefined {
  const name = spec?.ingressClassName ?? metadata.annotations?.['kubernetes.io/ingress.class'] ?? ''
  if (name.includes('nginx') === name.includes('traefik')) return undefined
  return name.includes('nginx') ? 'ingress-nginx' : 'Traefik'
}

export function ingressAnnotationWarnings(ingress: Ingress): string[] {
  const { annotations = {} } = ingress.metadata
  const controller = controllerOf(ingress)
  const foreign = Object.keys(annotations).flatMap((key) => {
    const prefix = key.split('/')[0]!
    const owner = controller === 'Traefik' && prefix === 'ingress.kubernetes.io' ? 'Traefik v1' : owners.get(prefix)
    if (!controller || !owner || owner === controller) return []
    return `orrery: the annotation ${key} is for ${owner}, and ${controller} ignores it`
  })
  return controller === 'Traefik' ? foreign : [...foreign, ...unknownAnnotationWarnings(annotations)]
}

export function ingressAnnotationNotes(ingress: Ingress, old: Ingress | undefined): Note[] {
  const controller = controllerOf(ingress)
  return [
    ...(controller === 'Traefik' ? [] : annotationNotes(ingress.metadata.annotations)),
    ...(controller === 'ingress-nginx'
      ? []
      : traefikAnnotationNotes('router', ingress, old && controllerOf(old) === controller ? old : undefined)),
  ]
}
