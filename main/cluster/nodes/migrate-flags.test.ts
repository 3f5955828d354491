import { expect, test } from 'vitest'
import { FileSystem } from '../../node/runtime/files/file-system.ts'
import { DirectoryInode, FileInode } from '../../node/runtime/files/inode.ts'
import { migrateFlags } from './migrate-flags.ts'
import { MigrationEditor } from './migration-editor.ts'

test.each([
  [
    'etc/default/kubelet',
    'KUBELET_EXTRA_ARGS="--v=2 --pod-infra-container-image=pause:3.9"\n',
    '# Removed in Kubernetes 1.35: --pod-infra-container-image=pause:3.9\nKUBELET_EXTRA_ARGS="--v=2 "\n',
  ],
  [
    'etc/kubernetes/manifests/etcd.yaml',
    '  - --name=a\n  - --enable-v2\n',
    '  - --name=a\n  # Unknown flag: - --enable-v2\n',
  ],
  // This flag already stopped the API server, perhaps as a lesson's fault.
  ['etc/kubernetes/manifests/kube-apiserver.yaml', '  - --oops\n', '  - --oops\n'],
])('migrates %s', (path, before, after) => {
  const root = new DirectoryInode()
  root.plant(path, new FileInode(before))
  const files = new FileSystem({ root, now: () => 0 })
  migrateFlags(new MigrationEditor(files))
  expect(files.readText(`/${path}`)).toBe(after)
})
