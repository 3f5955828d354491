import type { Container } from '../../node/runtime/container.ts'
import { DynamicDirectory, FileInode, type DirectoryInode } from '../../node/runtime/files/inode.ts'
import type { Sandbox } from '../../node/runtime/sandbox.ts'
import type { Host } from './host.ts'

/** The inode number of the node's own namespace of each type. */
const initial = {
  time: 4026531834,
  cgroup: 4026531835,
  pid: 4026531836,
  user: 4026531837,
  uts: 4026531838,
  ipc: 4026531839,
  net: 4026531840,
  mnt: 4026531841,
} as const
export type NamespaceType = keyof typeof initial
export const namespaceTypes = Object.keys(initial) as NamespaceType[]

/** The pod and container that a process of the node belongs to. A pause process has only a pod. */
export interface Membership {
  readonly sandbox?: Sandbox | undefined
  readonly container?: Container | undefined
}

export function membershipOf({ state, processes }: Host, pid: number): Membership {
  const located = processes.locate(pid)?.container
  const container = located && [...state.containers.values()].find((each) => each.processes === located)
  if (container) return { container, sandbox: state.sandboxes.get(container.sandboxId) }
  return { sandbox: [...state.sandboxes.values()].find((each) => processes.pausePidOf(each) === pid) }
}

/** The inode number that identifies a namespace. */
export function namespaceId(host: Host, { sandbox, container }: Membership, type: NamespaceType): number {
  const { processes } = host
  const pause = sandbox ? processes.pausePidOf(sandbox) : 0
  const own = container ? processes.pidOf(container) : pause
  const pod = sandbox?.config.hostNetwork ? 0 : pause
  const shared = container?.processes?.pids
  const sharer = shared && [...host.state.containers.values()].find((each) => each.processes?.pids === shared)
  const pid = !sharer ? own : shared.isHost ? 0 : shared === sandbox?.pids ? pause : processes.pidOf(sharer)
  const creator = { time: 0, user: 0, net: pod, uts: pod, ipc: pause, mnt: own, cgroup: container ? own : 0, pid }[type]
  return initial[type] + creator * namespaceTypes.length
}

/**
 * The pod sandboxes that have their own network namespace, keyed by its name in /run/netns. Empty for Docker, which
 * stores its namespaces elsewhere.
 */
export function namedNetworks({ state }: Host): Map<string, Sandbox> {
  const prefix = { containerd: 'cni-', 'cri-o': '' }[state.identity.name]
  if (prefix === undefined) return new Map()
  return new Map(
    [...state.sandboxes.values()]
      .filter(({ state, stack, config }) => state === 'ready' && stack && !config.hostNetwork)
      .map((sandbox) => [prefix + sandbox.id.replace(/^(.{8})(.{4})(.{4})(.{4})(.{12}).*/, '$1-$2-$3-$4-$5'), sandbox]),
  )
}

export function networkName(host: Host, sandboxId: string | undefined): string | undefined {
  return [...namedNetworks(host)].find(([, { id }]) => id === sandboxId)?.[0]
}

export function netnsDirectory(host: Host): DirectoryInode {
  return new DynamicDirectory(
    () => [...namedNetworks(host).keys()],
    (name) => (namedNetworks(host).has(name) ? new FileInode('', { mode: 0o444 }) : undefined),
  )
}
