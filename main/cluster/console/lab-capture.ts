import { apiVersionOf } from '../../api/kinds/kind.ts'
import type { Unstructured } from '../../api/machinery/object.ts'
import type { Cluster } from '../cluster.ts'
import type { ClusterNode } from '../nodes/cluster-node.ts'
import type { ClusterSpec } from '../spec/spec.ts'
import { isInstalling } from '../startup/bootstrap.ts'
import { inodeAt } from '../../node/runtime/files/archive.ts'
import type { Inode } from '../../node/runtime/files/inode.ts'
import { runtimeState } from '../../node/runtime/state.ts'

export interface MachineCapture {
  readonly name: string
  readonly poweredOn: boolean
  /** The text of its configuration files, by absolute path. Some appear only at its first login. */
  readonly files: Readonly<Record<string, string>>
  /** Those of `files` that the lab has installed, and that nothing has changed since. */
  readonly untouched: readonly string[]
  /** Installed files that have been removed. */
  readonly deleted: readonly string[]
  readonly stoppedUnits: readonly string[]
}

/** A lab at one moment. It holds the lab's keys, so it must not reach a window, or a file outside the lab's folder. */
export interface LabCapture {
  readonly spec: ClusterSpec
  /** It lacks some of the objects that the lab starts with. */
  readonly isInstalling: boolean
  readonly objects: readonly Unstructured[]
  /** The changed and deleted values that the lab still masks. */
  readonly earlierSecrets: readonly Unstructured[]
  readonly machines: readonly MachineCapture[]
  readonly partitions: readonly (readonly [string, string])[]
  /** The private keys that the lab gave the cluster, as PEM. */
  readonly keys: readonly string[]
}

/** The workspace, which holds the computer's files, is not among these. */
const configurationPaths = [
  ...['/etc', '/usr/lib/systemd/system', '/root/.ssh'],
  ...['config.yaml', 'kubeadm-flags.env', 'instance-config.yaml', 'pki'].map((name) => `/var/lib/kubelet/${name}`),
]
const fileBytesMax = 65_536
const decoder = new TextDecoder()

/** Sends no request and changes nothing, so it also works while the clock is paused. */
export function captureLab({ load, nodes, network, observer, options }: Cluster): LabCapture {
  const { ca, server, admin, tokenKey } = options.keyPairs
  const kinds = load.objects.kinds().filter(({ kind, custom }) => custom || (kind !== 'Event' && kind !== 'Lease'))
  return {
    spec: options.spec,
    isInstalling: [...nodes.values()].some(({ machine }) => isInstalling(machine)),
    objects: kinds.flatMap((kind) =>
      load.objects
        .list(kind)
        .map((item) => ({ ...item, apiVersion: item.apiVersion || apiVersionOf(kind), kind: kind.kind })),
    ),
    earlierSecrets: observer.secrets.earlier as Unstructured[],
    machines: [...nodes.values()].map(captureMachine),
    partitions: network.partitions(),
    keys: [ca.key, server.key, admin.key, tokenKey ?? ''],
  }
}

function captureMachine({ machine, systemd }: ClusterNode): MachineCapture {
  const state = runtimeState(machine)
  const files: Record<string, string> = {}
  const untouched: string[] = []
  const add = (path: string, inode: Inode | undefined): void => {
    if (inode?.kind === 'directory') for (const name of inode.names()) add(`${path}/${name}`, inode.get(name))
    else if (inode?.kind === 'file' && !inode.generated && inode.size <= fileBytesMax) {
      files[path] = decoder.decode(inode.bytes())
      if (!state.kept.stores(path.slice(1), inode)) untouched.push(path)
    }
  }
  for (const path of configurationPaths) add(path, inodeAt(state.files.root, path.slice(1)))
  return {
    name: machine.name,
    poweredOn: machine.poweredOn,
    files,
    untouched,
    deleted: state.kept.system.deleted().map((path) => `/${path}`),
    stoppedUnits: machine.poweredOn ? systemd.names().filter((name) => systemd.find(name)?.state === 'inactive') : [],
  }
}
