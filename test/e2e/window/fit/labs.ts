/** A lab to judge. Its lines are typed in the terminal. */
export interface FitLab {
  readonly flags: readonly string[]
  /** Leaves the cluster busy by itself. */
  readonly setup: readonly string[]
  /** One line for which as many components as possible work. */
  readonly work: string
  /** A Deployment with a Service of the same name. */
  readonly workload: { readonly namespace: string; readonly name: string }
  /** What the inspector opens. The first one stands in the panel beside each view. */
  readonly objects: readonly (readonly [resource: string, name: string])[]
}

const shop: FitLab = {
  flags: ['--spec', 'example'],
  setup: [
    'kubectl wait -n visitors cronjob/rush --for=create --timeout=600s',
    'kubectl rollout status -n shop deployment/storefront',
    'kubectl create job -n visitors rush-now --from=cronjob/rush',
  ],
  work: 'kubectl rollout restart -n shop deployment/storefront',
  workload: { namespace: 'shop', name: 'storefront' },
  objects: [
    ['pods', 'storefront'],
    ['deployments.apps', 'storefront'],
    ['services', 'storefront'],
    ['namespaces', 'shop'],
    ['nodes', 'worker-1'],
  ],
}

const release = 'monitoring-kube-prometheus-stack'
const [production, staging] = ['observability-production', 'observability-staging']
const deploy = (name: string, namespace: string, replicas: number, type = 'ClusterIP'): string =>
  `kubectl create deployment -n ${namespace} ${name} --image=nginx --replicas=${replicas}; ` +
  `kubectl expose deployment -n ${namespace} ${name} --port=80 --type=${type}`
const labels = { app: 'alertmanager' }
const statefulSet = {
  apiVersion: 'apps/v1',
  kind: 'StatefulSet',
  metadata: { name: `${release}-alertmanager`, namespace: production },
  spec: {
    replicas: 2,
    selector: { matchLabels: labels },
    template: {
      metadata: { labels },
      spec: {
        containers: [{ name: 'alertmanager', image: 'nginx', volumeMounts: [{ name: 'storage', mountPath: '/data' }] }],
      },
    },
    volumeClaimTemplates: [
      {
        metadata: { name: 'storage' },
        spec: { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } },
      },
    ],
  },
}
const calls = ['operator', 'grafana', 'missing'].map((name) => `wget -qO- -T2 ${release}-${name}`).join('; ')

/** Names that differ only at their ends, one name in two namespaces, and a pod that fails. */
const helm: FitLab = {
  flags: ['--spec', 'standard', '--cloud'],
  setup: [
    `kubectl create namespace ${production}; kubectl create namespace ${staging}`,
    deploy(`${release}-operator`, production, 2),
    deploy(`${release}-grafana`, production, 2, 'LoadBalancer'),
    deploy(`${release}-grafana`, staging, 1),
    `echo '${JSON.stringify(statefulSet)}' | kubectl apply -f -`,
    `kubectl run -n ${production} ${release}-admission-patch --image=nginx:no-such-tag`,
    `kubectl run -n ${production} ${release}-blackbox-exporter --image=busybox -- sh -c 'while sleep 5; do ${calls}; done'`,
    `helm create chart; helm install ${release}-node-exporter ./chart`,
    'kubectl apply -f dra-gpu.yaml',
  ],
  work: deploy(`${release}-kube-state-metrics`, production, 3, 'LoadBalancer'),
  workload: { namespace: production, name: `${release}-operator` },
  objects: [
    ['pods', `${release}-admission-patch`],
    ['pods', `${release}-alertmanager-0`],
    ['deployments.apps', `${release}-operator`],
    ['statefulsets.apps', `${release}-alertmanager`],
    ['services', `${release}-grafana`],
    ['namespaces', production],
    ['nodes', 'worker-1'],
  ],
}

export const fitLabs: Readonly<Record<string, FitLab>> = { shop, helm }
