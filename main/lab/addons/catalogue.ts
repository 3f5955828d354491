import type { AddonName } from '../../../preload/contract/addons.ts'
import type { Deployment, Ingress, PersistentVolume, Service } from '../../api/generated/types.ts'
import type { KubeObject } from '../../api/machinery/object.ts'
import type { ClusterSpec } from '../../cluster/spec/spec.ts'
import { pathOf, type ObjectClient } from './object-client.ts'
import { privateRegistry } from '../../addons/registry/private-registry.ts'

export interface Addon {
  readonly title: string
  readonly summary: string
  /** Manifests under `resources`, in order. */
  readonly files: readonly string[]
  /** Changes an object of a sample manifest. */
  adjust?(object: KubeObject): KubeObject
  /** Why a lab cannot have it. */
  unavailable?(spec: ClusterSpec): string | undefined
  /** Why it cannot be disabled now. */
  inUse?(client: ObjectClient): Promise<string | undefined>
  /** Removes what its controller wrote into the user's objects. */
  cleanUp?(client: ObjectClient): Promise<void>
}

const noAddress = { status: { loadBalancer: { ingress: null } } }

export const addons: Readonly<Record<AddonName, Addon>> = {
  ingress: {
    title: 'Ingress',
    summary: 'Runs ingress-nginx as the default class, on ports 80 and 443 of its node.',
    files: ['manifests/ingress-nginx.yaml'],
    adjust: adjustIngress,
    async cleanUp(client) {
      for (const ingress of await client.list<Ingress>('networking.k8s.io/v1', 'Ingress'))
        if (ingress.status?.loadBalancer?.ingress && (ingress.spec?.ingressClassName ?? 'nginx') === 'nginx')
          await client.patch(`${pathOf(ingress)}/status`, noAddress)
    },
  },
  'gateway-api': {
    title: 'Gateway API',
    summary: 'Adds Gateway and HTTPRoute, with a controller for the GatewayClass "orrery".',
    files: ['manifests/gateway-api.yaml', 'addons/gateway-class.yaml'],
  },
  'load-balancer': {
    title: 'LoadBalancer addresses',
    summary: 'MetalLB gives LoadBalancer Services an external IP that nodes and pods reach.',
    files: ['addons/load-balancer.yaml'],
    unavailable: ({ cloud }) => (cloud ? "This lab's cloud provides load balancers." : undefined),
    async cleanUp(client) {
      const annotation = 'metallb.io/ip-allocated-from-pool'
      for (const service of await client.list<Service>('v1', 'Service'))
        if (service.metadata.annotations?.[annotation])
          await client.patch(`${pathOf(service)}/status`, {
            ...noAddress,
            metadata: { annotations: { [annotation]: null } },
          })
    },
  },
  'volume-snapshots': {
    title: 'Volume snapshots',
    summary: 'Adds VolumeSnapshot, its controller, and a CSI driver with the StorageClass "disk".',
    files: ['manifests/volume-snapshots.yaml', 'manifests/csi-disk.yaml'],
    async inUse(client) {
      const volumes = await client.list<PersistentVolume>('v1', 'PersistentVolume')
      const own = volumes.filter(({ spec }) => spec?.csi?.driver === 'disk.csi.orrery')
      const snapshots = await client.list('snapshot.storage.k8s.io/v1', 'VolumeSnapshot')
      if (own.length + snapshots.length === 0) return undefined
      return 'volumes or snapshots still need its driver; first delete all snapshots and claims of class "disk"'
    },
  },
  registry: {
    title: 'Image registry',
    summary: 'Stores the images that you push to localhost:5000, for every node to pull.',
    files: ['addons/registry.yaml'],
  },
  'private-registry': {
    title: 'Private image registry',
    summary: 'A registry at localhost:5001 for the user "orrery" with the password "orrery-password".',
    files: ['addons/registry.yaml', 'addons/registry-password.yaml'],
    adjust: privateRegistry,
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
