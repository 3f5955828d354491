import { expect, test } from 'vitest'
import { componentVersions } from './version-skew.ts'

/** Each entry is `component node version`. Returns those with a skew. */
function skews(...entries) {
  const parts = entries.map((entry) => entry.split(' '))
  const nodes = parts
    .filter(([component]) => component === 'kubelet')
    .map(([, name, kubeletVersion]) => ({ metadata: { name }, status: { nodeInfo: { kubeletVersion } } }))
  const pods = parts
    .filter(([component]) => component !== 'kubelet')
    .map(([component, nodeName, version]) => ({
      metadata: {
        namespace: 'kube-system',
        labels: component === 'kube-proxy' ? { 'k8s-app': component } : { component, tier: 'control-plane' },
      },
      spec: { nodeName, containers: [{ image: `registry:5000/${component}:${version}` }] },
    }))
  return componentVersions(nodes, pods).flatMap(({ component, node, skew }) =>
    skew ? `${component} ${node} ${skew}` : [],
  )
}

test('a cluster at one version has no skew', () => {
  expect(skews('kube-apiserver a v1.36.2', 'etcd a 3.6.8-0', 'kubelet b v1.36.2', 'kube-proxy b v1.36.2')).toEqual([])
})

test('during an HA upgrade, a worker may not pass the oldest API server', () => {
  expect(
    skews(
      ...['kube-apiserver a v1.37.0', 'kube-scheduler a v1.37.0', 'kubelet a v1.37.0', 'kube-proxy a v1.37.0'],
      ...['kube-apiserver b v1.36.2', 'kubelet c v1.37.0', 'kubelet d v1.36.3'],
    ),
  ).toEqual(['kube-apiserver b behind', 'kubelet c unsupported', 'kubelet d behind', 'kube-proxy a unsupported'])
})

test('a kubelet may lag by three minor versions, and a controller manager by one', () => {
  expect(
    skews('kube-apiserver a v1.37.0', 'cloud-controller-manager a v1.35.6', 'kubelet b v1.34.0', 'kubelet c v1.33.0'),
  ).toEqual(['cloud-controller-manager a unsupported', 'kubelet b behind', 'kubelet c unsupported'])
})

test('nothing is judged without an API server pod, as in a managed cluster', () => {
  expect(skews('kubelet a v1.30.2-eks-1552ad0', 'kubelet b v1.37.0', 'kube-proxy a latest')).toEqual([])
})
