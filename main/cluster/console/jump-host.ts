import { jumpHost } from '../../../preload/contract/exam.ts'
import { SimulatedDisk } from '../../kernel/disk.ts'
import { Machine } from '../../kernel/machine.ts'
import { dnsResolver } from '../../node/network/dns/client.ts'
import { FileInode, type DirectoryInode } from '../../node/runtime/files/inode.ts'
import { machineSystemd } from '../../node-commands/host/machine-systemd.ts'
import { createHost } from '../../node-commands/create-host.ts'
import type { Host } from '../../node-commands/host/host.ts'
import { at } from '../../node-commands/installed-tools.ts'
import type { Cluster } from '../cluster.ts'
import { machineHosts } from '../nodes/node-files.ts'

const address = '192.168.64.3'
const diskName = 'jump_host'
const clusterTools = 'crictl ctr containerd docker helm k k9s kubeadm kubectl kubelet podman'.split(' ')
const gibibyte = 2 ** 30

const hosts = new WeakMap<Cluster, Host>()

/** Where an exam's terminals start: a machine outside the cluster, without kubectl. Call inside an event. */
export function jumpHostOf(cluster: Cluster): Host {
  let host = hosts.get(cluster)
  if (!host) hosts.set(cluster, (host = createJumpHost(cluster)))
  return host
}

function createJumpHost(cluster: Cluster): Host {
  const { kernel, network, options } = cluster
  const disk = new SimulatedDisk(kernel, diskName, options.backingOf?.(diskName))
  const machine = new Machine(network, jumpHost, address, disk)
  const host: Host = createHost({
    machine,
    systemd: machineSystemd(machine, [], () => host, options.epoch),
    cpus: 1,
    memoryBytes: gibibyte,
    storageBytes: 100 * gibibyte,
    resolver: dnsResolver,
    populate: (root) => {
      const programs = at(root, 'usr/bin') as DirectoryInode
      for (const name of clusterTools) programs.delete(name)
      root.plant('etc/hosts', new FileInode(machineHosts(options.spec, jumpHost)))
    },
    resolveSshTarget: (name) => cluster.resolveSshTarget(name, jumpHost),
  })
  host.facts.systemd.boot()
  return host
}
