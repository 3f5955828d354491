import { expect, test } from 'vitest'
import { nodeHost } from '../../kernel/host.node.ts'
import { SimulatedDisk, type DiskBacking } from '../../kernel/disk.ts'
import { Kernel } from '../../kernel/kernel.ts'
import { Machine } from '../../kernel/machine.ts'
import { Network } from '../../kernel/network/network.ts'
import { DirectoryInode, FileInode } from './files/inode.ts'
import { logBytesMax, rotateLogs } from './log-rotation.ts'
import { isData } from './node-persistence.ts'
import { DiskArray } from './network-disks.ts'
import { runtimeState, type RuntimeState } from './state.ts'
import { FileSystem } from './files/file-system.ts'

/** An in-memory backing store that survives a simulated lab restart. */
class HostFiles implements DiskBacking {
  readonly files = new Map<string, Uint8Array>()
  load(): Iterable<readonly [string, Uint8Array]> {
    return this.files
  }
  append(path: string, bytes: Uint8Array): void {
    this.files.set(path, new Uint8Array(Buffer.concat([this.files.get(path) ?? new Uint8Array(), bytes])))
  }
  async replace(path: string, bytes: Uint8Array): Promise<void> {
    this.files.set(path, bytes)
  }
  async sync(): Promise<void> {}
  truncate(path: string, length: number): void {
    this.files.set(path, this.files.get(path)!.slice(0, length))
  }
  remove(path: string): void {
    this.files.delete(path)
  }
}

function machineOn(backing: DiskBacking, epoch = 0): RuntimeState {
  const kernel = new Kernel({ host: nodeHost, seed: 1, epoch })
  return runtimeState(
    new Machine(new Network(kernel), 'worker-1', '10.0.0.1', new SimulatedDisk(kernel, 'worker-1', backing)),
  )
}

test('data survives a lab restart, and system files are reinstalled', () => {
  const host = new HostFiles()
  const before = machineOn(host)
  before.kept.save()
  expect(host.files.size).toBe(0)
  before.files.makeDirectory('/var/local-path-provisioner/pvc-1', { parents: true, mode: 0o777 })
  before.files.write('/var/local-path-provisioner/pvc-1/db', 'rows', { mode: 0o600 })
  before.files.symbolicLink('db', '/var/local-path-provisioner/pvc-1/latest')
  before.files.write('/run/lock', '')
  before.kept.save()
  before.files.write('/srv/second', 'one')
  before.kept.save()
  // Truncate one of the two archives, as an interrupted write would.
  host.files.set('files/1', host.files.get('files/1')!.slice(0, 50))

  const after = machineOn(host)
  expect(after.files.readText('/var/local-path-provisioner/pvc-1/latest')).toBe('rows')
  expect(after.files.get('/var/local-path-provisioner/pvc-1/db').mode).toBe(0o600)
  expect(after.files.readText('/srv/second')).toBe('one')
  expect(after.files.readText('/etc/hostname')).toBe('worker-1\n')
  expect(after.files.exists('/run/lock')).toBe(false)
  expect(after.files.exists('/var/log/pods')).toBe(true)
})

test('changes to system files also survive a lab restart', async () => {
  const host = new HostFiles()
  const kernel = new Kernel({ host: nodeHost, seed: 1, epoch: 0 })
  const { files, kept } = runtimeState(
    new Machine(new Network(kernel), 'worker-1', '10.0.0.1', new SimulatedDisk(kernel, 'worker-1', host)),
  )
  await kernel.runFor(1_000)
  files.write('/etc/hostname', 'changed\n')
  files.write('/var/lib/kubelet/config.yaml', 'maxPods: 5')
  files.symbolicLink('config.yaml', '/var/lib/kubelet/link')
  files.write('/tmp/mine', 'a manifest that was moved aside')
  kept.save()
  for (let life = 0; life < 2; life++) {
    const after = machineOn(host, 1_000_000 * (life + 1))
    expect([
      after.files.readText('/etc/hostname'),
      after.files.readText('/var/lib/kubelet/link'),
      after.files.exists('/tmp/mine'),
      after.files.exists('/etc/os-release'),
    ]).toEqual(['changed\n', 'maxPods: 5', true, true])
    after.files.write('/srv/again', String(life))
    after.kept.save()
  }
})

test('CNI plugins stay deleted, moved and changed, and can be put back', () => {
  const host = new HostFiles()
  const restart = ({ kept }: RuntimeState) => (kept.save(), machineOn(host))
  let node = machineOn(host)
  node.files.remove('/opt/cni/bin/bridge')
  node.files.rename('/opt/cni/bin/ptp', '/srv/ptp')
  node.files.get('/opt/cni/bin/vlan').setAttributes({ mode: 0o644 })
  node.files.write('/opt/cni/bin/own', '#!/bin/sh')
  node = restart(restart(node))
  expect(['bridge', 'ptp', 'tap'].filter((name) => node.files.exists(`/opt/cni/bin/${name}`))).toEqual(['tap'])
  expect(node.files.get('/opt/cni/bin/vlan')).toMatchObject({ program: 'cni', mode: 0o644 })
  expect(node.files.readText('/opt/cni/bin/own')).toBe('#!/bin/sh')
  node.files.rename('/srv/ptp', '/opt/cni/bin/ptp')
  expect(restart(node).files.get('/opt/cni/bin/ptp')).toMatchObject({ program: 'cni', mode: 0o755 })
})

test('large files are stored as blobs, rewritten when they change and removed when unreferenced', () => {
  const host = new HostFiles()
  const before = machineOn(host)
  const large = Uint8Array.from({ length: 3_000_000 }, (_, index) => (index * 7) % 251)
  before.files.write('/srv/large', large)
  before.kept.save()
  const apart = (): string[] => [...host.files.keys()].filter((path) => path.split('/').length > 2)
  const [first] = apart()
  before.files.write('/srv/small', 'x')
  before.kept.save()
  expect([apart(), [...host.files.values()].reduce((sum, bytes) => sum + bytes.length, 0) < 3_100_000]).toEqual([
    [first],
    true,
  ])
  const after = machineOn(host)
  expect(Buffer.compare(after.files.read('/srv/large'), large)).toBe(0)
  after.files.write('/srv/large', large.subarray(5))
  after.kept.save()
  after.files.write('/srv/small', 'xy')
  after.kept.save()
  expect(apart()).toHaveLength(1)
  expect(machineOn(host).files.read('/srv/large').length).toBe(2_999_995)
  // An archive with a missing blob is incomplete, so the previous one is used, if any.
  host.files.delete(apart()[0]!)
  expect(machineOn(host).files.exists('/srv/large')).toBe(false)
})

test.each([
  ['var', true],
  ['var/lib/mysql/x', true],
  ['mnt/data', true],
  ['var/lib/kubelet', true],
  ['var/lib/kubelet/plugins/x', false],
  ['var/lib/kubelet/pods/1/volumes/kubernetes.io~empty-dir/v/f', true],
  ['var/lib/kubelet/pods/1/volumes/kubernetes.io~configmap/v', false],
  ['var/lib/kubelet/pods/1/volume-subpaths', false],
  ['var/log/pods', false],
  ['etc/passwd', false],
  ['etcetera', true],
])('%s is data: %s', (path, kept) => expect(isData(path)).toBe(kept))

test('network disks and their snapshots survive a lab restart', () => {
  const host = new HostFiles()
  const arrayOn = (): DiskArray =>
    new DiskArray(new SimulatedDisk(new Kernel({ host: nodeHost, seed: 1, epoch: 0 }), 'network_disks', host))
  const before = arrayOn()
  const content = new DirectoryInode()
  const block = new FileInode()
  block.truncate(1_000_000_000)
  before.putDisk({ id: 'disk-1', name: 'pvc-1', sizeBytes: 5, content })
  before.putDisk({ id: 'disk-2', name: 'pvc-2', sizeBytes: 1_000_000_000, content: block })
  before.putSnapshot({
    id: 'snap-1',
    name: 's',
    diskId: 'disk-1',
    sizeBytes: 5,
    createdAt: 7,
    content: new DirectoryInode(),
  })
  before.save()
  content.plant('a/b', new FileInode(new TextEncoder().encode('text')))
  before.putDisk({ ...before.disks.get('disk-1')!, attachedTo: 'worker-1' })
  before.removeDisk('disk-3')
  before.save()
  const after = arrayOn()
  expect([...after.disks.values()]).toMatchObject([
    { id: 'disk-1', name: 'pvc-1', sizeBytes: 5, attachedTo: 'worker-1' },
    { id: 'disk-2', sizeBytes: 1_000_000_000, content: { size: 1_000_000_000 } },
  ])
  const directory = (after.disks.get('disk-1')!.content as DirectoryInode).get('a') as DirectoryInode
  expect(new TextDecoder().decode((directory.get('b') as FileInode).parts.held)).toBe('text')
  expect([...after.snapshots.keys()]).toEqual(['snap-1'])
  after.removeDisk('disk-1')
  after.save()
  expect([...arrayOn().disks.keys()]).toEqual(['disk-2'])
})

test('a growing log is stored without writing its start again, and is rotated', () => {
  const host = new HostFiles()
  const blobs = (): string[] => [...host.files.keys()].filter((path) => path.split('/').length > 2)
  const path = '/var/log/audit.log'
  let node = machineOn(host)
  const append = (text: string): void => {
    node.files.write(path, text, { append: true })
    node.files.write('/var/log/z', 'after')
    rotateLogs(node.files.root)
    node.kept.save()
    node = machineOn(host)
  }
  append('a'.repeat(2e6))
  const first = blobs()
  append('b')
  append('c')
  expect(blobs()).toEqual(first)
  expect([node.files.readText(path).slice(2e6 - 1), node.files.readText('/var/log/z')]).toEqual(['abc', 'after'])
  ;(node.files.get(path) as FileInode).writeAt(0, Uint8Array.of(120))
  append('d')
  expect(node.files.readText(path).replace(/a+/, 'a')).toBe('xabcd')
  append('e'.repeat(logBytesMax))
  expect([path, `${path}.1`].map((each) => node.files.read(each).length)).toEqual([0, logBytesMax + 2e6 + 3])
})

test("what a node's logins stored still counts after a restart, and other files do not", () => {
  const host = new HostFiles()
  const mebibytes = (count: number): Uint8Array => new Uint8Array(count * 2 ** 20)
  const login = ({ files, loginQuota }: RuntimeState): FileSystem =>
    new FileSystem({ root: files.root, now: () => 0, quota: loginQuota })
  const before = machineOn(host)
  login(before).write('/srv/typed', mebibytes(2))
  before.files.write('/srv/volume', mebibytes(2))
  before.kept.save()

  const files = login(machineOn(host))
  expect(() => files.write('/srv/more', mebibytes(127))).toThrow('128 MiB')
  files.write('/srv/more', mebibytes(125))
  files.remove('/srv/typed')
  files.write('/srv/more', mebibytes(127))
  expect(files.read('/srv/volume').length).toBe(2 * 2 ** 20)
})

test('a node whose logins stored more than the limit opens whole', () => {
  const host = new HostFiles()
  const before = machineOn(host)
  const count = 128 * 256 + 10
  for (let index = 0; index < count; index++) {
    const file = new FileInode('')
    file.quota = before.loginQuota
    before.files.root.plant(`srv/${index}`, file)
  }
  before.kept.save()

  const after = machineOn(host)
  expect(after.files.list('/srv')).toHaveLength(count)
  after.files.write('/var/lib/kubelet/state', 'components have no quota')
  expect(() => after.loginQuota.take(1)).toThrow('128 MiB')
})

test.each(['/var/log/app', '/var/lib/kubelet/pods/a/volumes/kubernetes.io~empty-dir/cache', '/srv/data'])(
  'each periodic save stores the changes in %s',
  (folder) => {
    const host = new HostFiles()
    const { files, kept } = machineOn(host)
    files.makeDirectory(folder, { parents: true })
    for (const text of ['one', 'one and two']) {
      kept.savePeriodically()
      files.write(`${folder}/file`, text)
      kept.savePeriodically()
      expect(machineOn(host).files.readText(`${folder}/file`)).toBe(text)
    }
    files.remove(`${folder}/file`)
    kept.savePeriodically()
    expect(machineOn(host).files.exists(`${folder}/file`)).toBe(false)
  },
)

test('an added system file is installed at each start, until it is deleted', () => {
  const host = new HostFiles()
  const start = (text: string) => {
    const state = machineOn(host)
    state.kept.system.add('etc/app/app.conf', new FileInode(text))
    return state
  }
  start('old').kept.save()
  const { files, kept } = start('new')
  expect(files.readText('/etc/app/app.conf')).toBe('new')
  files.remove('/etc/app', { recursive: true })
  kept.save()
  expect(start('new').files.exists('/etc/app/app.conf')).toBe(false)
})
