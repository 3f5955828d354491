import type { KubeObject } from '../../api/machinery/object.ts'
import type { NodeGroup } from '../shared/addon.ts'
import { clusterRoleFor, rule } from '../shared/rbac.ts'

const systemNamespace = 'kube-system'
const autoscaler = 'cluster-autoscaler'

/**
 * The cluster autoscaler as the providers' examples install it: a Deployment on the control plane with its own
 * ServiceAccount.
 */
export function autoscalerObjects(groups: readonly NodeGroup[]): KubeObject[] {
  const labels = { app: autoscaler }
  const read = ['get', 'list', 'watch']
  return [
    { apiVersion: 'v1', kind: 'ServiceAccount', metadata: { name: autoscaler, namespace: systemNamespace, labels } },
    ...clusterRoleFor(
      autoscaler,
      [
        rule(['', 'events.k8s.io'], ['events'], ['create', 'patch', 'update']),
        rule([''], ['pods/eviction'], ['create']),
        rule([''], ['pods/status'], ['update', 'patch']),
        rule([''], ['nodes'], [...read, 'update', 'patch', 'delete']),
        rule(
          [''],
          ['pods', 'namespaces', 'services', 'replicationcontrollers', 'persistentvolumeclaims', 'persistentvolumes'],
          read,
        ),
        rule(['apps'], ['daemonsets', 'replicasets', 'statefulsets'], read),
        rule(['batch'], ['jobs', 'cronjobs'], read),
        rule(['policy'], ['poddisruptionbudgets'], read),
        rule(['storage.k8s.io'], ['storageclasses', 'csinodes', 'csidrivers', 'csistoragecapacities'], read),
        rule(['coordination.k8s.io'], ['leases'], ['create', 'get', 'list', 'update', 'watch']),
        rule([''], ['configmaps'], ['create', 'get', 'update', 'list', 'watch']),
      ],
      { kind: 'ServiceAccount', name: autoscaler, namespace: systemNamespace },
    ),
    {
      apiVersion: 'apps/v1',
      kind: 'Deployment',
      metadata: { name: autoscaler, namespace: systemNamespace, labels },
      spec: {
        replicas: 1,
        selector: { matchLabels: labels },
        template: {
          metadata: { labels },
          spec: {
            priorityClassName: 'system-cluster-critical',
            serviceAccountName: autoscaler,
            hostNetwork: true,
            nodeSelector: { 'node-role.kubernetes.io/control-plane': '' },
            tolerations: [{ key: 'node-role.kubernetes.io/control-plane', effect: 'NoSchedule' }],
            containers: [
              {
                name: autoscaler,
                image: `registry.k8s.io/autoscaling/${autoscaler}:v1.36.0`,
                imagePullPolicy: 'IfNotPresent',
                command: [
                  '/cluster-autoscaler',
                  '--cloud-provider=orrery',
                  ...groups.map(({ name, min, max }) => `--nodes=${min}:${max}:${name}`),
                  '--scale-down-delay-after-add=10m',
                  '--scale-down-unneeded-time=10m',
                  '--v=4',
                ],
                resources: { requests: { cpu: '100m', memory: '100Mi' } },
                livenessProbe: {
                  httpGet: { path: '/health-check', port: 8085 },
                  initialDelaySeconds: 30,
                  periodSeconds: 30,
                },
              },
            ],
          },
        },
      },
    } as KubeObject,
  ]
}
