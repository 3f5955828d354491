/** Linux's permission checks: what a user may do with an inode, by its owner and mode. */
import type { AccessBit, Denial } from './denial.ts'
import type { Inode } from './inode.ts'
import type { Credentials } from './file-system.ts'

export interface Accessor extends Credentials {
  can(capability: string): boolean
}

export interface AttributeChange {
  readonly mode?: number
  readonly uid?: number
  readonly gid?: number
  readonly mtime?: number
}

const setuid = 0o4000
export const setgid = 0o2000
const sticky = 0o1000

const isIn = (user: Credentials, gid: number): boolean => gid === user.gid || user.groups.includes(gid)

export const actsAsOwner = (user: Accessor, inode: Inode): boolean => inode.uid === user.uid || user.can('FOWNER')

/** For bits that include write, or else by the mode alone. DAC_READ_SEARCH grants none of several. */
export function permitsAll(user: Accessor, inode: Inode, bits: number): boolean {
  const shift = inode.uid === user.uid ? 6 : isIn(user, inode.gid) ? 3 : 0
  return user.can('DAC_OVERRIDE') || ((inode.mode >> shift) & bits) === bits
}

export function permits(user: Accessor, inode: Inode, bit: AccessBit): boolean {
  if (user.can('DAC_OVERRIDE')) return bit !== 1 || inode.kind === 'directory' || (inode.mode & 0o111) !== 0
  if (user.can('DAC_READ_SEARCH') && (bit === 4 || (bit === 1 && inode.kind === 'directory'))) return true
  return permitsAll(user, inode, bit)
}

/** In a sticky directory such as /tmp, users can remove only their own files. */
export const mayRemove = (user: Accessor, inode: Inode, directory: Inode): boolean =>
  !(directory.mode & sticky) || actsAsOwner(user, inode) || directory.uid === user.uid

/** fs.protected_hardlinks. */
export function mayLink(user: Accessor, inode: Inode): boolean {
  if (actsAsOwner(user, inode)) return true
  const raisesRights = (inode.mode & setuid) !== 0 || (inode.mode & (setgid | 0o010)) === (setgid | 0o010)
  return inode.kind === 'file' && !raisesRights && permitsAll(user, inode, 6)
}

export function deniedChange(
  user: Accessor,
  inode: Inode,
  { mode, uid, gid, mtime }: AttributeChange,
): Denial['change'] {
  if (!actsAsOwner(user, inode) && (mode !== undefined || mtime !== undefined)) return 'mode'
  if ((uid === undefined && gid === undefined) || user.can('CHOWN')) return undefined
  const keepsOwner = inode.uid === user.uid && (uid ?? inode.uid) === inode.uid
  return keepsOwner && (gid === undefined || gid === inode.gid || isIn(user, gid)) ? undefined : 'owner'
}

/** Whether chmod leaves the setgid bit on a file of this group. */
export const maySetGid = (user: Accessor, gid: number): boolean => user.can('FSETID') || isIn(user, gid)
