import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { parseSpec } from '../../../main/cluster/spec/spec.ts'
import { withWorker } from '../../../main/lab/specs/workers.ts'
import { adminShell } from '../support/admin-shell.ts'
import { bootedLab, type SimulatedLab } from '../support/simulated-lab.ts'
import { app, preStop, probe } from '../support/traffic-lab.ts'
import { UnflushedBacking } from '../support/unflushed-backing.ts'

let lab: SimulatedLab
const { ok, eventually } = adminShell(() => lab)
const values = (query: string, path: string) => ok(`kubectl get ${query} -o 'jsonpath={.items[*]${path}}'`)
const unique = (text: string) => [...new Set(text.split(' '))].sort()
const kinds = 'ns,nodes,cm,secrets,sa,svc,deploy,ds,pdb,roles,rolebindings,clusterroles,clusterrolebindings -A'

/** The steps of kubernetes.io's upgrade guide. */
async function upgrade(node: string, release: string) {
  await ok(
    `sed -i -E 's/v1\\.[0-9]+/v${release}/' /etc/apt/sources.list.d/kubernetes.list
    apt-mark unhold kubeadm kubelet kubectl; apt-get update; apt-get install -y kubeadm
    kubeadm upgrade ${node === 'controlplane' ? 'apply -y $(kubeadm version -o short)' : 'node'}`,
    node,
  )
  await ok(`kubectl drain ${node} --ignore-daemonsets --delete-emptydir-data`)
  await ok('apt-get install -y kubelet kubectl; apt-mark hold kubeadm kubelet kubectl; systemctl restart kubelet', node)
  await ok(`kubectl uncordon ${node}; kubectl -n kube-system rollout status deploy/coredns`)
}

test('an HA lab goes from 1.35 to 1.37 under traffic, across a restart, and loses nothing', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'orrery-upgrade-'))
  onTestFinished(async () => {
    await lab.cluster.stop()
    rmSync(folder, { recursive: true })
  })
  const options = { freeze: false, backingOf: (name: string) => new UnflushedBacking(join(folder, name)) }
  const spec = parseSpec({ controlPlanes: 3, nodes: 0, kubernetesVersion: '1.35' }, 'test', 1)
  const upgradeUnderTraffic = async (nodes: [node: string, release: string][]) => {
    const { load } = lab.cluster
    const { id } = await lab.settle(
      load.start({ target: { kind: 'Service', namespace: 'default', name: 'web' }, rate: 2 }),
    )
    for (const [node, release] of nodes) await upgrade(node, release)
    await lab.settle(load.stop(id))
    await lab.cluster.kernel.runFor(5_100)
    const { summary } = load.results({ id })[0]!
    expect(summary.failures).toEqual([])
    expect(summary.ok).toBeGreaterThan(100)
  }
  const [first, ...others] = spec.machines.map(({ name }) => name)

  lab = await bootedLab({ ...options, spec })
  // Like the application, CoreDNS needs a budget and time for its endpoint to be removed.
  await ok(`kubectl taint nodes --all node-role.kubernetes.io/control-plane-
    kubectl -n kube-system create pdb dns --selector k8s-app=kube-dns --min-available 1
    kubectl -n kube-system patch deploy coredns -p 'spec: {template: {spec: {containers: [{name: coredns, ${preStop}}]}}}'
    kubectl -n kube-system rollout status deploy/coredns
    ${app('web', 2, `image: nginx, ${probe}, ${preStop}`)}
    kubectl create pdb web --selector app=web --min-available 1; kubectl create secret generic kept --from-literal a=b`)
  // A start that has a node to join replaces the bootstrap token.
  await ok('kubectl -n kube-system delete secrets --field-selector type=bootstrap.kubernetes.io/token')
  const objects = unique(await values(kinds, '.metadata.uid'))
  await upgradeUnderTraffic([...[first!, ...others].map((node): [string, string] => [node, '1.36']), [first!, '1.37']])

  await lab.cluster.stop()
  lab = await bootedLab({ ...options, spec: withWorker(spec), epoch: lab.cluster.kernel.now() + 1_000 })
  await ok('sleep 30; kubectl rollout status deploy/web')
  // The new worker matches the oldest API server, and the add-ons wait for the last control-plane node.
  expect(await values('nodes', '..kubeletVersion')).toBe(`v1.37.0${' v1.36.3'.repeat(3)}`)
  expect(await values('ds -n kube-system', '..image')).toContain('kube-proxy:v1.36.3')
  expect(await ok('cat /etc/apt/sources.list.d/kubernetes.list', 'worker-1')).toContain('/v1.36/')
  await upgradeUnderTraffic([...others, 'worker-1'].map((node) => [node, '1.37']))

  await eventually('kubectl -n kube-system rollout status ds/kube-proxy')
  expect(unique(await values('nodes', '..kubeletVersion'))).toEqual(['v1.37.0'])
  expect(
    unique(await values('pods -n kube-system', '.spec..image')).filter((image) => /kube-|etcd|dns/.test(image)),
  ).toEqual(
    [
      'coredns/coredns:v1.14.6',
      'etcd:3.7.0-0',
      ...['apiserver', 'controller-manager', 'proxy', 'scheduler'].map((name) => `kube-${name}:v1.37.0`),
    ].map((image) => `registry.k8s.io/${image}`),
  )
  expect(await ok('kubectl -n kube-system get cm kube-proxy -o yaml')).toContain('mode: iptables')
  expect(unique(await values(kinds, '.metadata.uid'))).toEqual(expect.arrayContaining(objects))
  expect(lab.cluster.kernel.notes.list().entries).toEqual([])
})
