import type { NodeFile, ObjectId } from '../../../../../preload/contract/finding.ts'
import { containerdConfigPath } from '../../../../node/runtime/containerd-config.ts'
import { folderOf, systemNamespace, type ObservedCluster, type ObservedNode } from './cluster.ts'
import { listFolder, readFile } from './files.ts'
import type { Instance } from './instances.ts'
import { flagsOf, kubeconfigPathOf, mountedFile, valueOf } from './settings.ts'

/** A file from which an instance gets its settings. */
export interface Source {
  readonly role: 'manifest' | 'unit' | 'drop-in' | 'environment' | 'runtime' | 'config' | 'kubeconfig' | 'other'
  /** A node's file, or the ConfigMap that has it under `key`. */
  readonly target: NodeFile | ObjectId
  readonly key?: string | undefined
  readonly text: string | undefined
}

export const isNodeFile = (target: NodeFile | ObjectId): target is NodeFile => 'path' in target
export const nodeFile = ({ spec }: ObservedNode, path: string): NodeFile => ({ machine: spec.name, path })

export function systemObject(kind: 'ConfigMap' | 'Service' | 'Deployment' | 'DaemonSet', name: string): ObjectId {
  return { group: kind === 'Deployment' || kind === 'DaemonSet' ? 'apps' : '', kind, namespace: systemNamespace, name }
}

/** The file that the instance sees at `path`. Undefined if no volume has it. */
export function sourceAt(
  cluster: ObservedCluster,
  instance: Instance,
  path: string,
  role: Source['role'] = 'other',
): Source | undefined {
  const { text, hostPath, configMap, key } = mountedFile(cluster, instance, path)
  if (configMap) return { role, target: systemObject('ConfigMap', configMap), key, text }
  return instance.node && hostPath ? { role, target: nodeFile(instance.node, hostPath), text } : undefined
}

/** In the order in which they are read, so that the last one that sets a flag counts. */
export function sourcesOf(cluster: ObservedCluster, instance: Instance): Source[] {
  const { node, manifest, unit, component, process, asOf } = instance
  if (!node) return []
  const onNode = (role: Source['role'], paths: readonly string[]): Source[] =>
    paths.map((path) => ({ role, target: nodeFile(node, path), text: readFile(node, path, asOf) }))
  const named = (role: Source['role'], path: string | undefined): Source[] => {
    const source = path && sourceAt(cluster, instance, path, role)
    return source ? [source] : []
  }
  const status = unit ? node.systemd.status(unit) : undefined
  const flags = flagsOf(instance)
  const config = valueOf(flags, '--config') ?? valueOf(flags, '--conf')
  return [
    ...onNode('manifest', manifest ? [`${folderOf(node)}/${manifest}`] : []),
    ...onNode('unit', status ? [status.declaration.path] : []),
    ...onNode('drop-in', status?.dropIns ?? []),
    ...onNode('environment', status?.environmentFiles ?? []),
    ...(component === 'runtime' && !config ? onNode('runtime', runtimeFiles(node, unit ?? process)) : []),
    ...named('config', config),
    ...named('kubeconfig', kubeconfigPathOf(cluster, instance)),
  ]
}

export function runtimeFiles(node: ObservedNode, unit: string): string[] {
  if (unit === 'crio') return ['/etc/crio/crio.conf', ...listFolder(node, '/etc/crio/crio.conf.d')]
  return [unit === 'docker' ? '/etc/docker/daemon.json' : containerdConfigPath]
}
