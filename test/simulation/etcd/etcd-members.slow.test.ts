import { afterAll, beforeAll, expect, test } from 'vitest'
import { externalEtcdClient } from '../../../main/cluster/external-input/etcd-client.ts'
import { haSpec } from '../../../main/cluster/spec/spec.ts'
import { runInSequence } from '../../support/sequence.ts'
import { controlPlanes, etcdShell, logged, manifest } from '../support/etcd-shell.ts'
import { bootedLab, type SimulatedLab } from '../support/simulated-lab.ts'

let lab: SimulatedLab
let shell: ReturnType<typeof etcdShell>

runInSequence()

beforeAll(async () => {
  lab = await bootedLab({ spec: haSpec('ha', 1) })
  shell = etcdShell(lab)
})
afterAll(() => lab.cluster.stop())

const leader = () => controlPlanes.find((node) => shell.view(node)?.raft.role === 'leader')!
const peerUrl = (node: string) => `https://${lab.cluster.nodes.get(node)!.spec.address}:2380`
const healthy = () =>
  shell.until('[ $(etcdctl endpoint health --cluster | grep -c "is healthy") = 3 ] && kubectl get ns')

test('three voting members hold the same keys', async () => {
  expect((await shell.run('etcdctl member list')).match(/, started, .*, false/g)).toHaveLength(3)
  const hashes = await shell.run(
    `etcdctl endpoint hashkv --cluster --rev ${shell.view()!.revision} | cut -d, -f2 | uniq -c`,
  )
  expect(hashes).toMatch(/^ *3 +\d+\n$/)
})

test("etcdctl verifies each endpoint's certificate for that endpoint", async () => {
  const endpoints = controlPlanes.map((node) => peerUrl(node).replace('2380', '2379')).join()
  const health = await shell.run(`ETCDCTL_ENDPOINTS=${endpoints} etcdctl endpoint health`)
  expect(health.match(/is healthy/g)).toHaveLength(3)
})

test.each(controlPlanes)('a write succeeds while the leader %s dies', async (machine) => {
  await shell.run(`etcdctl move-leader ${shell.view(machine)!.memberId}`, leader())
  expect(leader()).toBe(machine)
  const other = controlPlanes.find((node) => node !== machine)
  lab.cluster.fault({ type: 'powerOff', machine })
  await shell.run(`kubectl create configmap ${machine}`, other)
  lab.cluster.fault({ type: 'powerOn', machine })
  await lab.until(() => shell.view(machine) !== undefined)
  await shell.until(`kubectl get configmap ${machine}`, machine)
})

test('an isolated leader serves no stale read, and rejoins without an election', async () => {
  const cut = 'controlplane'
  await shell.run(`etcdctl move-leader ${shell.view(cut)!.memberId}`, leader())
  const others = controlPlanes.filter((node) => node !== cut)
  for (const node of others) lab.cluster.network.partition(cut, node)
  const majority = externalEtcdClient(lab.cluster)(lab.cluster.nodes.get(others[0]!)!.spec.address)!
  await lab.settle(majority.put({ key: 'k', value: new TextEncoder().encode('new') }))
  expect((await shell.attempt('etcdctl get k', cut)).err).toContain('context deadline exceeded')
  expect(await shell.run('etcdctl get k --consistency s', cut)).toBe('')
  // Kubelets must fail over from the isolated member's API server before their leases expire.
  await lab.cluster.kernel.runFor(80_000)
  const { kvs } = await lab.settle(majority.range({ key: '/registry/minions/w', rangeEnd: '/registry/minions/x' }))
  const taints = kvs.map(({ value }) => JSON.parse(new TextDecoder().decode(value)).spec.taints ?? [])
  expect(taints).toEqual([[], [], []])
  const { raftTerm } = shell.view(others[0])!
  for (const node of others) lab.cluster.network.heal(cut, node)
  expect(await shell.run('etcdctl get k', cut)).toBe('k\nnew\n')
  expect(shell.view(cut)!.raftTerm).toBe(raftTerm)
  await healthy()
})

test('without a quorum writes fail and pods keep serving', async () => {
  await shell.run(
    'kubectl run web --image=nginx --port 80 --expose && kubectl wait --for=condition=Ready pod/web --timeout 90s',
  )
  const address = await shell.run('kubectl get service web -o jsonpath={.spec.clusterIP}')
  await shell.until(`curl -s ${address}`)
  for (const node of controlPlanes.slice(1)) await shell.stopEtcd(node)
  // The load balancer might pick an API server whose own member is stopped.
  const refused = await shell.attempt('kubectl -s https://192.168.64.10:6443 create configmap refused')
  expect(refused.err).toContain('etcdserver: request timed out')
  expect(await shell.run(`curl -s ${address}`)).toContain('nginx')
  for (const node of controlPlanes.slice(1)) await shell.startEtcd(node)
  await healthy()
})

test('a member that lost its data is replaced by remove, add and promote', async () => {
  const node = 'controlplane-3'
  const { memberId } = shell.view(node)!
  await shell.stopEtcd(node)
  await shell.run('rm -rf /var/lib/etcd/member', node)
  await shell.startEtcd(node)
  await shell.until(logged('has already been bootstrapped'), node)
  await shell.stopEtcd(node)
  await shell.run(`etcdctl member remove ${memberId}`)
  const [, id] = /Member +(\w+) added/.exec(
    await shell.run(`etcdctl member add ${node} --learner --peer-urls ${peerUrl(node)}`),
  )!
  expect((await shell.attempt(`etcdctl member promote ${id}`)).err).toContain('in sync with leader')
  await shell.startEtcd(node)
  await shell.until(`etcdctl member promote ${id}`)
  await healthy()
  expect(await shell.run('etcdctl get k', node)).toBe('k\nnew\n')
})

test('a member that trusts the wrong peer CA cannot join', async () => {
  const node = 'controlplane-2'
  await shell.run(`sed -i '/peer-trusted-ca-file/s,ca.crt,server.crt,' ${manifest}`, node)
  await shell.until(logged('rejected connection on peer endpoint'), node)
  expect(shell.view(node)!.leader).toBe('')
  await shell.run(`sed -i '/peer-trusted-ca-file/s,server.crt,ca.crt,' ${manifest}`, node)
  await healthy()
})

test('one snapshot restores all three members', async () => {
  await shell.run('etcdctl snapshot save /root/b.db && kubectl delete configmap controlplane')
  const cluster = controlPlanes.map((node) => `${node}=${peerUrl(node)}`).join()
  for (const node of controlPlanes) {
    await shell.stopEtcd(node)
    await shell.run(`scp /root/b.db ${node}:/tmp/b.db`)
    await shell.run(
      `rm -rf /var/lib/etcd && etcdutl snapshot restore /tmp/b.db --data-dir /var/lib/etcd --name ${node} ` +
        `--initial-cluster ${cluster} --initial-advertise-peer-urls ${peerUrl(node)}`,
      node,
    )
  }
  for (const node of controlPlanes) await shell.startEtcd(node)
  await healthy()
  expect(await shell.run('kubectl get configmaps -o name', 'controlplane-2')).toContain('configmap/controlplane\n')
})

test('--force-new-cluster recovers from the loss of two nodes', async () => {
  for (const machine of controlPlanes.slice(1)) lab.cluster.fault({ type: 'powerOff', machine })
  await shell.run(`sed -i s,--snapshot-count=10000,--force-new-cluster, ${manifest}`)
  await shell.until('etcdctl put alone 1')
  expect(await shell.run('etcdctl member list | wc -l; etcdctl get k')).toBe('1\nk\nnew\n')
})
