import type { Inode } from '../files/inode.ts'
import { inSharedFolder } from '../files/shared-folder.ts'
import type { ProcessContext } from './program.ts'

/** What a lock belongs to and ends with: a process's scope, or an open file. */
export interface LockOwner {
  onClose(listener: () => void): unknown
}

interface Hold {
  readonly by: ProcessContext
  readonly isShared: boolean
}

/** An advisory lock. It is never stored. */
export class FileLock {
  readonly #holds = new Map<LockOwner, Hold>()
  readonly #waiting: (() => void)[] = []
  /** The owners whose end already releases this lock. */
  readonly #owners = new WeakSet<LockOwner>()

  get holder(): ProcessContext | undefined {
    return this.#holds.values().next().value?.by
  }

  /**
   * Returns false if another owner still has the lock after `waitMs`. `path` names what it guards. As with flock(2), an
   * owner that changes its kind of lock first loses the one that it has.
   */
  async acquire(
    context: ProcessContext,
    path: string,
    waitMs = 0,
    { owner = context.scope, isShared = false }: { readonly owner?: LockOwner; readonly isShared?: boolean } = {},
  ): Promise<boolean> {
    if (this.#holds.get(owner)?.isShared === isShared) return true
    this.release(owner)
    const deadline = context.clock.now() + waitMs
    const conflict = (): Hold | undefined =>
      [...this.#holds].find(([other, hold]) => other !== owner && !(isShared && hold.isShared))?.[1]
    for (let hold = conflict(); hold; hold = conflict()) {
      const leftMs = deadline - context.clock.now()
      if (!(leftMs > 0)) {
        context.refuseLock(path, hold.by)
        return false
      }
      const released = new Promise<void>((resolve) => this.#waiting.push(resolve))
      await (leftMs === Infinity ? released : Promise.race([released, context.sleep(leftMs)]))
      // A process that was killed while it waited must not resume.
      if (context.scope.closed) return new Promise(() => {})
    }
    this.#holds.set(owner, { by: context, isShared })
    if (!this.#owners.has(owner)) owner.onClose(() => this.release(owner))
    this.#owners.add(owner)
    return true
  }

  release(owner: LockOwner): void {
    if (this.#holds.delete(owner)) for (const wake of this.#waiting.splice(0)) wake()
  }
}

const locks = new WeakMap<object, Map<unknown, FileLock>>()

/** Locks with different keys are independent. */
function lockOf(subject: object, key?: unknown): FileLock {
  const byKey = locks.get(subject) ?? new Map<unknown, FileLock>()
  const lock = byKey.get(key) ?? new FileLock()
  locks.set(subject, byKey.set(key, lock))
  return lock
}

/** The lock that flock(2) takes, which all paths to a file share. */
export function flockOf({ files }: ProcessContext, inode: Inode): FileLock {
  // A shared folder creates an inode for each lookup.
  if (inSharedFolder(inode)) return lockOf(inode.folder, inode.path.join('/'))
  // All containers of an image share its inodes, but not their locks.
  return inode.shared ? lockOf(files.mounts, inode) : lockOf(inode)
}

/** The lock that a server takes on the file `name` of a writable data directory. That file need not exist. */
export function dataLock({ files, stack }: ProcessContext, folder: string, name: string): FileLock {
  // All containers of an image share its directories until they change them.
  if (files.get(folder).shared) files.change(folder, {})
  // A lock is in one machine's kernel, so it does not follow a disk that is detached by force.
  return lockOf(files.get(folder), `${stack.machine} ${name}`)
}
