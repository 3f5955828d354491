/** The pods that proxy an Ingress's or a Gateway's requests, as far as classes and labels tell. */
import { isPodTerminal } from '../../api/machinery/pod.ts'
import { present } from '../diagnosis/present.ts'
import type { Snapshot, Stored } from '../diagnosis/snapshot.ts'
import { fieldAt } from '../objects/field-path.ts'
import { gatewayOf, ingressControllerOf, ingressNginx } from './system.ts'
import { workloadsOf } from './workloads.ts'

type Pod = Stored<'Pod'>

export const ingressClassOf = ({ metadata, spec }: Stored<'Ingress'>): string | undefined =>
  spec?.ingressClassName || metadata.annotations?.['kubernetes.io/ingress.class'] || undefined

/** The flags and their values, each as a word. Traefik's flags ignore case. */
const wordsOf = ({ spec }: Pod): string[] =>
  (spec?.containers ?? [])
    .flatMap(({ command = [], args = [] }) => [...command, ...args])
    .flatMap((word) => {
      const [, flag, value] = /^--?([^=]+)(?:=(.*))?$/s.exec(word) ?? []
      return flag ? [`--${flag.toLowerCase()}`, ...present(value)] : word
    })

/** Any controller may take an Ingress that has no class. */
function serves(pod: Pod, ingress: Stored<'Ingress'>, snapshot: Snapshot): boolean {
  const own = ingressControllerOf(pod)
  const name = ingressClassOf(ingress)
  if (!own || name === undefined) return own !== undefined
  const words = wordsOf(pod)
  const valueOf = (flag: string): string | undefined => words.find((_, index) => words[index - 1] === flag)
  const ingressClass = ingress.spec?.ingressClassName ? snapshot.get('IngressClass', name) : undefined
  const controller = fieldAt(ingressClass, ['spec', 'controller'])
  // With this provider, Traefik stands in for ingress-nginx.
  const isStandIn = words.some((word) => word.startsWith('--providers.kubernetesingressnginx'))
  if (isStandIn && (name === ingressNginx.className || controller === ingressNginx.controller)) return true
  const goesByName = !ingressClass || words.includes('--ingress-class-by-name')
  if (goesByName && name === (valueOf(own.classFlag) ?? own.className)) return true
  return controller === (valueOf('--controller-class') ?? own.controller)
}

/** Empty for a cloud's load balancer, and for a controller that is not known or does not run. */
export function proxiesOf(entryId: string, snapshot: Snapshot): Pod[] {
  const [namespace, kind, name = ''] = entryId.split('/')
  const podsWhere = (matches: (pod: Pod) => boolean): Pod[] =>
    workloadsOf(snapshot).systemPods.filter((pod) => matches(pod) && !isPodTerminal(pod))
  if (kind === 'Ingress') {
    const ingress = snapshot.get('Ingress', name, namespace)
    return ingress ? podsWhere((pod) => serves(pod, ingress, snapshot)) : []
  }
  const own = kind === 'Gateway' ? podsWhere((pod) => gatewayOf(pod) === name) : []
  const near = own.filter(({ metadata }) => metadata.namespace === namespace)
  return near.length > 0 ? near : own
}
