import { cloudManagerFlags } from '../../control-plane/cloud/flag-names.ts'
import { etcdFlags, releaseOfEtcd } from './etcd/flag-names.ts'
import { existsIn } from '../../api/machinery/releases.ts'
import { kubeletFlagFiles } from './migrate-settings.ts'
import type { MigrationEditor } from './migration-editor.ts'

/** Whether a static pod's flag is one that Orrery 0.4 ignored and the component now rejects. */
const rejects: Readonly<Record<string, (flag: string, manifest: string) => boolean>> = {
  etcd(name, manifest) {
    const flag = etcdFlags.get(name)
    return !flag || !existsIn(flag, releaseOfEtcd(/image: .*:(\S+)/.exec(manifest)?.[1] ?? ''))
  },
  'kube-apiserver': (name) => name === 'send-retry-after-while-not-ready-once',
  'cloud-controller-manager': (name) => !cloudManagerFlags.has(name.replaceAll('_', '-')),
}

/** Comments out the flags that upstream lacks and earlier releases accepted, so that a stored node still starts. */
export function migrateFlags(editor: MigrationEditor): void {
  for (const path of kubeletFlagFiles)
    editor.edit(path, (text) => {
      const removed = /--pod-infra-container-image[= ](["']?)[^\s"']+\1/g
      const comments = (text.match(removed) ?? []).map((flag) => `# Removed in Kubernetes 1.35: ${flag}\n`)
      return comments.join('') + text.replace(removed, '')
    })
  for (const [component, isRejected] of Object.entries(rejects))
    editor.edit(`/etc/kubernetes/manifests/${component}.yaml`, (text) =>
      text.replace(/^( *)(- ["']?--([\w-]+))/gm, (start, indent: string, item: string, name: string) =>
        isRejected(name, text) ? `${indent}# Unknown flag: ${item}` : start,
      ),
    )
}
