import { expect, test } from 'vitest'
import { formatYaml } from '../../../main/api/machinery/codec/yaml-format.ts'
import { applicationOf } from '../../../main/explain/application/build.ts'
import { draftComments } from '../../../main/explain/application/policies-comments.ts'
import { draftPolicies } from '../../../main/explain/application/policies.ts'
import { labSnapshot } from '../../../main/cluster/lab-snapshot.ts'
import { ingress, server, service, workload } from '../../support/application/manifests.ts'
import { adminShell, apply } from '../support/admin-shell.ts'
import { bootedLab } from '../support/simulated-lab.ts'

const yamlOf = (objects: readonly object[]): string => objects.map((each) => formatYaml(each)).join('---\n')

/** As on OpenShift, the DNS Service translates port 53 to 5353. */
const moveDns = `k() { kubectl -n kube-system "$@"; }
  k get configmap coredns -o yaml | sed 's/\\.:53 /.:5353 /' | k replace -f -
  k get deployment coredns -o yaml | sed 's/containerPort: 53$/containerPort: 5353/' | k replace -f -
  k patch service kube-dns --type=json -p '[{"op":"add","path":"/spec/ports/0/targetPort","value":"dns"},{"op":"add","path":"/spec/ports/1/targetPort","value":"dns-tcp"}]'
  k rollout status deployment coredns`

test('a draft with its comments keeps DNS on port 5353, the host network and a load balancer working', async () => {
  const lab = await bootedLab({ workers: 2, freeze: false })
  const { ok, fails } = adminShell(() => lab)
  const shop = ingress('shop', { '/': 'web' })
  const annotations = { 'kubernetes.io/ingress.class': 'alb\n---\nkind: Secret' }
  const manifests = [
    ...server('web', 80, {
      env: { AGENT_URL: 'http://agent:9100', API_URL: 'http://api' },
      pod: { nodeName: 'worker-1' },
    }),
    ...server('api', 80, { pod: { nodeName: 'worker-1' } }),
    workload('agent', {
      env: { API_URL: 'http://api' },
      container: { ports: [{ name: 'http', containerPort: 80 }] },
      pod: { hostNetwork: true, dnsPolicy: 'ClusterFirstWithHostNet', nodeName: 'worker-2' },
    }),
    service('agent', 9100, { ports: [{ port: 9100, targetPort: 'http' }] }),
    { ...shop, metadata: { ...shop.metadata, annotations } },
  ]
  await ok(`${moveDns}\n${apply(yamlOf(manifests))}sleep 30`)

  const snapshot = labSnapshot(lab.cluster)
  const draft = draftPolicies(applicationOf(snapshot), snapshot, ['default'])
  const applied = await ok(`${apply(draftComments(draft) + yamlOf(draft.policies))}sleep 3`)
  expect(applied.match(/^\S+/gm)).toEqual(
    ['api', 'web', 'dns', 'default-deny'].map((name) => `networkpolicy.networking.k8s.io/calls-${name}`),
  )
  expect(applicationOf(labSnapshot(lab.cluster)).calls.filter(({ stop }) => stop)).toEqual([])

  const call = (from: string, to: string): string => `kubectl exec deploy/${from} -- curl -sf -m 2 -o /dev/null ${to}`
  await ok([call('web', 'api'), call('web', 'agent:9100'), call('agent', 'api')].join('\n'))
  // Like a load balancer, another node is no pod.
  await ok(`curl -sf -m 2 -o /dev/null $(kubectl get pod -l app=web -o jsonpath='{.items[0].status.podIP}')`)
  await fails(call('api', 'web'))
  await fails(call('api', 'agent:9100'))
})
