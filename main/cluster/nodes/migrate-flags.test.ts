import { expect, test } from 'vitest'
import { FileSystem } from '../../node/runtime/files/file-system.ts'
import { DirectoryInode, FileInode } from '../../node/runtime/files/inode.ts'
import { standardSpec } from '../spec/spec.ts'
import { readPod } from './components/manifest-folder.ts'
import { migrateKubelet } from './migrate-kubelet.ts'
import { migrateManifests } from './migrate-manifests.ts'
import { MigrationEditor } from './migration-editor.ts'

const spec = standardSpec('test', 1, 0)
const dropIn = 'usr/lib/systemd/system/kubelet.service.d/10-kubeadm.conf'

function migrated(given: Record<string, string>, path: string): string {
  const root = new DirectoryInode()
  for (const [name, text] of Object.entries(given)) root.plant(name, new FileInode(text))
  const files = new FileSystem({ root, now: () => 0 })
  const editor = new MigrationEditor(files)
  migrateKubelet(editor, spec, spec.machines[0]!)
  migrateManifests(editor, spec)
  return files.readText(`/${path}`)
}

test('a removed kubelet flag is commented out', () => {
  const path = 'etc/default/kubelet'
  const given = {
    [dropIn]: `EnvironmentFile=-/${path}\n`,
    [path]: 'KUBELET_EXTRA_ARGS="--v=2 --pod-infra-container-image=pause:3.9"\n',
  }
  expect(migrated(given, path)).toBe(
    '# Removed in Kubernetes 1.35: --pod-infra-container-image=pause:3.9\nKUBELET_EXTRA_ARGS="--v=2 "\n',
  )
})

test("a kubelet without a configuration file gets the spec's settings as flags", () => {
  const given = { [dropIn]: 'ExecStart=/usr/bin/kubelet --kubeconfig /k --max-pods=9\n', k: 'kind: Config' }
  expect(migrated(given, dropIn)).toBe(
    'ExecStart=/usr/bin/kubelet --cluster-dns=10.96.0.10 --cluster-domain=cluster.local ' +
      '--container-runtime-endpoint=unix:///run/containerd/containerd.sock --kubeconfig /k --max-pods=9\n',
  )
})

const manifest = 'etc/kubernetes/manifests/any.json'
const server =
  'kube-apiserver --allow-privileged --enable-bootstrap-token-auth --service-account-issuer=a ' +
  '--kubelet-preferred-address-types=InternalIP,ExternalIP,Hostname --service-cluster-ip-range=10.96.0.0/12'

test.each([
  ['etcd --name=a --enable-v2', 'etcd --name=a'],
  ['etcd -name b --client-cert-auth true --snapshot-count many', 'etcd --client-cert-auth'],
  [
    `${server} --etcd-servers=db,https://a:1 --goaway-chance=low`,
    `${server} --etcd-servers=https://db:2379,https://a:1`,
  ],
  [`${server} --etcd-servers https://db:1`, `${server} --etcd-servers=https://127.0.0.1:2379`],
  ['/usr/local/bin/kube-scheduler --master x --bind-address=10.9.9.9', '/usr/local/bin/kube-scheduler'],
  ['cloud-controller-manager --oops 1 --leader-elect', 'cloud-controller-manager --leader-elect'],
  // These already stopped the component, perhaps as a lesson's fault.
  ['etcd --heartbeat-interval=often', undefined],
  [`${server} --etcd-servers=https://127.0.0.1:2380 --oops`, undefined],
  ['nginx --master', undefined],
])('migrates a static pod that runs %s', (before, after = before) => {
  const containers = [{ name: 'a', image: 'a:3.6.4-0', command: before.split(' ') }]
  const pod = { apiVersion: 'v1', kind: 'Pod', metadata: { name: 'a' }, spec: { hostNetwork: true, containers } }
  const text = migrated({ [manifest]: JSON.stringify(pod) }, manifest)
  expect(readPod(text).spec!.containers[0]!.command!.join(' ')).toBe(after)
})

test.each([
  'kind: [',
  '{"apiVersion":"v1","kind":"Pod","metadata":{"name":"a"},"spec":{"containers":[{"command":7}]}}',
])('a malformed manifest stays as it is: %s', (text) => expect(migrated({ [manifest]: text }, manifest)).toBe(text))
