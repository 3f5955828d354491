/** What belongs to the cluster and its add-ons, and so gets no card. */
import { addonLabel } from '../../api/machinery/addon-label.ts'
import { gatewayGroup, type ApiObject } from '../objects/object.ts'
import { isSystem } from '../objects/workloads.ts'

/** Where add-ons' own instructions and managed clusters install them. */
const addonNamespace =
  /^(?:ingress-nginx|nginx-gateway|nginx-ingress|traefik|cert-manager|kube-flannel|tigera-operator|calico-apiserver|(?:calico|metallb|gateway|envoy-gateway|istio|gmp|gatekeeper)-system|(?:gke-managed|openshift)-.*)$/

interface IngressController {
  /** The `spec.controller` of its IngressClasses. */
  readonly controller: string
  /** The class that it takes by name, unless `classFlag` names another. */
  readonly className: string
  readonly classFlag: string
}

export const ingressNginx: IngressController = {
  controller: 'k8s.io/ingress-nginx',
  className: 'nginx',
  classFlag: '--ingress-class',
}

/** By the name in their pods' labels. */
const ingressControllers = new Map<string, IngressController>([
  ['ingress-nginx', ingressNginx],
  ['nginx-ingress', { controller: 'nginx.org/ingress-controller', className: 'nginx', classFlag: '--ingress-class' }],
  [
    'traefik',
    {
      controller: 'traefik.io/ingress-controller',
      className: 'traefik',
      classFlag: '--providers.kubernetesingress.ingressclass',
    },
  ],
])
const addonNames = [...ingressControllers.keys(), 'nginx-gateway-fabric', 'cert-manager', 'metallb', 'metrics-server']

const appName = ({ metadata }: ApiObject): string => metadata.labels?.['app.kubernetes.io/name'] ?? ''

export const ingressControllerOf = (pod: ApiObject): IngressController | undefined =>
  (pod.metadata.labels?.['app.kubernetes.io/component'] ?? 'controller') === 'controller'
    ? ingressControllers.get(appName(pod))
    : undefined

/** The name of the Gateway for which a controller has made this object. */
export const gatewayOf = ({ metadata: { labels } }: ApiObject): string | undefined =>
  labels?.[`${gatewayGroup}/gateway-name`] ?? labels?.['gateway.envoyproxy.io/owning-gateway-name']

export const isInfrastructure = (object: ApiObject): boolean =>
  isSystem(object) ||
  object.metadata.labels?.[addonLabel] !== undefined ||
  addonNamespace.test(object.metadata.namespace ?? '') ||
  addonNames.includes(appName(object)) ||
  gatewayOf(object) !== undefined
