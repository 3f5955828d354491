import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { daemonSetKind } from '../../../main/api/kinds/apps/daemon-set.ts'
import { nodeKind } from '../../../main/api/kinds/core/cluster/node.ts'
import { certificatesOf } from '../../../main/api/machinery/x509/certificate.ts'
import { identityOf } from '../../../main/api/machinery/x509/components.ts'
import { parseSpec } from '../../../main/cluster/spec/spec.ts'
import { renewKeyPairs, renewNodeCertificates } from '../../../main/cluster/startup/renew-certificates.ts'
import { startupStatus } from '../../../main/cluster/startup/status.ts'
import { createPki } from '../../../main/control-plane/apiserver/pki/pki.node.ts'
import { runtimeState } from '../../../main/node/runtime/state.ts'
import { bootedLab, createLab, epoch, type SimulatedLab } from '../support/simulated-lab.ts'
import { UnflushedBacking } from '../support/unflushed-backing.ts'

const filesOf = ({ cluster }: SimulatedLab, node: string) => runtimeState(cluster.machines.get(node)!).files
const apiServer = '/etc/kubernetes/manifests/kube-apiserver.yaml'
const scheduler = '/etc/kubernetes/manifests/kube-scheduler.yaml'

test.each([
  ['controlplane', apiServer, 'kind: Pod', 'kind: [', /kube-apiserver is not running.*yaml is invalid/],
  ['controlplane', apiServer, '--secure-port', '--oops', /kube-apiserver is not running.*unknown flag: --oops/],
  ['controlplane', apiServer, ':2379', ':2399', /2399/],
  ['controlplane', '/etc/kubernetes/manifests/etcd.yaml', 'kind: Pod', 'kind: Pot', /^etcd is not running/],
  ['controlplane', scheduler, '--leader-elect', '--oops', /^kube-scheduler is not running.*--oops/],
  [
    'controlplane',
    '/etc/kubernetes/scheduler.conf',
    ':6443',
    ':6444',
    /^kube-scheduler .* cannot read its Lease.*6444/,
  ],
  ['worker-1', '/var/lib/kubelet/config.yaml', 'kind:', 'kind: [', /kubelet is not running on worker-1.*config.yaml/],
])(
  'a degraded start reports the cause and completes after the repair: %s %s, "%s" to "%s"',
  async (node, path, from, to, cause) => {
    const lab = createLab({ workers: 1 })
    const files = filesOf(lab, node)
    const original = files.readText(path)
    files.write(path, original.replace(from, to))
    lab.cluster.boot()
    expect(startupStatus(lab.cluster)).toEqual({ progress: 'waiting for the API server' })
    await lab.until(() => startupStatus(lab.cluster).cause !== undefined)
    expect(startupStatus(lab.cluster).cause).toMatch(cause)
    const process = /kube-\w+|etcd|kubelet/.exec(startupStatus(lab.cluster).cause!)![0]
    expect(startupStatus(lab.cluster).causeProcessId).toBe(`${process}@${node}`)
    files.write(path, original)
    // The scheduler reads its kubeconfig only at start.
    lab.cluster.machines.get(node)!.process('kube-scheduler')?.crash()
    await lab.settle(lab.cluster.ready)
    expect(startupStatus(lab.cluster)).toEqual({ progress: '2 of 2 nodes are Ready' })
  },
)

test('an API server that never reached etcd is shown as failing', async () => {
  const lab = createLab({ workers: 0 })
  const files = filesOf(lab, 'controlplane')
  const original = files.readText(apiServer)
  const failing = () =>
    lab.cluster.observer.machinery().machines[0]!.processes.find(({ name }) => name === 'kube-apiserver')?.failingChecks
  files.write(apiServer, original.replace(':2379', ':2399'))
  lab.cluster.boot()
  await lab.cluster.kernel.runFor(3_000)
  expect(failing()).toEqual(['etcd'])
  files.write(apiServer, original)
  await lab.settle(lab.cluster.ready)
  expect(failing()).toEqual([])
})

test.each([{ disk: 'fast ssd' }, { 'a b': 'c' }, { 'node-role.kubernetes.io/worker': '' }])(
  'a spec with the node label %j is refused with an error that names it',
  (labels) => {
    const [key] = Object.keys(labels)
    expect(() => parseSpec({ machines: [{ labels }] }, 'test', 1)).toThrow(key)
    expect(() => parseSpec({ cloud: { nodeGroups: [{ name: 'a', labels }] } }, 'test', 1)).toThrow(key)
  },
)

test('after 400 days, nodes stay Ready and credentials are valid', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'orrery-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  const pki = createPki({ now: epoch })
  const options = { workers: 1, backingOf: (machine: string) => new UnflushedBacking(join(folder, machine)) }
  const first = await bootedLab({ ...options, pki })
  first.cluster.resolveSshTarget('')
  await first.cluster.kernel.runFor(15_000)
  await first.cluster.stop()

  const later = epoch + 400 * 86_400_000
  const renewed = renewKeyPairs(pki, later)
  expect(renewKeyPairs(renewed, later)).toEqual(renewed)
  const lab = createLab({ ...options, epoch: later, pki: renewed })
  renewNodeCertificates(lab.cluster)
  lab.cluster.boot()
  await lab.cluster.kernel.runFor(120_000)
  for (const name of ['controlplane', 'worker-1']) {
    const { status } = await lab.settle(lab.client.get(nodeKind, name))
    const ready = status!.conditions!.find(({ type }) => type === 'Ready')!
    expect(ready.status).toBe('True')
    expect(Date.parse(ready.lastHeartbeatTime!)).toBeGreaterThanOrEqual(later)
  }
  lab.cluster.resolveSshTarget('')
  const files = filesOf(lab, 'controlplane')
  const login = atob(/client-certificate-data: (\S+)/.exec(files.readText('/root/.kube/config'))![1]!)
  for (const pem of [login, renewed.admin.certificate]) {
    expect(identityOf(certificatesOf(pem), pki.ca.certificate, later).problem).toBeUndefined()
  }
  expect(certificatesOf(files.readText('/etc/kubernetes/pki/etcd/server.crt'))[0]!.notAfter).toBeGreaterThan(later)
  await lab.cluster.stop()
})

test('a new lab is ready only when kube-proxy is available on every node', async () => {
  const lab = await bootedLab({ workers: 3 })
  const { status } = await lab.settle(lab.client.get(daemonSetKind, 'kube-proxy', 'kube-system'))
  expect(status).toMatchObject({ desiredNumberScheduled: 4, numberAvailable: 4 })
})
