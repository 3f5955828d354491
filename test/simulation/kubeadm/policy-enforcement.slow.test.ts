/** NetworkPolicies have an effect only with a network plugin that enforces them, and the diagnosis knows that. */
import { expect, test } from 'vitest'
import { labSnapshot } from '../../../main/cluster/lab-snapshot.ts'
import { bareSpec } from '../../../main/cluster/spec/spec.ts'
import { CallForecast } from '../../../main/explain/diagnosis/forecast.ts'
import { adminShell, apply, sample } from '../support/admin-shell.ts'
import { calico } from '../support/calico.ts'
import { bootedLab, type SimulatedLab } from '../support/simulated-lab.ts'

let lab: SimulatedLab
const { ok } = adminShell(() => lab)
const flannel = apply(sample('kube-flannel.yaml'))
const isolatedServer = `${apply('{ apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: { name: deny }, spec: { podSelector: {} } }')}
  for pod in web client; do kubectl run $pod --image=nginx; kubectl wait --for=condition=Ready pod/$pod --timeout=2m; done`

/** Tells whether a call to the isolated pod is dropped, and whether the diagnosis forecasts that. */
async function outcome(): Promise<{ isDropped: boolean; isForecast: boolean }> {
  const address = await ok('sleep 15; kubectl get pod web -o jsonpath={.status.podIP}')
  const exit = await ok(`kubectl exec client -- sh -c 'curl -so /dev/null -m 2 ${address}; echo $?'`)
  expect(['0', '28']).toContain(exit)
  const snapshot = labSnapshot(lab.cluster)
  const forecast = new CallForecast(snapshot).dropOfEveryClient(snapshot.get('Pod', 'web', 'default')!, 80, 'TCP')
  return { isDropped: exit === '28', isForecast: forecast !== undefined }
}
const enforced = { isDropped: true, isForecast: true }
const ignored = { isDropped: false, isForecast: false }

test('flannel ignores policies, and Calico enforces the same ones', async () => {
  lab = await bootedLab({ spec: bareSpec('test', 1, 0) })
  await ok(`kubeadm init --pod-network-cidr 10.244.0.0/16; mkdir -p ~/.kube; cp /etc/kubernetes/admin.conf ~/.kube/config
    kubectl taint nodes --all node-role.kubernetes.io/control-plane-\n${flannel}sleep 40`)
  await ok(isolatedServer)
  expect(await outcome()).toEqual(ignored)
  await ok(calico)
  expect(await outcome()).toEqual(enforced)
})

test('the built-in network enforces policies, until flannel replaces it', async () => {
  lab = await bootedLab()
  await ok(isolatedServer)
  expect(await outcome()).toEqual(enforced)
  await ok(`${flannel}kubectl -n kube-flannel rollout status ds/kube-flannel-ds --timeout=2m`)
  expect(await outcome()).toEqual(ignored)
  await ok('for node in $(kubectl get nodes -o name); do ssh ${node#node/} rm /etc/cni/net.d/10-flannel.conflist; done')
  expect(await outcome()).toEqual(enforced)
})
