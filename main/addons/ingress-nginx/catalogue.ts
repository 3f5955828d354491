import type { Deployment, Ingress } from '../../api/generated/types.ts'
import type { KubeObject } from '../../api/machinery/object.ts'
import type { CatalogueEntry } from '../shared/addon.ts'

export const ingressEntry: CatalogueEntry = {
  title: 'Ingress',
  summary: 'Runs ingress-nginx as the default class, on ports 80 and 443 of its node.',
  manifests: [{ sample: 'ingress-nginx.yaml' }],
  adjust: adjustIngress,
  async cleanUp(client) {
    for (const ingress of await client.list<Ingress>('networking.k8s.io/v1', 'Ingress'))
      if (ingress.status?.loadBalancer?.ingress && (ingress.spec?.ingressClassName ?? 'nginx') === 'nginx')
        await client.patchStatus(ingress, { status: { loadBalancer: { ingress: null } } })
  },
}

/** Tutorials expect what minikube's add-on does. The published selector lets that manifest be applied on top. */
function adjustIngress(object: KubeObject): KubeObject {
  if (object.kind === 'IngressClass') {
    const annotations = { 'ingressclass.kubernetes.io/is-default-class': 'true' }
    return { ...object, metadata: { ...object.metadata, annotations } }
  }
  if (object.kind !== 'Deployment') return object
  const { selector, template } = (object as Deployment).spec!
  const labels = {
    ...selector.matchLabels,
    'app.kubernetes.io/instance': 'ingress-nginx',
    'app.kubernetes.io/component': 'controller',
  }
  const containers = template.spec!.containers.map((container) => ({
    ...container,
    args: [...container.args!, '--watch-ingress-without-class=true'],
    ports: container.ports!.map((port) => ({ ...port, hostPort: port.containerPort })),
  }))
  const adjusted: Deployment = {
    ...object,
    spec: {
      selector: { matchLabels: labels },
      // On a single node, the old pod holds the host ports.
      strategy: { rollingUpdate: { maxUnavailable: 1 } },
      template: { metadata: { labels }, spec: { ...template.spec, containers } },
    },
  }
  return adjusted
}
