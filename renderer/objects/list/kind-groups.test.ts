import { expect, test } from 'vitest'
import type { Resource } from '../../shared/api/discovery.ts'
import { groupKinds } from './kind-groups.ts'

const resources = [
  'Lease leases coordination.k8s.io',
  'Service services serving.knative.dev',
  'ClusterRole clusterroles rbac.authorization.k8s.io',
  'Role roles rbac.authorization.k8s.io',
  'HTTPRoute httproutes gateway.networking.k8s.io',
  'Node nodes',
  'Secret secrets',
  'Service services',
  'PodTemplate podtemplates',
  'PersistentVolumeClaim persistentvolumeclaims',
  'Deployment deployments apps',
  'Pod pods',
].map((line): Resource => {
  const [kind = '', plural = '', group = ''] = line.split(' ')
  return {
    kind,
    plural,
    group,
    version: 'v1',
    singular: '',
    namespaced: true,
    verbs: [],
    shortNames: [],
    subresources: [],
  }
})
const listed = (filter?: string): string[] =>
  groupKinds(resources, filter).map(({ name, resources }) => `${name}: ${resources.map(({ kind }) => kind).join(' ')}`)

test('groups kinds by purpose, then custom resources, then the rest', () => {
  expect(listed()).toEqual([
    'Workloads: Pod Deployment',
    'Network: Service HTTPRoute',
    'Configuration: Secret',
    'Storage: PersistentVolumeClaim',
    'Access: Role ClusterRole',
    'Cluster: Node',
    'serving.knative.dev: Service',
    'coordination.k8s.io: Lease',
    'core: PodTemplate',
  ])
})

test('finds kinds by their name, API group or heading', () => {
  expect(listed('service')).toEqual(['Network: Service', 'serving.knative.dev: Service'])
  expect(listed('rbac')).toEqual(['Access: Role ClusterRole'])
  expect(listed(' Workloads')).toEqual(['Workloads: Pod Deployment'])
})
