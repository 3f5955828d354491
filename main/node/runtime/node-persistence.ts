import type { PersistencePolicy } from './persisted-files.ts'

const under = (...patterns: string[]): RegExp => new RegExp(`^(?:${patterns.join('|')})(?:/|$)`)

/** What a reboot drops, because it is in memory or is a mount. Every other path of a node is stored. */
const volatile = under(
  'dev',
  'proc',
  'sys',
  'run',
  'var/run',
  // The kubelet builds a pod's directory again, except for its emptyDir volumes.
  'var/lib/kubelet/pods/[^/]+/(?!volumes(?:/|$))[^/]+',
  'var/lib/kubelet/pods/[^/]+/volumes/(?!kubernetes\\.io~empty-dir(?:/|$))[^/]+',
  // Views of container logs, which `EarlierLogs` stores.
  'var/log/(?:pods|containers)',
  'var/lib/docker/containers',
)

/** Each start installs the system here, so only changes and deletions are stored. */
const installed = under(
  'bin',
  'etc',
  'lib',
  'opt/cni/bin',
  'root',
  'sbin',
  'usr',
  'var/lib/kubelet/(?!pods(?:/|$))[^/]+',
)
const installedParents = new Set(['opt', 'opt/cni', 'var', 'var/lib', 'var/lib/kubelet'])

/** Installing these again would give them new keys or dates. The CAs derive from the lab's own key. */
const issued =
  /^etc\/kubernetes\/(?:pki\/(?!.*\bca\.|sa\.).+\.(?:crt|key)|(?:scheduler|controller-manager|super-admin)\.conf)$/

/** These change all the time, which must not slow a terminal down. */
const untracked = ['var/lib/kubelet/pods', 'var/log']
const busy = under(...untracked)

/** Whether a path is stored whatever its contents. */
export function isData(path: string): boolean {
  return !volatile.test(path) && !installed.test(path)
}

/** A node stores its data, and the system files that differ from what was installed at `madeAt`. */
export function nodePersistencePolicy(madeAt: number): PersistencePolicy {
  return {
    isSystem: (path) => installed.test(path) || installedParents.has(path),
    tracks: (path) => !busy.test(path) && !volatile.test(path),
    untracked,
    keeps: (files) => (path, inode) =>
      isData(path) ||
      issued.test(path) ||
      (installed.test(path) &&
        (inode.kind === 'directory' || inode.mtime > madeAt || !files.isAsInstalled(path, inode))),
  }
}
