import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { beforeEach, expect, vi } from 'vitest'
import { nodeKind } from '../../../main/api/kinds/core/cluster/node.ts'
import { secretKind } from '../../../main/api/kinds/core/config/secret.ts'
import { parseSpec } from '../../../main/cluster/spec/spec.ts'
import { FileBacking } from '../../../main/kernel/disk.node.ts'
import { entropyOf } from '../../../main/kernel/entropy.node.ts'
import { FileInode } from '../../../main/node/runtime/files/inode.ts'
import { runtimeState } from '../../../main/node/runtime/state.ts'
import type { Systemd } from '../../../main/node/systemd/systemd.ts'
import { testThatNeeds } from '../../support/test-that-needs.ts'
import { bootedLab, createLab, type SimulatedLab } from '../support/simulated-lab.ts'

// Each lab leaves its files open, and Windows does not replace an open file.
const test = testThatNeeds('posix')

let folder: string
let reports: string[]
const backingOf = (name: string) =>
  new FileBacking(join(folder, name), { report: (text) => reports.push(text), quarantine: join(folder, 'damaged') })
const stateOf = (lab: SimulatedLab, name = 'controlplane') => runtimeState(lab.cluster.machines.get(name)!)
const open = () => createLab({ workers: 0, backingOf })

function damage(path: string) {
  const file = join(folder, 'controlplane', path)
  const bytes = readFileSync(file)
  bytes[bytes.length - 5]! ^= 1
  writeFileSync(file, bytes)
  return () => readFileSync(join(folder, 'damaged', path)).equals(bytes)
}

beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'orrery-reopen-'))
  reports = []
  return () => rmSync(folder, { recursive: true })
})

test('deletions and moves of system files persist, also across a run without a login', () => {
  const first = open()
  const { files } = first.cluster.nodes.get('controlplane')!.host
  const manifest = '/etc/kubernetes/manifests/kube-scheduler.yaml'
  const deleted = ['/etc/timezone', '/etc/crictl.yaml', '/var/lib/kubelet/config.yaml']
  for (const path of deleted) files.remove(path)
  files.rename(manifest, '/root/scheduler.yaml')
  first.cluster.saveFiles()
  const second = stateOf(open())
  second.files.write('/etc/timezone', 'Europe/Oslo')
  second.kept.save()

  const { host, manifests } = open().cluster.nodes.get('controlplane')!
  expect(deleted.filter((path) => host.files.exists(path))).toEqual(['/etc/timezone'])
  expect(manifests.list().map(({ path }) => path)).not.toContain(manifest)
  expect(host.files.readText('/root/scheduler.yaml')).toContain('kube-scheduler')
})

test("the control plane's certificates and kubeconfigs are not issued again", () => {
  const read = ({ cluster }: SimulatedLab) =>
    ['pki/etcd/ca.crt', 'pki/etcd/peer.crt', 'scheduler.conf', 'super-admin.conf'].map((name) =>
      cluster.nodes.get('controlplane')!.host.files.readText(`/etc/kubernetes/${name}`),
    )
  const first = open()
  const before = read(first)
  first.cluster.saveFiles()
  expect(read(createLab({ workers: 0, backingOf, epoch: first.cluster.kernel.now() + 60_000 }))).toEqual(before)
})

test('a disabled service stays disabled, until it is enabled again', () => {
  const reopened = (change: (systemd: Systemd) => unknown): Systemd => {
    const { cluster } = open()
    const { systemd } = cluster.nodes.get('controlplane')!
    change(systemd)
    cluster.saveFiles()
    return open().cluster.nodes.get('controlplane')!.systemd
  }
  const enabled = (systemd: Systemd) => ['containerd', 'kubelet'].filter((name) => systemd.status(name).enabled)
  expect(enabled(reopened((systemd) => systemd.enable('kubelet', false)))).toEqual(['containerd'])
  expect(enabled(reopened(() => {}))).toEqual(['containerd'])
  expect(enabled(reopened((systemd) => systemd.enable('kubelet', true)))).toEqual(['containerd', 'kubelet'])
})

test('a failed save is reported and retried', () => {
  const { files, kept } = stateOf(open())
  files.write('/srv/large', 'x'.repeat(2e6))
  const write = vi.spyOn(FileBacking.prototype, 'write').mockImplementation(() => {
    throw new Error('ENOSPC')
  })
  expect([kept.save(), kept.save()]).toEqual([false, false])
  write.mockRestore()
  expect(kept.save()).toBe(true)
  expect(stateOf(open()).files.read('/srv/large').length).toBe(2e6)
  expect(reports).toEqual([expect.stringContaining('ENOSPC')])
})

test('a damaged archive is moved aside, and the previous save is used', () => {
  const { files, kept } = stateOf(open())
  for (const text of ['first', 'second']) {
    files.write('/srv/file', text)
    kept.save()
  }
  const isAside = damage('files/0')
  expect(stateOf(open()).files.readText('/srv/file')).toBe('first')
  expect([isAside(), reports]).toEqual([true, [expect.stringContaining('last intact save')]])
})

test('a damaged large file loses only that file', () => {
  const { files, kept } = stateOf(open())
  files.write('/srv/large', 'x'.repeat(2e6))
  files.write('/srv/small', 'x')
  kept.save()
  const blob = readdirSync(join(folder, 'controlplane/files')).find((name) => name.includes('-'))
  const isAside = damage(`files/${blob}/000`)
  expect(stateOf(open()).files.list('/srv')).toEqual(['small'])
  expect([isAside(), reports[0]]).toEqual([true, expect.stringContaining('/srv/large is missing')])
})

test('the cloud keeps its instances, their files, and its addresses', async () => {
  const spec = parseSpec({ nodes: 1, cloud: { nodeGroups: [{ name: 'pool', min: 1, max: 3 }] } }, 'test', 1)
  const before = await bootedLab({ spec, backingOf })
  const { provider } = before.cluster.cloud!
  const member = provider.instances().find(({ group }) => group === 'pool')!.name
  await before.until(() => provider.routes().some(({ target }) => target === member))
  stateOf(before, member).files.write('/srv/file', 'kept')
  const healthCheck = { port: 1, path: '/' }
  const request = { description: 'web', address: '', ports: [], targets: [], sourceRanges: [], healthCheck }
  for (const name of ['a', 'b']) provider.putLoadBalancer(name, request)
  provider.deleteLoadBalancer('a')
  provider.terminate('worker-1')
  const identities = async (lab: SimulatedLab) => {
    const { status } = await lab.settle(lab.client.get(nodeKind, 'controlplane'))
    const { items } = await lab.settle(lab.client.list(secretKind, { namespace: 'kube-system' }))
    const { machineID, bootID } = status!.nodeInfo!
    return {
      machineID,
      bootID,
      tokens: items.map(({ data }) => data),
      instance: lab.cluster.cloud!.provider.instance('controlplane').id,
    }
  }
  const { bootID, ...lasting } = await identities(before)
  await before.cluster.stop()

  const randomness = { entropy: entropyOf('second'), isRestart: true }
  const after = await bootedLab({ spec, backingOf, randomness, epoch: before.cluster.kernel.now() })
  await after.pollEachSecond(async () => (await identities(after)).bootID !== bootID, 60_000)
  expect(await identities(after)).toMatchObject(lasting)
  const reopened = after.cluster.cloud!.provider
  expect([...after.cluster.nodes.keys()]).toEqual(['controlplane', member])
  expect(reopened.instance(member)).toEqual(provider.instance(member))
  expect(stateOf(after, member).files.readText('/srv/file')).toBe('kept')
  expect(reopened.loadBalancer('b').address).toBe('203.0.113.2')
  reopened.resize('pool', 2)
  expect(new Set(reopened.instances().map(({ id }) => id)).size).toBe(3)
  await after.cluster.stop()
})

test('a file above 256 MiB is kept', () => {
  const { files, kept } = stateOf(open())
  const bytes = new Uint8Array(257 * 1024 ** 2).fill(7, -1)
  files.root.plant('srv/large', new FileInode(bytes))
  kept.save()
  expect(Buffer.compare(stateOf(open()).files.read('/srv/large'), bytes)).toBe(0)
})
