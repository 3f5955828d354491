import { bootstrapObjects } from '../../addons/table.ts'
import type { Machine } from '../../kernel/machine.ts'
import type { KubeadmEnvironment } from '../../node-commands/kubeadm/environment.ts'
import { runtimeState } from '../../node/runtime/state.ts'
import type { Systemd } from '../../node/systemd/systemd.ts'
import type { ClusterOptions } from '../spec/cluster-options.ts'
import type { MachineSpec } from '../spec/spec.ts'
import { etcdDataFiles } from './etcd/data-files.ts'
import { nodeFlags } from './node-files.ts'

export function kubeadmEnvironment(
  options: ClusterOptions,
  machine: MachineSpec,
  host: Machine,
  systemd: Systemd,
): KubeadmEnvironment {
  return {
    spec: options.spec,
    machine,
    host,
    systemd,
    files: runtimeState(host).files,
    tokenKey: options.keyPairs.tokenKey,
    kubeletFlags: nodeFlags(options.spec, machine),
    addonObjects: bootstrapObjects,
    reconcileEtcdFiles: () => etcdDataFiles(host).reconcile(),
  }
}
