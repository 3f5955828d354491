import type { Container, Pod } from '../../api/generated/types.ts'
import { formatYaml } from '../../api/machinery/codec/yaml-format.ts'
import { baseName } from '../../node/runtime/files/path.ts'
import type { ClusterSpec } from '../spec/spec.ts'
import { readPod } from './components/manifest-folder.ts'
import { flagMigrations } from './migrate-flags.ts'
import type { MigrationEditor } from './migration-editor.ts'
import { StoredFlags } from './stored-flags.ts'

/** Migrates the flags of every static pod that runs a component, whatever its file's name and format. */
export function migrateManifests(editor: MigrationEditor, cluster: ClusterSpec): void {
  for (const path of editor.pathsIn('/etc/kubernetes/manifests').filter((each) => !baseName(each).startsWith('.')))
    editor.edit(path, (text, details) => {
      try {
        const pod = readPod(text)
        const changes = pod.spec!.containers.flatMap((container) => migrateContainer(editor, cluster, pod, container))
        if (changes.length === 0) return text
        details.push(...changes)
        return formatYaml(pod)
      } catch {
        // A malformed manifest ran nothing, and may be a lesson's fault.
        return text
      }
    })
}

/** Changes the container in place, and returns what changed. */
function migrateContainer(editor: MigrationEditor, cluster: ClusterSpec, pod: Pod, container: Container): string[] {
  const [program, ...words] = container.command ?? []
  const name = baseName(program ?? container.image?.replace(/[:@][^/]*$/, '') ?? '')
  const [table, migrate] = flagMigrations.get(name) ?? []
  // An etcd on the pod network reads almost none of its flags.
  if (!table || !migrate || (name === 'etcd' && !pod.spec!.hostNetwork)) return []
  const flags = new StoredFlags([...words, ...(container.args ?? [])], table)
  migrate(flags, { cluster, container, read: (path) => editor.read(hostPathOf(pod, container, path)) })
  if (flags.changes.length === 0) return []
  if (program !== undefined && !container.args) Object.assign(container, { command: [program, ...flags.words] })
  else Object.assign(container, { args: flags.words }, program !== undefined && { command: [program] })
  return flags.changes
}

/** Empty if no hostPath volume holds the container's path. */
function hostPathOf(pod: Pod, { volumeMounts = [] }: Container, path: string): string {
  const [mount] = volumeMounts
    .filter(({ mountPath }) => `${path}/`.startsWith(mountPath.replace(/\/?$/, '/')))
    .sort((one, other) => other.mountPath.length - one.mountPath.length)
  const source = pod.spec!.volumes?.find(({ name }) => name === mount?.name)?.hostPath?.path
  if (!mount || !source) return ''
  return [source, mount.subPath, path.slice(mount.mountPath.length)].filter(Boolean).join('/')
}
